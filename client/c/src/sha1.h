// SHA-1, only for the WebSocket handshake. libcurl exports none, and may be built on any TLS library.
#pragma once

#include <stdint.h>

enum { QR_SHA1_INPUT_BYTES = 60, QR_SHA1_BYTES = 20 };

// The input has the size of a handshake's key and GUID.
void qr_sha1(const char input[QR_SHA1_INPUT_BYTES], uint8_t digest[QR_SHA1_BYTES]);
