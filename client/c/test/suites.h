#pragma once

#include "fake_node.h"

// Also writes the fuzzer's seeds, unless corpus is NULL.
void test_codec(const char *vectors, const char *corpus);
void test_connection(void);
void test_resolver(void);
void test_streams(void);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
