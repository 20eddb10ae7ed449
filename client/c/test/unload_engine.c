// Unloads a plugin during its DNS lookup, and then lets the lookup end. resolver_test.c runs it.
// Usage: unload_engine PLUGIN [stop]. With "stop", the client is freed before the unload, and otherwise during it.
#include <dlfcn.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static atomic_bool unloaded;
static atomic_int started, exited;  // threads. libcurl may use one for each IP version
static pthread_key_t exit_key;

static void require(bool condition, const char *failure) {
  if (condition) return;
  fprintf(stderr, "%s\n", failure);
  abort();
}

// Runs when the thread has left libcurl's code.
static void on_thread_exit(void *value) {
  (void)value;
  exited++;
}

// Replaces libc's function for libcurl's thread.
int getaddrinfo(const char *name, const char *service, const void *hints, void *result) {
  (void)name, (void)service, (void)hints, (void)result;
  if (!pthread_getspecific(exit_key)) started++;
  pthread_setspecific(exit_key, &exit_key);
  while (!unloaded) usleep(1000);
  return -1;
}

int main(int argc, char **argv) {
  require(argc >= 2 && !pthread_key_create(&exit_key, on_thread_exit), "want a plugin");
  alarm(120);  // ends a run that hangs
  void *plugin = dlopen(argv[1], RTLD_NOW);
  require(plugin, "the plugin does not load");
  bool (*poll_client)(void) = NULL;
  void (*stop)(void) = NULL;
  *(void **)&poll_client = dlsym(plugin, "plugin_poll");
  *(void **)&stop = dlsym(plugin, "plugin_stop");
  require(poll_client && stop, "the plugin lacks a function");

  for (; !started; usleep(1000)) require(poll_client(), "the client has ended");
  if (argv[2]) stop();
  dlclose(plugin);
#ifdef __GLIBC__  // musl never unloads
  require(!dlopen(argv[1], RTLD_NOW | RTLD_NOLOAD), "the plugin is still loaded");
#endif
  unloaded = true;
  while (exited < started) usleep(1000);
  return 0;
}
