// The client's side of RFC 6455, without I/O. Some builds of libcurl, such as Debian 12's, lack its WebSocket API.
#pragma once

#include "buffer.h"
#include "quorate/quorate.h"

typedef struct qr_websocket {
  qr_buffer in, out;   // the socket's bytes
  qr_buffer payload;   // of binary messages
  uint64_t remaining;  // of the current frame's payload
  char key[25];        // Sec-WebSocket-Key
  bool open;
  bool write_closed;  // no further frame may be queued
  quorate_read_status end;
  char failure[128];
} qr_websocket;

// Reports whether a close frame may carry the status (RFC 6455, 7.4, and IANA's registry).
static inline bool qr_is_close_status(int32_t status) {
  return (status >= 1000 && status <= 1003) || (status >= 1007 && status <= 1014) || (status >= 3000 && status <= 4999);
}

// Queues the handshake. The URL must have a scheme and a path.
void qr_websocket_start(qr_websocket *socket, const char *url);
void qr_websocket_send(qr_websocket *socket, const void *data, size_t size);
// Queues a close frame, unless the handshake is unfinished or one was queued before.
void qr_websocket_close(qr_websocket *socket);
void qr_websocket_feed(qr_websocket *socket, const void *data, size_t size);
void qr_websocket_fail(qr_websocket *socket, const char *reason);
void qr_websocket_clear(qr_websocket *socket);
