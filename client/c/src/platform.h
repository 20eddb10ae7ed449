// What the client needs from the operating system.
#pragma once

#include "quorate/quorate.h"

const char *qr_platform_name(void);
// It counts the time that the device sleeps, so that a retry reports its true age.
int64_t qr_monotonic_millis(void);
// Fills up to 256 bytes with secure random numbers.
bool qr_random(void *out, size_t size);
// Returns a number below the bound, for jitter.
uint32_t qr_random_below(uint32_t bound);
// Returns the pause after so many failures in a row. It doubles from 20 ms to 2 s, and half of it is random.
int64_t qr_backoff(unsigned failures);

enum { QR_ID_SIZE = 25 };
// Makes an id as the other clients do, in hex: 4 bytes of seconds, 2 that are zero, and 6 at random.
bool qr_new_id(char id[QR_ID_SIZE]);

// One of the files transport_*.c defines these two.
bool qr_default_transport(quorate_transport *transport, const char *ca_file, quorate_error *error);
void qr_default_transport_free(void *context);
