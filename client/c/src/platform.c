#include "platform.h"

#include <stdio.h>
#include <time.h>

#include "buffer.h"

#ifdef _WIN32
#include <windows.h>
// It needs windows.h first.
#include <bcrypt.h>

int64_t qr_monotonic_millis(void) { return (int64_t)GetTickCount64(); }

bool qr_random(void *out, size_t size) {
  return BCryptGenRandom(NULL, out, (ULONG)size, BCRYPT_USE_SYSTEM_PREFERRED_RNG) == 0;
}
#else
#include <stdlib.h>
#include <unistd.h>

int64_t qr_monotonic_millis(void) {
  struct timespec now = {0};
#ifdef CLOCK_BOOTTIME
  clock_gettime(CLOCK_BOOTTIME, &now);
#else
  clock_gettime(CLOCK_MONOTONIC, &now);
#endif
  return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

bool qr_random(void *out, size_t size) {
#if defined(__APPLE__) || defined(__ANDROID__)
  arc4random_buf(out, size);
  return true;
#else
  return getentropy(out, size) == 0;
#endif
}
#endif

const char *qr_platform_name(void) {
#if defined(_WIN32)
  return "windows";
#elif defined(__ANDROID__)
  return "android";
#elif defined(__ENVIRONMENT_IPHONE_OS_VERSION_MIN_REQUIRED__)
  return "ios";
#elif defined(__APPLE__)
  return "mac";
#else
  return "linux";
#endif
}

uint32_t qr_random_below(uint32_t bound) {
  uint32_t bits = 0;
  return qr_random(&bits, sizeof bits) ? bits % bound : 0;
}

int64_t qr_backoff(unsigned failures) {
  if (!failures) return 0;
  uint32_t half = failures < 8 ? 5U << failures : 1000;
  return (int64_t)half + qr_random_below(half + 1);
}

bool qr_new_id(char id[QR_ID_SIZE]) {
  unsigned bits[2];
  if (!qr_random(bits, sizeof bits)) return false;
  snprintf(id, QR_ID_SIZE, "%08x0000%06x%06x", (unsigned)time(NULL), bits[0] & 0xffffff, bits[1] & 0xffffff);
  return true;
}
