#include "servers.h"

#include <stdio.h>
#include <string.h>

#include "buffer.h"
#include "error.h"
#include "platform.h"

static bool is_secure(const qr_url *url) { return url->text[2] == 's'; }

static const char *path_of(const qr_url *url) { return strchr(url->text + strlen("wss://"), '/'); }

static bool parse_url(qr_url *url, const char *text, size_t size, const char *default_path) {
  static const char *const schemes[] = {"ws://", "wss://", "http://", "https://"};
  for (size_t i = 0; i < size; i++) {
    if ((uint8_t)text[i] <= ' ' || (uint8_t)text[i] > '~' || strchr("@?#\\", text[i])) return false;
  }
  for (size_t i = 0; i < 4 && size < sizeof url->text; i++) {
    size_t skip = strlen(schemes[i]);
    if (size <= skip || strncmp(text, schemes[i], skip) != 0 || strchr("/:", text[skip])) continue;
    const char *path = memchr(text + skip, '/', size - skip) ? "" : default_path;
    int length =
        snprintf(url->text, sizeof url->text, "%s%.*s%s", schemes[i % 2], (int)(size - skip), text + skip, path);
    return (size_t)length < sizeof url->text;
  }
  return false;
}

bool qr_servers_init(qr_servers *servers, const char *list, quorate_error *error) {
  for (list = list ? list : ""; *(list += strspn(list, ", ")); list += strcspn(list, ", ")) {
    if (servers->count == QR_MAX_SERVERS / 2) break;
    if (parse_url(&servers->urls[servers->count++], list, strcspn(list, ", "), "/")) continue;
    *error = qr_error(QUORATE_CODE_INVALID,
                      "server %d: want ws://, wss://, http:// or https:// and a host, without a user or a query",
                      (int)servers->count);
    return false;
  }
  servers->configured = servers->count;
  *error = qr_error(QUORATE_CODE_INVALID, "name 1 to %d servers", QR_MAX_SERVERS / 2);
  return servers->count && !*list;
}

// A client that came over TLS never continues without it.
static bool node_url(qr_url *url, const qr_url *from, const quorate_message *node) {
  const char *http = quorate_get_string(node, quorate_NodeInfo_http);
  return parse_url(url, http, strlen(http), path_of(from)) && (is_secure(url) || !is_secure(from));
}

// The nodes are shuffled, so that the clients of a dead node spread over the others.
void qr_servers_learn(qr_servers *servers, const qr_url *from, const quorate_message *message, uint32_t field) {
  servers->count = servers->configured;
  servers->next = 0;
  uint32_t seen = 0;
  for (size_t i = 0; i < quorate_count(message, field); i++) {
    qr_url url;
    bool usable = node_url(&url, from, quorate_message_at(message, field, i));
    for (size_t j = 0; usable && j < servers->count; j++) usable = strcmp(url.text, servers->urls[j].text) != 0;
    if (!usable) continue;
    size_t at = servers->configured + qr_random_below(++seen);
    if (servers->count < QR_MAX_SERVERS) servers->urls[servers->count++] = servers->urls[at];
    if (at < QR_MAX_SERVERS) servers->urls[at] = url;
  }
}

void qr_servers_prefer(qr_servers *servers, const qr_url *from, const quorate_message *node) {
  if (!node_url(&servers->preferred, from, node)) servers->preferred.text[0] = 0;
}

qr_url qr_servers_next(qr_servers *servers, const qr_url *avoid) {
  qr_url url = servers->preferred;
  servers->preferred.text[0] = 0;
  for (size_t i = 0; i < servers->count && (!url.text[0] || strcmp(url.text, avoid->text) == 0); i++) {
    url = servers->urls[servers->next++ % servers->count];
  }
  return url;
}

char *qr_http_url(const qr_url *server, const char *path, const char *query) {
  const char *start = server->text + strlen("ws"), *end = start + strlen(start);
  if (end[-1] == '/') end--;
  if (end - path_of(server) >= 3 && strncmp(end - 3, "/ws", 3) == 0) end -= 3;
  qr_buffer url = {0};
  qr_append_string(&url, "http");
  qr_append(&url, start, (size_t)(end - start));
  qr_append_string(&url, path);
  qr_append_string(&url, query);
  if (url.failed || *path != '/' || strpbrk(path, " \r\n")) qr_buffer_clear(&url);
  return url.data;
}
