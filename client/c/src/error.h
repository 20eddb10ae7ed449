// Errors, and what the client does about each.
#pragma once

#include "quorate/quorate.h"

#ifdef __GNUC__
#define QR_PRINTF(position) __attribute__((format(printf, position, (position) + 1)))
#else
#define QR_PRINTF(position)
#endif

QR_PRINTF(2) quorate_error qr_error(int32_t code, const char *format, ...);
quorate_error qr_no_memory(void);
quorate_error qr_closed(void);
// Converts a quorate_Error.
quorate_error qr_error_from(const quorate_message *refusal);
// The same request may succeed later.
bool qr_is_temporary(const quorate_error *error);
// No other node and no later attempt would accept this sign-in.
bool qr_is_fatal(const quorate_error *error);
// A new token may help. It must not bring back a login that has ended.
bool qr_needs_token(const quorate_error *error);
bool qr_is_access_lost(const quorate_error *error);
