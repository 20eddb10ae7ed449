// The default transport with a resolver that hangs.
#include <curl/curl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <unistd.h>

#include "platform.h"
#include "suites.h"

static atomic_bool started, finished;

// Replaces libc's function for libcurl's thread.
int getaddrinfo(const char *name, const char *service, const void *hints, void *result) {
  (void)name, (void)service, (void)hints, (void)result;
  started = true;
  sleep(60);
  finished = true;
  return -1;
}

void test_resolver(void) {
  if (!CURL_AT_LEAST_VERSION(7, 87, 0) || curl_version_info(CURLVERSION_NOW)->ares) return;
  setenv("no_proxy", "*", 1);
  quorate_transport transport;
  CHECK(qr_default_transport(&transport, NULL, &(quorate_error){0}));
  void *connection = transport.open(transport.context, &(quorate_target){.url = "ws://slow.invalid/"});
  for (quorate_read_status status = {0}; !started; usleep(1000)) {
    CHECK(!transport.read(connection, &(char){0}, 1, &status) && !status.ended);
  }
  transport.close(connection);
  CHECK(!finished);
  qr_default_transport_free(transport.context);
}
