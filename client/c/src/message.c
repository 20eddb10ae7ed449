#include "message.h"

#include <stdlib.h>
#include <string.h>

#include "error.h"

static const char no_memory[] = "out of memory";

static int compare_id(const void *id, const void *field) {
  uint32_t a = *(const uint32_t *)id, b = ((const qr_field *)field)->id;
  return (a > b) - (a < b);
}

const qr_field *qr_find_field(uint32_t id) {
  return bsearch(&id, qr_fields, qr_field_count, sizeof(qr_field), compare_id);
}

static qr_slot *find_slot(const quorate_message *message, uint32_t field) {
  for (size_t i = 0; message && i < message->count; i++) {
    if (message->slots[i].field->id == field) return &message->slots[i];
  }
  return NULL;
}

static void free_value(const qr_field *field, qr_value value) {
  if (field->kind == QR_MESSAGE) {
    quorate_message_free(value.owned);
  } else {
    free(value.owned);
  }
}

static void free_slot(qr_slot *slot) {
  for (size_t i = 0; i < slot->count; i++) free_value(slot->field, slot->values[i]);
  free(slot->values);
}

quorate_message *quorate_message_new(uint32_t type) {
  quorate_message *message = !(type & QR_NUMBER_MASK) && qr_find_field(type) ? malloc(sizeof *message) : NULL;
  if (message) *message = (quorate_message){.type = type};
  return message;
}

void quorate_message_free(quorate_message *message) {
  if (!message) return;
  for (size_t i = 0; i < message->count; i++) free_slot(&message->slots[i]);
  free(message->slots);
  free(message);
}

quorate_message *quorate_message_copy(const quorate_message *message) {
  quorate_message *copy = message ? quorate_message_new(message->type) : NULL;
  if (!copy) return NULL;
  for (size_t i = 0; i < message->count; i++) {
    const qr_field *field = message->slots[i].field;
    for (size_t j = 0; j < message->slots[i].count; j++) {
      qr_value value = message->slots[i].values[j];
      if (field->kind == QR_MESSAGE) {
        quorate_put_message(copy, field->id, value.owned);
      } else if (value.owned) {
        quorate_put_bytes(copy, field->id, value.owned, (size_t)value.bits);
      } else {
        qr_store(copy, field, value);
      }
    }
  }
  if (copy->fault) {
    quorate_message_free(copy);
    return NULL;
  }
  copy->fault = message->fault;
  copy->faulty = message->faulty;
  return copy;
}

uint32_t quorate_message_type(const quorate_message *message) { return message ? message->type : 0; }

size_t quorate_count(const quorate_message *message, uint32_t field) {
  const qr_slot *slot = find_slot(message, field);
  return slot ? slot->count : 0;
}

uint32_t quorate_which(const quorate_message *message) {
  for (size_t i = 0; message && i < message->count; i++) {
    if (message->slots[i].field->label == QR_ONEOF) return message->slots[i].field->id;
  }
  return 0;
}

// Returns the kind whose getters and setters serve a field.
static int accessor_kind(const qr_field *field) {
  if (field->kind < QR_DOUBLE) return QR_INT64;
  return field->kind == QR_STRING ? QR_BYTES : field->kind;
}

static qr_value value_at(const quorate_message *message, uint32_t field, size_t index, int kind) {
  const qr_slot *slot = find_slot(message, field);
  return slot && index < slot->count && accessor_kind(slot->field) == kind ? slot->values[index] : (qr_value){0};
}

int64_t quorate_int_at(const quorate_message *message, uint32_t field, size_t index) {
  return (int64_t)value_at(message, field, index, QR_INT64).bits;
}

double quorate_double_at(const quorate_message *message, uint32_t field, size_t index) {
  uint64_t bits = value_at(message, field, index, QR_DOUBLE).bits;
  double value;
  memcpy(&value, &bits, sizeof value);
  return value;
}

const char *quorate_bytes_at(const quorate_message *message, uint32_t field, size_t index, size_t *size) {
  qr_value value = value_at(message, field, index, QR_BYTES);
  if (size) *size = (size_t)value.bits;
  return value.owned ? value.owned : "";
}

const quorate_message *quorate_message_at(const quorate_message *message, uint32_t field, size_t index) {
  return value_at(message, field, index, QR_MESSAGE).owned;
}

quorate_message *qr_child(quorate_message *message, uint32_t field, size_t index) {
  return value_at(message, field, index, QR_MESSAGE).owned;
}

int64_t quorate_get_int(const quorate_message *message, uint32_t field) { return quorate_int_at(message, field, 0); }

const char *quorate_get_string(const quorate_message *message, uint32_t field) {
  return quorate_bytes_at(message, field, 0, NULL);
}

const quorate_message *quorate_get_message(const quorate_message *message, uint32_t field) {
  return quorate_message_at(message, field, 0);
}

void qr_clear_field(quorate_message *message, uint32_t field) {
  qr_slot *slot = find_slot(message, field);
  if (!slot) return;
  free_slot(slot);
  message->count--;
  memmove(slot, slot + 1, (size_t)(message->slots + message->count - slot) * sizeof *slot);
}

void qr_remove_at(quorate_message *message, uint32_t field, size_t index) {
  qr_slot *slot = find_slot(message, field);
  if (!slot || index >= slot->count) return;
  free_value(slot->field, slot->values[index]);
  slot->count--;
  memmove(slot->values + index, slot->values + index + 1, (slot->count - index) * sizeof(qr_value));
}

// Returns the condition. If it is false, the message remembers its first fault.
static bool require(quorate_message *message, uint32_t field, bool condition, const char *fault) {
  if (!condition && !message->fault) {
    message->fault = fault;
    message->faulty = field;
  }
  return condition;
}

static qr_slot *add_slot(quorate_message *message, const qr_field *field) {
  qr_slot *slots = qr_grow(message->slots, message->count, sizeof *slots);
  if (!slots) return NULL;
  message->slots = slots;
  size_t at = message->count++;
  for (; at > 0 && slots[at - 1].field->id > field->id; at--) slots[at] = slots[at - 1];
  slots[at] = (qr_slot){.field = field};
  return &slots[at];
}

bool qr_store(quorate_message *message, const qr_field *field, qr_value value) {
  if (field->label < QR_REPEATED)
    qr_clear_field(message, field->label == QR_ONEOF ? quorate_which(message) : field->id);
  if (field->label == QR_SINGULAR && !value.bits) {
    free_value(field, value);
    return true;
  }
  qr_slot *slot = find_slot(message, field->id);
  if (!slot) slot = add_slot(message, field);
  qr_value *values = slot ? qr_grow(slot->values, slot->count, sizeof value) : NULL;
  if (!values) {
    free_value(field, value);
    return require(message, field->id, false, no_memory);
  }
  slot->values = values;
  values[slot->count++] = value;
  return true;
}

static const qr_field *settable(quorate_message *message, uint32_t id, int kind) {
  if (!message) return NULL;
  const qr_field *field = (id & ~(uint32_t)QR_NUMBER_MASK) == message->type ? qr_find_field(id) : NULL;
  if (field && accessor_kind(field) == kind) return field;
  require(message, id, false, field ? "the value has the wrong type" : "the message has no such field");
  return NULL;
}

void quorate_put_int(quorate_message *message, uint32_t field, int64_t value) {
  const qr_field *known = settable(message, field, QR_INT64);
  if (!known) return;
  if (known->kind == QR_BOOL) value = value != 0;
  bool fits =
      (known->kind != QR_UINT32 || value == (uint32_t)value) && (known->kind != QR_ENUM || value == (int32_t)value);
  if (require(message, field, fits, "the number is out of range"))
    qr_store(message, known, (qr_value){.bits = (uint64_t)value});
}

void quorate_put_double(quorate_message *message, uint32_t field, double value) {
  const qr_field *known = settable(message, field, QR_DOUBLE);
  qr_value stored = {0};
  memcpy(&stored.bits, &value, sizeof value);
  if (known) qr_store(message, known, stored);
}

void quorate_put_bytes(quorate_message *message, uint32_t field, const void *data, size_t size) {
  const qr_field *known = settable(message, field, QR_BYTES);
  if (!known || !require(message, field, data || !size, "the data is NULL")) return;
  // A node would close the connection, and every retry would close the next.
  if (!require(message, field, known->kind == QR_BYTES || qr_utf8_prefix(data, size) == size, "the text is not UTF-8"))
    return;
  qr_buffer copy = {0};
  qr_append(&copy, data, size);
  if (require(message, field, !copy.failed, no_memory)) qr_store(message, known, (qr_value){size, copy.data});
}

void quorate_put_string(quorate_message *message, uint32_t field, const char *value) {
  quorate_put_bytes(message, field, value, value ? strlen(value) : 0);
}

quorate_message *quorate_put_message(quorate_message *message, uint32_t field, const quorate_message *value) {
  const qr_field *known = settable(message, field, QR_MESSAGE);
  if (!known || !require(message, field, !value || value->type == known->child, "the value has the wrong type"))
    return NULL;
  quorate_message *child = value ? quorate_message_copy(value) : quorate_message_new(known->child);
  return require(message, field, child != NULL, no_memory) && qr_store(message, known, (qr_value){.owned = child})
             ? child
             : NULL;
}

bool qr_validate(const quorate_message *message, quorate_error *error) {
  if (!message || message->fault == no_memory) {
    *error = qr_no_memory();
    return false;
  }
  if (message->fault) {
    const qr_field *field = qr_find_field(message->faulty);
    *error = qr_error(QUORATE_CODE_INVALID, "set %s: %s", field ? field->name : "an unknown field", message->fault);
    return false;
  }
  for (size_t i = 0; i < message->count; i++) {
    const qr_slot *slot = &message->slots[i];
    for (size_t j = 0; slot->field->kind == QR_MESSAGE && j < slot->count; j++) {
      if (!qr_validate(slot->values[j].owned, error)) return false;
    }
  }
  return true;
}
