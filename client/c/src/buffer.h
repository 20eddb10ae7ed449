// Growing byte buffers and strings.
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define QR_MIN(a, b) ((a) < (b) ? (a) : (b))
#define QR_MAX(a, b) ((a) > (b) ? (a) : (b))

// The zero value is empty. A NUL follows the data. After a failed allocation it takes no more, so check once at the
// end.
typedef struct qr_buffer {
  char *data;
  size_t size, capacity;
  bool failed;
} qr_buffer;

void qr_append(qr_buffer *buffer, const void *data, size_t size);
void qr_append_string(qr_buffer *buffer, const char *text);
// Removes up to size bytes from the front, copies them unless out is NULL, and returns their number.
size_t qr_take(qr_buffer *buffer, void *out, size_t size);
void qr_buffer_clear(qr_buffer *buffer);
// Returns a new string, or NULL without memory. A NULL argument counts as empty.
char *qr_concat(const char *first, const char *second);
// Makes room for one more item in an array whose capacity is the next power of two. Returns it, or NULL.
void *qr_grow(void *items, size_t count, size_t item_size);
// Returns the length of the longest prefix that is valid UTF-8.
size_t qr_utf8_prefix(const char *text, size_t size);
