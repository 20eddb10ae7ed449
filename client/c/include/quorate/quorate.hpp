// Quorate's client for C++17. quorate.h documents each function.
// It needs neither exceptions nor RTTI, and callbacks must not throw.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "value.hpp"

namespace quorate {

// A value or an error. With an error, the value is empty.
template <class T>
struct Result {
  T value;
  std::optional<quorate_error> error;

  explicit operator bool() const { return !error; }
  const T *operator->() const { return &value; }
};

template <class T>
using Callback = std::function<void(const Result<T> &)>;
using Reader = std::function<bool(uint64_t offset, char *buffer, size_t size)>;
using Writer = std::function<bool(std::string_view data)>;

// Returns a message's text, also if a LeanMessage SDK has sent it. Several texts become lines.
inline std::string text_of(const Message &message) {
  std::vector<Element> elements = message.elements();
  bool plain = message.content_type().empty() || message.content_type().rfind("text/plain", 0) == 0;
  std::string text(elements.empty() && plain ? message.body() : "");
  for (const Element &element : elements) {
    if (element.has_text()) text.append(text.empty() ? "" : "\n").append(element.text());
  }
  return text;
}

// Returns a request that sends a user's text. As a body, a text like {"_lctype":-2} would be read as an attachment.
inline SendMessage text_message(std::string_view conversation, std::string_view text) {
  SendMessage request;
  request.set_conversation(conversation);
  return text.substr(0, 1) == "{" ? request.add_elements(Element().set_text(text)) : request.set_body(text);
}

class Client;

// See quorate_options.
struct Options {
  std::string servers, app, user, device, platform, tag, ca_file;
  Will will;
  const quorate_transport *transport = nullptr;
  uint32_t silence_millis = 0, attempt_millis = 0, max_pending = 0;
  bool background = false;
  std::function<void(Client &)> on_token;
  std::function<void(quorate_state, const quorate_error *)> on_state;
  std::function<void(const Events &)> on_events;
  std::function<void(const quorate_error &)> on_refused;
  std::function<void(quorate_log_level, const char *)> on_log;
};

// With wrong options, the client has an error() from the start, and each task runs its callback with that at once.
// The destructor drops outstanding callbacks without running them, since what they capture may be gone.
class Client {
 public:
  explicit Client(Options options) : state_(std::make_shared<State>(State{std::move(options), this, {}})) {
    quorate_options c_options = convert(*state_);
    quorate_error error{};
    client_ = quorate_client_new(&c_options, &error);
    if (!client_) state_->error = error;
  }
  ~Client() {
    state_->owner = nullptr;
    quorate_client_free(client_);
  }
  Client(const Client &) = delete;
  Client &operator=(const Client &) = delete;

  quorate_state poll() {
    std::shared_ptr<State> kept = state_;  // a callback may destroy this object
    return quorate_poll(client_);
  }
  // An empty token reports a failure.
  void provide_token(const std::string &token) { quorate_provide_token(client_, token.c_str()); }
  void reconnect() { quorate_reconnect(client_); }
  void close() { quorate_close(client_); }
  void cancel(quorate_task task) { quorate_cancel(client_, task); }
  void set_timeout(quorate_task task, uint32_t millis) { quorate_set_timeout(client_, task, millis); }
  void load_more_chats() { quorate_load_more_chats(client_); }
  Welcome welcome() const { return copy<Welcome>(quorate_welcome(client_)); }
  // Why the client has ended.
  const std::optional<quorate_error> &error() const { return state_->error; }
  quorate_client *c_client() const { return client_; }

  quorate_task ready(Callback<Welcome> done) {
    auto *task = new Task{state_.get(), adapt(std::move(done))};
    return started(task, quorate_ready(client_, on_last, task));
  }

  template <class Request>
  quorate_task call(const Request &request, Callback<typename ResponseOf<Request>::Type> done = {}) {
    Value::Pointer empty = request.c_message() ? nullptr : Value::own(quorate_message_new(Request::kType));
    const quorate_message *message = empty ? empty.get() : request.c_message();
    if (!done) return quorate_call(client_, message, nullptr, nullptr);
    auto *task = new Task{state_.get(), adapt(std::move(done))};
    return started(task, quorate_call(client_, message, on_last, task));
  }

  // Here and in open_room, the error goes to both callbacks.
  quorate_task subscribe(std::string_view conversation, int64_t after, Callback<LogEntry> on_entry,
                         Callback<SubscribedLog> on_start = {}) {
    auto *task = new Task{state_.get(), adapt(std::move(on_entry)), adapt(std::move(on_start))};
    return started(task, quorate_subscribe(client_, std::string(conversation).c_str(), after, on_next, task));
  }

  quorate_task open_room(std::string_view conversation, Callback<RoomState> on_state,
                         Callback<LogEntry> on_entry = {}) {
    auto *task = new Task{state_.get(), adapt(std::move(on_state)), adapt(std::move(on_entry))};
    return started(task, quorate_open_room(client_, std::string(conversation).c_str(), on_next, task));
  }

  quorate_task watch_messages(std::string_view cursor, Callback<NewMessages> on_batch) {
    auto *task = new Task{state_.get(), adapt(std::move(on_batch))};
    return started(task, quorate_watch_messages(client_, std::string(cursor).c_str(), on_next, task));
  }

  quorate_task watch_chats(const WatchChats &request, Callback<ChatsChanged> on_list) {
    auto *task = new Task{state_.get(), adapt(std::move(on_list))};
    return started(task, quorate_watch_chats(client_, request.c_message(), on_next, task));
  }

  quorate_task upload(const BeginUpload &request, Reader reader, Callback<Element> done) {
    auto *task = new Task{state_.get(), adapt(std::move(done)), {}, std::move(reader)};
    return started(task, quorate_upload(client_, request.c_message(), on_read, on_last, task));
  }

  quorate_task download(std::string_view conversation, std::string_view file_id, Writer writer,
                        Callback<FileLink> done) {
    auto *task = new Task{state_.get(), adapt(std::move(done)), {}, {}, std::move(writer)};
    return started(task, quorate_download(client_, std::string(conversation).c_str(), std::string(file_id).c_str(),
                                          on_write, on_last, task));
  }

 private:
  using Handler = std::function<void(const quorate_message *, const quorate_error *)>;

  struct State {
    Options options;
    Client *owner;  // null after the destructor
    std::optional<quorate_error> error;
  };

  // The context of a task in C. Its last callback deletes it.
  struct Task {
    const State *state;
    Handler first, second{};
    Reader reader{};
    Writer writer{};
  };

  template <class T>
  static T copy(const quorate_message *message) {
    return T(Value::own(quorate_message_copy(message)));
  }

  template <class T>
  static Handler adapt(Callback<T> callback) {
    if (!callback) return {};
    return [callback = std::move(callback)](const quorate_message *result, const quorate_error *error) {
      if (error) callback({T(), *error});
      if (quorate_message_type(result) == T::kType) callback({copy<T>(result), {}});
    };
  }

  static void deliver(const Task *task, const quorate_message *result, const quorate_error *error, bool last) noexcept {
    if (task->state->owner && task->first) task->first(result, error);
    if (task->state->owner && task->second) task->second(result, error);
    if (last) delete task;
  }
  static void on_last(void *task, const quorate_message *result, const quorate_error *error) {
    deliver(static_cast<Task *>(task), result, error, true);
  }
  static void on_next(void *task, const quorate_message *result, const quorate_error *error) {
    deliver(static_cast<Task *>(task), result, error, error != nullptr);
  }
  static bool on_read(void *task, uint64_t offset, void *buffer, size_t size) noexcept {
    const Reader &reader = static_cast<Task *>(task)->reader;
    return reader && reader(offset, static_cast<char *>(buffer), size);
  }
  static bool on_write(void *task, const void *data, size_t size) noexcept {
    const Writer &writer = static_cast<Task *>(task)->writer;
    return writer && writer({static_cast<const char *>(data), size});
  }

  quorate_task started(Task *task, quorate_task id) {
    if (id) return id;
    std::shared_ptr<State> kept = state_;
    quorate_error error = kept->error.value_or(quorate_error{QUORATE_CODE_INTERNAL, 0, 0, false, "", "out of memory"});
    on_last(task, nullptr, &error);
    return 0;
  }

  template <class Function, class... Arguments>
  static void notify(void *context, Function Options::*function, Arguments &&...arguments) noexcept {
    const auto *state = static_cast<State *>(context);
    if (state->owner && state->options.*function) (state->options.*function)(arguments...);
  }
  static void ask_for_token(void *context, quorate_client * /*client*/) {
    notify(context, &Options::on_token, *static_cast<State *>(context)->owner);
  }
  static void pass_events(void *context, const quorate_message *events) {
    notify(context, &Options::on_events, copy<Events>(events));
  }

  static quorate_options convert(State &state) {
    const Options &from = state.options;
    quorate_options to{};
    to.size = sizeof to;
    to.servers = from.servers.c_str();
    to.app = from.app.c_str();
    to.user = from.user.c_str();
    to.device = from.device.c_str();
    to.platform = from.platform.c_str();
    to.tag = from.tag.c_str();
    to.will = from.will.c_message();
    to.ca_file = from.ca_file.c_str();
    to.transport = from.transport;
    to.silence_millis = from.silence_millis;
    to.attempt_millis = from.attempt_millis;
    to.max_pending = from.max_pending;
    to.background = from.background;
    to.context = &state;
    if (from.on_token) to.on_token = ask_for_token;
    if (from.on_events) to.on_events = pass_events;
    to.on_refused = [](void *context, const quorate_error *error) { notify(context, &Options::on_refused, *error); };
    to.on_log = [](void *context, quorate_log_level level, const char *line) {
      notify(context, &Options::on_log, level, line);
    };
    to.on_state = [](void *context, quorate_state next, const quorate_error *error) {
      if (next == QUORATE_ENDED) static_cast<State *>(context)->error = *error;
      notify(context, &Options::on_state, next, error);
    };
    return to;
  }

  std::shared_ptr<State> state_;
  quorate_client *client_ = nullptr;
};

}  // namespace quorate
