#include "sha1.h"

#include <string.h>

static uint32_t rotate(uint32_t word, int bits) { return word << bits | word >> (32 - bits); }

// The names are those of RFC 3174.
static uint32_t f_plus_k(int t, uint32_t b, uint32_t c, uint32_t d) {
  if (t < 20) return ((b & c) | (~b & d)) + 0x5a827999;
  if (t < 40) return (b ^ c ^ d) + 0x6ed9eba1;
  if (t < 60) return ((b & c) | (b & d) | (c & d)) + 0x8f1bbcdc;
  return (b ^ c ^ d) + 0xca62c1d6;
}

static void add_block(uint32_t h[5], const uint8_t block[64]) {
  uint32_t w[80] = {0}, v[5];  // v is A to E
  for (int i = 0; i < 64; i++) w[i / 4] = w[i / 4] << 8 | block[i];
  for (int t = 16; t < 80; t++) w[t] = rotate(w[t - 3] ^ w[t - 8] ^ w[t - 14] ^ w[t - 16], 1);
  memcpy(v, h, sizeof v);
  for (int t = 0; t < 80; t++) {
    uint32_t next[] = {rotate(v[0], 5) + f_plus_k(t, v[1], v[2], v[3]) + v[4] + w[t], v[0], rotate(v[1], 30), v[2],
                       v[3]};
    memcpy(v, next, sizeof v);
  }
  for (int i = 0; i < 5; i++) h[i] += v[i];
}

void qr_sha1(const char input[QR_SHA1_INPUT_BYTES], uint8_t digest[QR_SHA1_BYTES]) {
  enum { BITS = 8 * QR_SHA1_INPUT_BYTES };
  uint32_t h[] = {0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0};
  uint8_t padded[128] = {[QR_SHA1_INPUT_BYTES] = 0x80, [126] = BITS >> 8, [127] = BITS & 0xff};
  memcpy(padded, input, QR_SHA1_INPUT_BYTES);
  add_block(h, padded);
  add_block(h, padded + 64);
  for (int i = 0; i < QR_SHA1_BYTES; i++) digest[i] = (uint8_t)(h[i / 4] >> (24 - 8 * (i % 4)));
}
