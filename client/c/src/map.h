// A map with string keys, kept as a sorted array. The zero value is empty.
#pragma once

#include "buffer.h"

// An entry moves when the map changes. The map owns its key, and the caller what it points to.
typedef struct qr_entry {
  char *key;
  void *pointer;
  int64_t number;
} qr_entry;

typedef struct qr_map {
  qr_entry *entries;
  size_t count;
} qr_map;

qr_entry *qr_map_find(const qr_map *map, const char *key);
// Finds an entry, or adds one with zero values. Returns NULL without memory.
qr_entry *qr_map_add(qr_map *map, const char *key);
void qr_map_remove(qr_map *map, const char *key);
void qr_map_clear(qr_map *map);
