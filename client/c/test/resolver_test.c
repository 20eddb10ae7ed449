// The default transport with a resolver that hangs.
#include <curl/curl.h>
#include <spawn.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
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

extern char **environ;

// The engine and its plugin are in this program's directory.
static void unload_survives_lookup(const char *program, char *mode) {
  const char *slash = strrchr(program, '/');
  CHECK(slash);
  char engine[4096], plugin[4096];
  snprintf(engine, sizeof engine, "%.*s/unload_engine", (int)(slash - program), program);
  snprintf(plugin, sizeof plugin, "%.*s/libunload_plugin.so", (int)(slash - program), program);
  pid_t child = 0;
  int status = 0;
  CHECK(!posix_spawn(&child, engine, NULL, NULL, (char *[]){engine, plugin, mode, NULL}, environ));
  CHECK(waitpid(child, &status, 0) == child && status == 0);
}

void test_resolver(const char *program) {
  if (!CURL_AT_LEAST_VERSION(7, 87, 0) || curl_version_info(CURLVERSION_NOW)->ares) return;
  setenv("no_proxy", "*", 1);
  unload_survives_lookup(program, "stop");
  unload_survives_lookup(program, NULL);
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
