#include "map.h"

#include <stdlib.h>
#include <string.h>

static int compare_key(const void *key, const void *entry) { return strcmp(key, ((const qr_entry *)entry)->key); }

qr_entry *qr_map_find(const qr_map *map, const char *key) {
  return map->count ? bsearch(key, map->entries, map->count, sizeof(qr_entry), compare_key) : NULL;
}

qr_entry *qr_map_add(qr_map *map, const char *key) {
  qr_entry *found = qr_map_find(map, key);
  if (found) return found;
  qr_entry *entries = qr_grow(map->entries, map->count, sizeof *entries);
  if (!entries) return NULL;
  map->entries = entries;
  char *copy = qr_concat(key, NULL);
  if (!copy) return NULL;
  size_t at = map->count++;
  for (; at > 0 && compare_key(key, &entries[at - 1]) < 0; at--) entries[at] = entries[at - 1];
  entries[at] = (qr_entry){.key = copy};
  return &entries[at];
}

void qr_map_remove(qr_map *map, const char *key) {
  qr_entry *entry = qr_map_find(map, key);
  if (!entry) return;
  free(entry->key);
  map->count--;
  memmove(entry, entry + 1, (size_t)(map->entries + map->count - entry) * sizeof *entry);
}

void qr_map_clear(qr_map *map) {
  for (size_t i = 0; i < map->count; i++) free(map->entries[i].key);
  free(map->entries);
  *map = (qr_map){0};
}
