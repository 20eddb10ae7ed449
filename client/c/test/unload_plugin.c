// A game's plugin, which unload_engine.c loads.
#include <quorate/quorate.h>

static quorate_client *client;

static void on_token(void *context, quorate_client *self) {
  (void)context;
  quorate_provide_token(self, "token");
}

// The clock stands still, so that no timeout starts a second lookup.
static int64_t now_millis(void *context) {
  (void)context;
  return 0;
}

bool plugin_poll(void) {
  quorate_options options = {.size = sizeof options,
                             .servers = "http://slow.invalid",
                             .app = "app",
                             .on_token = on_token,
                             .now_millis = now_millis};
  if (!client) client = quorate_client_new(&options, NULL);
  return quorate_poll(client) != QUORATE_ENDED;
}

// It also runs during the unload, like the destructor of a global quorate::Client.
__attribute__((destructor)) void plugin_stop(void) {
  quorate_client_free(client);
  client = NULL;
}
