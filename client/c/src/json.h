// Finds values in JSON text, for a token's subject and an HTTP error. It does not validate.
// A value is a pointer to its first character. Every function accepts NULL, and returns it for what is absent.
#pragma once

// Returns the first item of an array. The items of an object are its keys and values in turn.
const char *qr_json_first(const char *value);
const char *qr_json_next(const char *item);
const char *qr_json_member(const char *object, const char *key);
// Returns a string's content, which the caller frees.
char *qr_json_string(const char *value);
// Returns the unverified "sub" of a JWT, which the caller frees.
char *qr_jwt_subject(const char *token);
