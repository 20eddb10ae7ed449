#include "websocket.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "platform.h"
#include "sha1.h"

enum { CONTINUATION = 0, BINARY = 2, CLOSE = 8, PING = 9, PONG = 10, FINAL = 0x80, MASKED = 0x80 };
enum { MAX_SHORT_BYTES = 125, MAX_HEADER_BYTES = 16 * 1024, MAX_UNSENT_BYTES = 1 << 20 };
enum { NO_STATUS = 0, NORMAL_CLOSURE = 1000, PROTOCOL_ERROR = 1002 };

void qr_websocket_fail(qr_websocket *socket, const char *reason) {
  if (!socket->end.ended) socket->end = (quorate_read_status){.ended = true, .failure = reason};
}

static void encode_base64(char *out, const uint8_t *data, size_t size) {
  static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=";
  for (size_t at = 0; at < size; at += 3) {
    uint32_t bits = 0;
    for (size_t i = at; i < at + 3; i++) bits = bits << 8 | (i < size ? data[i] : 0U);
    for (size_t i = 0; i < 4; i++) *out++ = digits[at + i <= size ? bits >> (18 - 6 * i) & 63 : 64];
  }
  *out = 0;
}

void qr_websocket_start(qr_websocket *socket, const char *url) {
  const char *host = strstr(url, "//") + 2, *path = strchr(host, '/');
  uint8_t nonce[16] = {0};
  char request[1024];
  if (!qr_random(nonce, sizeof nonce)) qr_websocket_fail(socket, "the system gives no random numbers");
  encode_base64(socket->key, nonce, sizeof nonce);
  snprintf(request, sizeof request,
           "GET %s HTTP/1.1\r\nHost: %.*s\r\nUser-Agent: quorate-c\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
           "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: %s\r\nSec-WebSocket-Protocol: quorate.v1\r\n\r\n",
           path, (int)(path - host), host, socket->key);
  qr_append_string(&socket->out, request);
}

// A client's message has at most 16 KiB, so its length fits into two bytes.
static void write_frame(qr_websocket *socket, int opcode, const void *data, size_t size) {
  if (socket->write_closed) return;
  uint8_t length = (uint8_t)QR_MIN(size, MAX_SHORT_BYTES + 1), mask[4] = {0};
  uint8_t header[] = {(uint8_t)(FINAL | opcode), MASKED | length, (uint8_t)(size >> 8), (uint8_t)size};
  bool masked = qr_random(mask, sizeof mask);
  qr_append(&socket->out, header, size > MAX_SHORT_BYTES ? 4 : 2);
  qr_append(&socket->out, mask, sizeof mask);
  qr_append(&socket->out, data, size);
  if (!masked || socket->out.failed || socket->out.size > MAX_UNSENT_BYTES) {
    qr_buffer_clear(&socket->out);  // it ends with a frame that is incomplete or not masked
    socket->write_closed = true;
    qr_websocket_fail(socket, "cannot queue a WebSocket frame");
    return;
  }
  uint8_t *payload = (uint8_t *)socket->out.data + socket->out.size - size;
  for (size_t i = 0; i < size; i++) payload[i] ^= mask[i % 4];
}

void qr_websocket_send(qr_websocket *socket, const void *data, size_t size) { write_frame(socket, BINARY, data, size); }

static void write_close(qr_websocket *socket, int status) {
  uint8_t payload[] = {(uint8_t)(status >> 8), (uint8_t)status};
  write_frame(socket, CLOSE, payload, status == NO_STATUS ? 0 : sizeof payload);
  socket->write_closed = true;
}

void qr_websocket_close(qr_websocket *socket) {
  if (socket->open) write_close(socket, NORMAL_CLOSURE);
}

static void read_close(qr_websocket *socket, const uint8_t *payload, size_t size) {
  int status = size >= 2 ? payload[0] << 8 | payload[1] : NO_STATUS;
  socket->end = (quorate_read_status){.ended = true, .status = status};
  write_close(socket, !size || qr_is_close_status(status) ? status : PROTOCOL_ERROR);
}

// The name is in lower case, with its colon.
static bool has_header(const char *response, const char *name, const char *value) {
  for (const char *at = response; (at = strchr(at, '\n')) != NULL;) {
    const char *rest = name;
    for (at++; *rest && tolower((uint8_t)*at) == *rest; at++) rest++;
    if (*rest) continue;
    at += strspn(at, " \t");
    return strcspn(at, " \t\r") == strlen(value) && strncmp(at, value, strlen(value)) == 0;
  }
  return false;
}

static bool is_accepted(const qr_websocket *socket, const char *response) {
  char input[QR_SHA1_INPUT_BYTES + 1] = {0}, accept[29];
  uint8_t digest[QR_SHA1_BYTES];
  snprintf(input, sizeof input, "%s258EAFA5-E914-47DA-95CA-C5AB0DC85B11", socket->key);
  qr_sha1(input, digest);
  encode_base64(accept, digest, sizeof digest);
  return has_header(response, "sec-websocket-accept:", accept) &&
         has_header(response, "sec-websocket-protocol:", "quorate.v1");
}

// The read functions return the number of bytes that they have used, or 0 to wait for more.
static size_t read_handshake(qr_websocket *socket) {
  char *response = socket->in.data, *end = strstr(response, "\r\n\r\n");
  if (!end) {
    if (socket->in.size > MAX_HEADER_BYTES) qr_websocket_fail(socket, "the response is not HTTP");
    return 0;
  }
  *end = 0;
  long status = strtol(response + strcspn(response, " "), NULL, 10);
  socket->open = status == 101 && is_accepted(socket, response);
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
    write_close(socket, PROTOCOL_ERROR);
    return 0;
  }
  if (size < 2 + length) return 0;
  if (opcode == PING) write_frame(socket, PONG, data + 2, length);
  if (opcode == CLOSE) read_close(socket, data + 2, length);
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
