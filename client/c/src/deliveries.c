// Gathers delivery receipts, and sends them together. A lost one is not retried: the next message makes up for it.
#include <string.h>

#include "client.h"

enum { RECEIPTS_AT_ONCE = 100, MAX_CONVERSATIONS = 16384 };

void qr_deliveries_note(quorate_client *client, const char *conversation, const quorate_message *message) {
  qr_deliveries *deliveries = &client->deliveries;
  int64_t delay = quorate_get_int(quorate_welcome(client), quorate_Welcome_receipt_delay_millis);
  int64_t seq = quorate_get_int(message, quorate_Message_seq);
  if (!delay || !seq || !*conversation || qr_map_find(&deliveries->unkept, conversation)) return;
  if (strcmp(quorate_get_string(message, quorate_Message_from), client->tokens.user) == 0) return;
  if (!deliveries->pending.count) deliveries->due_at = client->now + delay;
  if (deliveries->pending.count >= MAX_CONVERSATIONS) deliveries->due_at = client->now;
  qr_entry *entry = qr_map_add(&deliveries->pending, conversation);
  if (entry) entry->number = QR_MAX(entry->number, seq);
}

// What was read was delivered, and needs no receipt.
static void note_read(qr_deliveries *deliveries, const char *conversation, int64_t seq) {
  const qr_entry *entry = qr_map_find(&deliveries->pending, conversation);
  if (entry && entry->number <= seq) qr_map_remove(&deliveries->pending, conversation);
}

void qr_deliveries_note_chat(quorate_client *client, const quorate_message *chat) {
  const char *conversation = quorate_get_string(chat, quorate_Chat_conversation);
  qr_deliveries_note(client, conversation, quorate_get_message(chat, quorate_Chat_last));
  note_read(&client->deliveries, conversation, quorate_get_int(chat, quorate_Chat_read_seq));
}

void qr_deliveries_note_result(quorate_client *client, const quorate_message *request, const quorate_message *result) {
  for (size_t i = 0; i < quorate_count(result, quorate_ChatPage_chats); i++) {
    qr_deliveries_note_chat(client, quorate_message_at(result, quorate_ChatPage_chats, i));
  }
  for (size_t i = 0; request->type == quorate_History && i < quorate_count(result, quorate_MessagePage_messages); i++) {
    qr_deliveries_note(client, quorate_get_string(request, quorate_History_conversation),
                       quorate_message_at(result, quorate_MessagePage_messages, i));
  }
  if (request->type == quorate_MoveCursor) {
    note_read(&client->deliveries, quorate_get_string(request, quorate_MoveCursor_conversation),
              quorate_get_int(request, quorate_MoveCursor_read_seq));
  }
}

static void on_marked(void *context, const quorate_message *result, const quorate_error *error) {
  qr_map *unkept = context;
  if (error) return;
  if (unkept->count >= MAX_CONVERSATIONS) qr_map_clear(unkept);
  for (size_t i = 0; i < quorate_count(result, quorate_Done_skipped); i++) {
    qr_map_add(unkept,
               quorate_get_string(quorate_message_at(result, quorate_Done_skipped, i), quorate_Skipped_subject));
  }
}

void qr_deliveries_poll(quorate_client *client) {
  qr_map *pending = &client->deliveries.pending;
  if (!pending->count || client->now < client->deliveries.due_at) return;
  for (size_t from = 0; from < pending->count; from += RECEIPTS_AT_ONCE) {
    quorate_message *request = quorate_message_new(quorate_MarkDelivered);
    for (size_t i = from; i < QR_MIN(from + RECEIPTS_AT_ONCE, pending->count); i++) {
      quorate_message *entry = quorate_put_message(request, quorate_MarkDelivered_seqs, NULL);
      quorate_put_string(entry, quorate_Uint64Entry_key, pending->entries[i].key);
      quorate_put_int(entry, quorate_Uint64Entry_value, pending->entries[i].number);
    }
    qr_send(client, request, NULL, on_marked, &client->deliveries.unkept);
  }
  qr_map_clear(pending);
}
