// The URLs that the client can connect to.
#pragma once

#include "quorate/quorate.h"

enum { QR_MAX_SERVERS = 64 };

// It begins with ws:// or wss://, and has a path. It has no credentials, so it may be logged.
typedef struct qr_url {
  char text[384];
} qr_url;

typedef struct qr_servers {
  qr_url urls[QR_MAX_SERVERS];  // the configured ones, and then the learned ones
  size_t configured, count, next;
  qr_url preferred;  // is tried first, once
} qr_servers;

bool qr_servers_init(qr_servers *servers, const char *list, quorate_error *error);
// Replaces the learned nodes with a list of quorate_NodeInfo that a server has sent.
void qr_servers_learn(qr_servers *servers, const qr_url *from, const quorate_message *message, uint32_t field);
void qr_servers_prefer(qr_servers *servers, const qr_url *from, const quorate_message *node);
// Takes the servers in turn. It returns the one to avoid only if there is no other.
qr_url qr_servers_next(qr_servers *servers, const qr_url *avoid);
// Returns the HTTP URL of a path at that server, which the caller frees. It is NULL for a bad path.
char *qr_http_url(const qr_url *server, const char *path, const char *query);
