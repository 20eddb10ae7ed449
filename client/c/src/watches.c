// The entered room and the watched people belong to a session, so the client requests them again of each new one.
#include <string.h>

#include "client.h"

enum { USERS_AT_ONCE = 100 };

static void set_room(qr_watches *watches, const quorate_message *request) {
  quorate_message_free(watches->room);
  watches->room = quorate_message_copy(request);
}

static bool note_people(qr_watches *watches, const quorate_message *request) {
  static const uint32_t flags[] = {quorate_WatchPeople_friends, quorate_WatchPeople_report_unwatched};
  if (!watches->people) watches->people = quorate_message_new(quorate_WatchPeople);
  for (size_t i = 0; i < sizeof flags / sizeof *flags; i++) {
    if (quorate_count(request, flags[i]))
      quorate_put_int(watches->people, flags[i], quorate_get_int(request, flags[i]));
  }
  if (quorate_get_int(request, quorate_WatchPeople_clear)) qr_map_clear(&watches->users);
  for (size_t i = 0; i < quorate_count(request, quorate_WatchPeople_remove); i++) {
    qr_map_remove(&watches->users, quorate_bytes_at(request, quorate_WatchPeople_remove, i, NULL));
  }
  for (size_t i = 0; i < quorate_count(request, quorate_WatchPeople_add); i++) {
    if (!qr_map_add(&watches->users, quorate_bytes_at(request, quorate_WatchPeople_add, i, NULL))) return false;
  }
  return watches->people != NULL;
}

bool qr_watches_note(qr_watches *watches, const quorate_message *request) {
  const char *room = quorate_get_string(watches->room, quorate_EnterRoom_conversation);
  switch (request->type) {
    case quorate_EnterRoom:
      set_room(watches, request);
      return watches->room != NULL;
    case quorate_LeaveRoom:
      if (strcmp(room, quorate_get_string(request, quorate_LeaveRoom_conversation)) == 0) set_room(watches, NULL);
      return true;
    case quorate_WatchPeople:
      return note_people(watches, request);
    default:
      return true;
  }
}

static void on_entered(void *context, const quorate_message *result, const quorate_error *error) {
  quorate_client *client = context;
  if (result || qr_is_temporary(error)) return;
  set_room(&client->watches, NULL);
  qr_log(client, QUORATE_LOG_WARN, "entering the room again failed code=%s", quorate_code_name(error->code));
}

void qr_watches_restore(quorate_client *client) {
  const qr_watches *watches = &client->watches;
  if (watches->room) qr_send_retrying(client, quorate_message_copy(watches->room), NULL, on_entered);
  for (size_t from = 0; watches->people && (!from || from < watches->users.count); from += USERS_AT_ONCE) {
    quorate_message *request = quorate_message_copy(watches->people);
    for (size_t i = from; i < QR_MIN(from + USERS_AT_ONCE, watches->users.count); i++) {
      quorate_put_string(request, quorate_WatchPeople_add, watches->users.entries[i].key);
    }
    qr_send_retrying(client, request, NULL, NULL);
  }
}
