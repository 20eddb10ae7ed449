// Gives the input to every parser, and as a frame to a client that has each kind of task.
#include <stdlib.h>
#include <string.h>

#include "json.h"
#include "suites.h"
#include "websocket.h"

enum { TASKS = 7 };

static void check_round_trip(const quorate_message *frame) {
  qr_buffer first = {0}, second = {0};
  qr_encode(&first, frame);
  quorate_message *again = qr_decode(quorate_ServerFrame, (qr_span){first.data, first.size});
  qr_encode(&second, again);
  CHECK(again && first.size == second.size && (!first.size || memcmp(first.data, second.data, first.size) == 0));
  quorate_message_free(again);
  qr_buffer_clear(&first);
  qr_buffer_clear(&second);
}

static void start_tasks(fake_node *node) {
  quorate_message *upload = parse(quorate_BeginUpload, "conversation=c size=9");
  quorate_subscribe(node->client, "", 0, node_record, node);
  quorate_open_room(node->client, "r", node_record, node);
  quorate_watch_chats(node->client, NULL, node_record, node);
  quorate_watch_messages(node->client, NULL, node_record, node);
  quorate_upload(node->client, upload, read_alphabet, node_record, node);
  quorate_download(node->client, "c", "f", node_write, node_record, node);
  quorate_message_free(upload);
  node_call(node, quorate_History, "conversation=c");
}

static void feed_client(quorate_message *frame, const uint8_t *data, size_t size) {
  fake_node node;
  node_start(&node);
  if (quorate_which(frame) != quorate_ServerFrame_welcome) node_welcome(&node);
  start_tasks(&node);
  quorate_message *response = qr_child(frame, quorate_ServerFrame_response, 0);
  if (!response) node_send(&node, "response={id=2 subscribed={logs={}}}");
  if (!frame) qr_append(&node.socket->in, data, size);
  // A response answers every task's request.
  for (int id = response ? TASKS : 1; frame && id > 0; id--) {
    quorate_put_int(response, quorate_Response_id, id);
    qr_encode_delimited(&node.socket->in, frame);
  }
  for (int i = 0; i < 3; i++, node.now += 6000) quorate_poll(node.client);
  node_stop(&node);
}

static void feed_text_parsers(const uint8_t *data, size_t size) {
  qr_buffer text = {0};
  qr_append(&text, data, size);
  free(qr_jwt_subject(text.data));
  free(qr_json_string(text.data));
  free(qr_json_string(qr_json_member(text.data, "code")));
  qr_buffer_clear(&text);
  for (int open = 0; open < 2; open++) {
    qr_websocket socket = {.open = open};
    for (size_t at = 0; at < size; at += 7) qr_websocket_feed(&socket, data + at, QR_MIN(7, size - at));
    CHECK(socket.payload.size <= size);
    qr_websocket_clear(&socket);
  }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  quorate_message *frame = qr_decode(quorate_ServerFrame, (qr_span){(const char *)data, size});
  if (frame) check_round_trip(frame);
  feed_client(frame, data, size);
  quorate_message_free(frame);
  feed_text_parsers(data, size);
  return 0;
}
