// Reads a room's attributes and counters, and keeps them current from its log.
#include <string.h>

#include "client.h"

typedef struct qr_room {
  qr_task task;
  quorate_message *request;  // a GetRoom
  quorate_message *state;
  int64_t position;  // of the last entry that the app has got. After a reload, the state is ahead of it. 0: none
} qr_room;

static void apply_attribute(quorate_message *state, const quorate_message *change) {
  const char *key = quorate_get_string(change, quorate_Attribute_key);
  for (size_t i = quorate_count(state, quorate_RoomState_attributes); i-- > 0;) {
    const quorate_message *old = quorate_message_at(state, quorate_RoomState_attributes, i);
    if (strcmp(key, quorate_get_string(old, quorate_Attribute_key)) == 0)
      qr_remove_at(state, quorate_RoomState_attributes, i);
  }
  if (!quorate_get_int(change, quorate_Attribute_removed))
    quorate_put_message(state, quorate_RoomState_attributes, change);
}

static void apply_entry(qr_room *self, const quorate_message *entry) {
  const quorate_message *counters = quorate_get_message(entry, quorate_LogEntry_counters_changed);
  const quorate_message *attributes = quorate_get_message(entry, quorate_LogEntry_attributes_changed);
  size_t changes = quorate_count(attributes, quorate_AttributesChanged_changes);
  if (attributes && !changes) qr_task_drop_child(&self->task);  // a user was erased, so the next step reloads
  if (!counters && !changes) return;
  for (size_t i = 0; i < changes; i++)
    apply_attribute(self->state, quorate_message_at(attributes, quorate_AttributesChanged_changes, i));
  if (counters) qr_clear_field(self->state, quorate_RoomState_counters);
  for (size_t i = 0; i < quorate_count(counters, quorate_Counters_values); i++) {
    quorate_put_message(self->state, quorate_RoomState_counters,
                        quorate_message_at(counters, quorate_Counters_values, i));
  }
  quorate_put_int(self->state, quorate_RoomState_offset, self->position);
  qr_task_emit(&self->task, self->state);
}

static void on_entry(void *context, const quorate_message *result, const quorate_error *error) {
  qr_room *self = context;
  if (error) {
    if (error->code != QUORATE_CODE_START_OVER) qr_task_fail(&self->task, *error);
    self->position = 0;
    qr_task_back_off(&self->task, 0);
  } else if (result->type == quorate_SubscribedLog) {
    qr_task_emit(&self->task, self->state);
  } else {
    self->position = quorate_get_int(result, quorate_LogEntry_offset);
    if (self->position > quorate_get_int(self->state, quorate_RoomState_offset)) apply_entry(self, result);
    qr_task_emit(&self->task, result);
  }
}

static void on_loaded(void *context, const quorate_message *result, const quorate_error *error) {
  qr_room *self = context;
  if (error) {
    qr_task_retry(&self->task, error);
    return;
  }
  quorate_message_free(self->state);
  self->state = quorate_message_copy(result);
  if (!self->position) self->position = quorate_get_int(result, quorate_RoomState_offset);
  const char *log = quorate_get_string(self->request, quorate_GetRoom_conversation);
  qr_task_await(&self->task, qr_subscribe(self->task.client, log, self->position, on_entry, self));
}

static void step_room(qr_task *task) {
  qr_send_for(task, quorate_message_copy(((qr_room *)task)->request), NULL, on_loaded);
}

static void release_room(qr_task *task) {
  quorate_message_free(((qr_room *)task)->request);
  quorate_message_free(((qr_room *)task)->state);
}

quorate_task quorate_open_room(quorate_client *client, const char *conversation, quorate_callback callback,
                               void *context) {
  static const qr_task_kind kind = {.size = sizeof(qr_room), .step = step_room, .release = release_room};
  qr_room *self = qr_task_new(client, &kind, callback, context);
  if (!self) return 0;
  self->request = quorate_message_new(quorate_GetRoom);
  quorate_put_string(self->request, quorate_GetRoom_conversation, conversation);
  return self->task.id;
}
