// The protocol's messages as C++ values. Include <quorate/quorate.hpp>.
//
// A field "name" has name() and set_name(), and has_name() if it can be absent. A list or a map has name() and
// add_name(). Setters can be chained. A string_view lasts until its message is changed or destroyed.
#pragma once

#include <memory>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "quorate.h"

namespace quorate {

// Copies and parts of a message share its memory until one of them changes.
class Value {
 public:
  using Pointer = std::shared_ptr<const quorate_message>;

  Value() = default;
  explicit Value(Pointer message) : message_(std::move(message)) {}
  static Pointer own(quorate_message *message) { return {message, quorate_message_free}; }
  // For the C functions. It is null while no field has been set.
  const quorate_message *c_message() const { return message_.get(); }

 protected:
  template <class T>
  T get_field(uint32_t field, size_t index) const {
    if constexpr (std::is_same_v<T, std::string_view>) {
      size_t size = 0;
      const char *data = quorate_bytes_at(c_message(), field, index, &size);
      return {data, size};
    } else if constexpr (std::is_class_v<T>) {
      return T(Pointer(message_, quorate_message_at(c_message(), field, index)));
    } else if constexpr (std::is_same_v<T, double>) {
      return quorate_double_at(c_message(), field, index);
    } else {
      return static_cast<T>(quorate_int_at(c_message(), field, index));
    }
  }

  template <class T>
  std::vector<T> get_list(uint32_t field) const {
    std::vector<T> list(quorate_count(c_message(), field));
    for (size_t i = 0; i < list.size(); i++) list[i] = get_field<T>(field, i);
    return list;
  }

  template <class T>
  void put_field(uint32_t type, uint32_t field, const T &value) {
    if (!message_ || message_.use_count() > 1)
      message_ = own(message_ ? quorate_message_copy(c_message()) : quorate_message_new(type));
    auto *message = const_cast<quorate_message *>(c_message());  // nobody else has it
    if constexpr (std::is_same_v<T, std::string_view>) {
      quorate_put_bytes(message, field, value.data(), value.size());
    } else if constexpr (std::is_class_v<T>) {
      quorate_put_message(message, field, value.c_message());
    } else if constexpr (std::is_same_v<T, double>) {
      quorate_put_double(message, field, value);
    } else {
      quorate_put_int(message, field, static_cast<int64_t>(value));
    }
  }

 private:
  Pointer message_;
};

template <class Request>
struct ResponseOf;

}  // namespace quorate

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are types and names
#define QUORATE_TYPE(M) \
  using Value::Value;   \
  static constexpr uint32_t kType = quorate_##M;
#define QUORATE_SETTER(M, name, setter, T)         \
  M &setter(const T &value) {                      \
    put_field(kType, quorate_##M##_##name, value); \
    return *this;                                  \
  }
#define QUORATE_FIELD(M, name, getter, T)                            \
  T getter() const { return get_field<T>(quorate_##M##_##name, 0); } \
  QUORATE_SETTER(M, name, set_##name, T)
#define QUORATE_OPTIONAL(M, name, getter, T)                                               \
  bool has_##name() const { return quorate_count(c_message(), quorate_##M##_##name) > 0; } \
  QUORATE_FIELD(M, name, getter, T)
// The getter is a template, so that only the vectors in use are compiled.
#define QUORATE_LIST(M, name, getter, T)         \
  template <class Item = T>                      \
  std::vector<Item> getter() const {             \
    return get_list<Item>(quorate_##M##_##name); \
  }                                              \
  QUORATE_SETTER(M, name, add_##name, T)
// NOLINTEND(bugprone-macro-parentheses)

// windows.h renames SendMessage with a macro.
#pragma push_macro("SendMessage")
#undef SendMessage
#include "schema.g.hpp"
namespace quorate {
using SendMessageA = SendMessage;
using SendMessageW = SendMessage;
}  // namespace quorate
#pragma pop_macro("SendMessage")

#undef QUORATE_TYPE
#undef QUORATE_SETTER
#undef QUORATE_FIELD
#undef QUORATE_OPTIONAL
#undef QUORATE_LIST
