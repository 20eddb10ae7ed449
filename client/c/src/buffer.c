#include "buffer.h"

#include <stdlib.h>
#include <string.h>

void qr_append(qr_buffer *buffer, const void *data, size_t size) {
  buffer->failed = buffer->failed || size > SIZE_MAX / 4 - buffer->size;
  if (buffer->failed) return;
  if (!buffer->data || buffer->size + size >= buffer->capacity) {
    size_t capacity = 2 * buffer->size + size + 1;
    char *grown = realloc(buffer->data, capacity);
    buffer->failed = !grown;
    if (!grown) return;
    buffer->data = grown;
    buffer->capacity = capacity;
  }
  if (size) memcpy(buffer->data + buffer->size, data, size);
  buffer->size += size;
  buffer->data[buffer->size] = 0;
}

void qr_append_string(qr_buffer *buffer, const char *text) { qr_append(buffer, text, text ? strlen(text) : 0); }

size_t qr_take(qr_buffer *buffer, void *out, size_t size) {
  size = QR_MIN(size, buffer->size);
  if (!size) return 0;
  if (out) memcpy(out, buffer->data, size);
  buffer->size -= size;
  memmove(buffer->data, buffer->data + size, buffer->size + 1);
  return size;
}

void qr_buffer_clear(qr_buffer *buffer) {
  free(buffer->data);
  *buffer = (qr_buffer){0};
}

char *qr_concat(const char *first, const char *second) {
  qr_buffer both = {0};
  qr_append_string(&both, first);
  qr_append_string(&both, second);
  if (both.failed) qr_buffer_clear(&both);
  return both.data;
}

void *qr_grow(void *items, size_t count, size_t item_size) {
  if (count & (count - 1)) return items;
  return count > SIZE_MAX / 2 / item_size ? NULL : realloc(items, (count ? 2 * count : 1) * item_size);
}

size_t qr_utf8_prefix(const char *text, size_t size) {
  static const uint32_t least[] = {0, 0x80, 0x800, 0x10000};
  for (size_t at = 0; at < size; at++) {
    uint32_t point = (uint8_t)text[at];
    if (point < 0x80) continue;
    size_t more = point >= 0xf0 ? 3 : point >= 0xe0 ? 2 : 1;
    if (point < 0xc0 || point > 0xf4 || more >= size - at) return at;
    point &= 0x3fU >> more;
    for (size_t i = 1; i <= more; i++) {
      if ((text[at + i] & 0xc0) != 0x80) return at;
      point = point << 6 | ((uint8_t)text[at + i] & 0x3fU);
    }
    if (point < least[more] || point > 0x10ffff || (point >= 0xd800 && point < 0xe000)) return at;
    at += more;
  }
  return size;
}
