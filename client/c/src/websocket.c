#include "websocket.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "platform.h"

enum { CONTINUATION = 0, BINARY = 2, CLOSE = 8, PING = 9, PONG = 10, FINAL = 0x80, MASKED = 0x80 };
enum { MAX_SHORT_BYTES = 125, MAX_HEADER_BYTES = 16 * 1024, MAX_UNSENT_BYTES = 1 << 20 };

void qr_websocket_fail(qr_websocket *socket, const char *reason) {
  if (!socket->end.ended) socket->end = (quorate_read_status){.ended = true, .failure = reason};
}

void qr_websocket_start(qr_websocket *socket, const char *url) {
  const char *host = strstr(url, "//") + 2, *path = strchr(host, '/');
  char key[22] = {0}, request[1024];
  if (!qr_random(key, sizeof key - 1)) qr_websocket_fail(socket, "the system gives no random numbers");
  for (size_t i = 0; i < sizeof key - 1; i++) key[i] = (char)('a' + (uint8_t)key[i] % 26);
  snprintf(request, sizeof request,
           "GET %s HTTP/1.1\r\nHost: %.*s\r\nUser-Agent: quorate-c\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
           "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: %sA==\r\nSec-WebSocket-Protocol: quorate.v1\r\n\r\n",
           path, (int)(path - host), host, key);
  qr_append_string(&socket->out, request);
}

// A client's message has at most 16 KiB, so its length fits into two bytes.
static void write_frame(qr_websocket *socket, int opcode, const void *data, size_t size) {
  uint8_t length = (uint8_t)QR_MIN(size, MAX_SHORT_BYTES + 1), mask[4] = {0};
  uint8_t header[] = {(uint8_t)(FINAL | opcode), MASKED | length, (uint8_t)(size >> 8), (uint8_t)size};
  bool masked = qr_random(mask, sizeof mask);
  qr_append(&socket->out, header, size > MAX_SHORT_BYTES ? 4 : 2);
  qr_append(&socket->out, mask, sizeof mask);
  qr_append(&socket->out, data, size);
  if (!masked || socket->out.failed || socket->out.size > MAX_UNSENT_BYTES) {
    qr_websocket_fail(socket, "cannot queue a WebSocket frame");
    return;
  }
  uint8_t *payload = (uint8_t *)socket->out.data + socket->out.size - size;
  for (size_t i = 0; i < size; i++) payload[i] ^= mask[i % 4];
}

void qr_websocket_send(qr_websocket *socket, const void *data, size_t size) { write_frame(socket, BINARY, data, size); }

// The read functions return the number of bytes that they have used, or 0 to wait for more.
// The subprotocol shows that the server has understood the request, so Sec-WebSocket-Accept and its SHA-1 are left out.
static size_t read_handshake(qr_websocket *socket) {
  char *response = socket->in.data, *end = strstr(response, "\r\n\r\n");
  if (!end) {
    if (socket->in.size > MAX_HEADER_BYTES) qr_websocket_fail(socket, "the response is not HTTP");
    return 0;
  }
  *end = 0;
  long status = strtol(response + strcspn(response, " "), NULL, 10);
  socket->open = status == 101 && strstr(response, "quorate.v1");
  if (!socket->open) {
    snprintf(socket->failure, sizeof socket->failure,
             "no WebSocket opens, with HTTP status %ld: check the scheme, the path and any proxy", status);
    qr_websocket_fail(socket, socket->failure);
  }
  return (size_t)(end - response) + 4;
}

static size_t read_frame(qr_websocket *socket, const uint8_t *data, size_t size) {
  if (socket->remaining) {
    size = (size_t)QR_MIN(size, socket->remaining);
    qr_append(&socket->payload, data, size);
    socket->remaining -= size;
    return size;
  }
  if (size < 2) return 0;
  int opcode = data[0] & ~FINAL;
  size_t length = data[1];
  if ((opcode == BINARY || opcode == CONTINUATION) && length < MASKED) {
    size_t header = length <= MAX_SHORT_BYTES ? 2 : length == MAX_SHORT_BYTES + 1 ? 4 : 10;
    if (size < header) return 0;
    for (size_t i = header > 2 ? 2 : 1; i < header; i++) socket->remaining = socket->remaining << 8 | data[i];
    return header;
  }
  if (opcode < CLOSE || opcode > PONG || length > MAX_SHORT_BYTES) {
    qr_websocket_fail(socket, "the node has sent a text message or a malformed WebSocket frame");
    return 0;
  }
  if (size < 2 + length) return 0;
  if (opcode == PING) write_frame(socket, PONG, data + 2, length);
  if (opcode == CLOSE)
    socket->end = (quorate_read_status){.ended = true, .status = length >= 2 ? data[2] << 8 | data[3] : 0};
  return 2 + length;
}

void qr_websocket_feed(qr_websocket *socket, const void *data, size_t size) {
  qr_append(&socket->in, data, size);
  size_t at = 0;
  for (size_t used = 1; used && at < socket->in.size && !socket->end.ended; at += used) {
    used = socket->open ? read_frame(socket, (const uint8_t *)socket->in.data + at, socket->in.size - at)
                        : read_handshake(socket);
  }
  qr_take(&socket->in, NULL, at);
  if (socket->in.failed || socket->payload.failed) qr_websocket_fail(socket, "out of memory");
}

void qr_websocket_clear(qr_websocket *socket) {
  qr_buffer_clear(&socket->in);
  qr_buffer_clear(&socket->out);
  qr_buffer_clear(&socket->payload);
}
