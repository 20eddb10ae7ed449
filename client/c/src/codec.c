// The protobuf encoding of messages.
#include "message.h"

enum { VARINT = 0, FIXED64 = 1, DELIMITED = 2, FIXED32 = 5, MAX_DEPTH = 64 };

static unsigned wire_type(const qr_field *field) {
  if (field->kind == QR_DOUBLE) return FIXED64;
  return field->kind < QR_DOUBLE ? VARINT : DELIMITED;
}

static bool is_packed(const qr_field *field) { return field->label == QR_REPEATED && wire_type(field) != DELIMITED; }

static void write_varint(qr_buffer *out, uint64_t value) {
  uint8_t bytes[10];
  size_t size = 0;
  for (; value >= 0x80; value >>= 7) bytes[size++] = (uint8_t)(value | 0x80);
  bytes[size++] = (uint8_t)value;
  qr_append(out, bytes, size);
}

static void move_delimited(qr_buffer *out, qr_buffer *content) {
  out->failed = out->failed || content->failed;
  write_varint(out, content->size);
  qr_append(out, content->data, content->size);
  qr_buffer_clear(content);
}

static void write_value(qr_buffer *out, const qr_field *field, qr_value value) {
  if (field->kind == QR_MESSAGE) {
    qr_encode_delimited(out, value.owned);
  } else if (field->kind == QR_DOUBLE) {
    for (int shift = 0; shift < 64; shift += 8) qr_append(out, &(uint8_t){(uint8_t)(value.bits >> shift)}, 1);
  } else {
    write_varint(out, value.bits);
    if (value.owned) qr_append(out, value.owned, (size_t)value.bits);
  }
}

void qr_encode(qr_buffer *out, const quorate_message *message) {
  out->failed = out->failed || !message || message->fault;
  for (size_t i = 0; message && i < message->count; i++) {
    const qr_slot *slot = &message->slots[i];
    uint32_t tag = (slot->field->id & QR_NUMBER_MASK) << 3;
    if (is_packed(slot->field)) {
      qr_buffer packed = {0};
      for (size_t j = 0; j < slot->count; j++) write_value(&packed, slot->field, slot->values[j]);
      write_varint(out, tag | DELIMITED);
      move_delimited(out, &packed);
      continue;
    }
    for (size_t j = 0; j < slot->count; j++) {
      write_varint(out, tag | wire_type(slot->field));
      write_value(out, slot->field, slot->values[j]);
    }
  }
}

void qr_encode_delimited(qr_buffer *out, const quorate_message *message) {
  qr_buffer content = {0};
  qr_encode(&content, message);
  move_delimited(out, &content);
}

size_t qr_encoded_size(const quorate_message *message) {
  qr_buffer out = {0};
  qr_encode(&out, message);
  size_t size = out.failed ? SIZE_MAX : out.size;
  qr_buffer_clear(&out);
  return size;
}

bool qr_read_varint(qr_span *input, uint64_t *value) {
  *value = 0;
  for (int shift = 0; shift < 64 && input->size; shift += 7) {
    uint8_t byte = (uint8_t)*input->data++;
    input->size--;
    *value |= (uint64_t)(byte & 0x7f) << shift;
    if (byte < 0x80) return shift < 63 || byte < 2;
  }
  return false;
}

// Reads a number into bits, or a delimited value into content.
static bool read_value(qr_span *input, unsigned wire, uint64_t *bits, qr_span *content) {
  if (wire == VARINT) return qr_read_varint(input, bits);
  uint64_t size = wire == FIXED64 ? 8 : 4;
  bool valid = wire == DELIMITED ? qr_read_varint(input, &size) : wire == FIXED64 || wire == FIXED32;
  if (!valid || size > input->size) return false;
  *content = (qr_span){input->data, (size_t)size};
  *input = (qr_span){input->data + size, input->size - content->size};
  *bits = 0;
  for (int i = 0; wire == FIXED64 && i < 8; i++) *bits |= (uint64_t)(uint8_t)content->data[i] << 8 * i;
  return true;
}

static bool store_number(quorate_message *message, const qr_field *field, uint64_t bits) {
  if (field->kind == QR_BOOL) bits = bits != 0;
  if (field->kind == QR_UINT32) bits = (uint32_t)bits;
  if (field->kind == QR_ENUM) bits = (uint64_t)(int64_t)(int32_t)bits;
  return qr_store(message, field, (qr_value){.bits = bits});
}

static bool merge(quorate_message *message, qr_span input, int depth);

static bool store_content(quorate_message *message, const qr_field *field, qr_span content, int depth) {
  if (field->kind == QR_MESSAGE) {
    quorate_message *earlier = field->label < QR_REPEATED ? qr_child(message, field->id, 0) : NULL;
    return merge(earlier ? earlier : quorate_put_message(message, field->id, NULL), content, depth + 1);
  }
  if (wire_type(field) == DELIMITED) quorate_put_bytes(message, field->id, content.data, content.size);
  while (is_packed(field) && content.size) {
    uint64_t bits = 0;
    if (!read_value(&content, wire_type(field), &bits, &(qr_span){0}) || !store_number(message, field, bits))
      return false;
  }
  return !message->fault;
}

static bool merge(quorate_message *message, qr_span input, int depth) {
  if (!message || depth > MAX_DEPTH) return false;
  while (input.size) {
    uint64_t tag = 0, bits = 0;
    qr_span content = {0};
    if (!qr_read_varint(&input, &tag) || tag < 8 || tag > UINT32_MAX) return false;
    uint32_t number = (uint32_t)tag >> 3, wire = (uint32_t)tag & 7;
    if (!read_value(&input, wire, &bits, &content)) return false;
    const qr_field *field = number <= QR_NUMBER_MASK ? qr_find_field(message->type + number) : NULL;
    if (!field || (wire != DELIMITED && wire != wire_type(field))) continue;
    if (!(wire == DELIMITED ? store_content(message, field, content, depth) : store_number(message, field, bits)))
      return false;
  }
  return true;
}

quorate_message *qr_decode(uint32_t type, qr_span input) {
  quorate_message *message = quorate_message_new(type);
  if (merge(message, input, 0)) return message;
  quorate_message_free(message);
  return NULL;
}
