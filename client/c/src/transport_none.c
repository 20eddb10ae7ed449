// For a host that supplies the network, so that the library needs nothing but libc.
#include "error.h"
#include "platform.h"

bool qr_default_transport(quorate_transport *transport, const char *ca_file, quorate_error *error) {
  (void)transport;
  (void)ca_file;
  *error =
      qr_error(QUORATE_CODE_INVALID, "the library was built with QUORATE_TRANSPORT=none: set the option transport");
  return false;
}

void qr_default_transport_free(void *context) { (void)context; }
