#include "error.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "message.h"

static int32_t known_code(int64_t code) {
  return code >= 0 && code < (int64_t)qr_code_count ? (int32_t)code : QUORATE_CODE_INTERNAL;
}

const char *quorate_code_name(int32_t code) { return qr_codes[known_code(code)].name; }

quorate_error qr_error(int32_t code, const char *format, ...) {
  quorate_error error = {.code = code};
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(error.text, sizeof error.text, format, arguments);
  va_end(arguments);
  error.text[qr_utf8_prefix(error.text, strlen(error.text))] = 0;
  return error;
}

quorate_error qr_no_memory(void) { return qr_error(QUORATE_CODE_INTERNAL, "out of memory"); }

quorate_error qr_closed(void) { return qr_error(QUORATE_CODE_CLOSED, "closed by the caller"); }

quorate_error qr_error_from(const quorate_message *refusal) {
  int32_t code = known_code(quorate_get_int(refusal, quorate_Error_code));
  quorate_error error = qr_error(code, "%s", quorate_get_string(refusal, quorate_Error_text));
  snprintf(error.op, sizeof error.op, "%s", quorate_get_string(refusal, quorate_Error_op));
  error.ended = (int32_t)quorate_get_int(refusal, quorate_Error_ended);
  error.retry_after_millis = (uint32_t)quorate_get_int(refusal, quorate_Error_retry_after_millis);
  return error;
}

bool qr_is_temporary(const quorate_error *error) {
  return qr_codes[error->code].retryable || (error->code == QUORATE_CODE_LIMIT && error->retry_after_millis);
}

static bool is_login_ended(const quorate_error *error) {
  return error->ended && error->ended != QUORATE_END_REASON_TOKEN_EXPIRED;
}

bool qr_is_fatal(const quorate_error *error) {
  return is_login_ended(error) || qr_is_access_lost(error) || error->code == QUORATE_CODE_INVALID ||
         error->code == QUORATE_CODE_UNAUTHENTICATED || error->code == QUORATE_CODE_CONFLICT;
}

bool qr_needs_token(const quorate_error *error) {
  return error->code == QUORATE_CODE_UNAUTHENTICATED && !is_login_ended(error);
}

bool qr_is_access_lost(const quorate_error *error) {
  return error->code == QUORATE_CODE_NOT_MEMBER || error->code == QUORATE_CODE_FORBIDDEN ||
         error->code == QUORATE_CODE_NOT_FOUND || error->code == QUORATE_CODE_GONE;
}
