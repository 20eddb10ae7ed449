// Carries requests over one session after another, by the rules of "Commands and retries" in
// docs/reference/protocol.md.
#include <stdlib.h>
#include <string.h>

#include "client.h"

enum {
  WINDOW = 255,             // the cluster remembers 256 numbers of a lane
  MAX_LANES = 8192,         // above this, idle lanes are forgotten
  UNHEALTHY_MILLIS = 3000,  // how long a node may refuse everything before the client looks for another
};

// A lane keeps calls in order. Numbered calls are written up to WINDOW ahead of the oldest, and others one at a time.
// After a refusal, it waits until nothing is in flight and the backoff is over. Then its first call goes alone, as a
// probe.
typedef struct qr_lane {
  int64_t last_number, calls, in_flight, paused_until;
  unsigned refusals;
  uint64_t pass;  // of qr_calls_write, which has found the next two
  quorate_task oldest;
  int64_t oldest_number;
} qr_lane;

typedef struct qr_call {
  qr_task task;
  const qr_rule *rule;
  quorate_message *envelope;       // a Request
  const quorate_message *request;  // inside the envelope
  qr_lane *lane, own_lane;
  int64_t number;  // with the client's instance, the idempotency key. 0: none
  int64_t wire_id, first_written_at;
  bool bound;  // it fails with its session
  bool once;   // a temporary refusal fails it
  bool probe;
  bool repeated;  // an earlier copy may have run
  bool unheard;   // a session that carried it was lost
} qr_call;

static void end_call(qr_task *task) {
  qr_call *call = (qr_call *)task;
  task->error.unheard = call->number && (call->unheard || task->in_flight);
  if (!call->lane) return;
  task->client->calls.pending--;
  if (call->lane->oldest == task->id && task->error.code == QUORATE_CODE_CLOSED) call->lane->paused_until = 0;
}

static void release_call(qr_task *task) {
  qr_call *call = (qr_call *)task;
  if (call->lane) call->lane->calls--;
  quorate_message_free(call->envelope);
}

static const qr_task_kind call_kind = {.size = sizeof(qr_call), .end = end_call, .release = release_call};

// Returns the first call from a task on.
static qr_call *call_from(qr_task *task) {
  while (task && task->kind != &call_kind) task = task->next;
  return (qr_call *)task;
}

void qr_calls_forget_idle_lanes(qr_calls *calls) {
  for (size_t i = calls->lanes.count; i-- > 0;) {
    qr_lane *lane = calls->lanes.entries[i].pointer;
    if (lane && lane->calls) continue;
    if (lane) calls->floor = QR_MAX(calls->floor, lane->last_number);
    free(lane);
    qr_map_remove(&calls->lanes, calls->lanes.entries[i].key);
  }
}

static qr_lane *find_lane(qr_calls *calls, const char *order, const char *name) {
  if (calls->lanes.count >= MAX_LANES + (size_t)calls->pending) qr_calls_forget_idle_lanes(calls);
  char *key = qr_concat(order, name);
  qr_entry *entry = key ? qr_map_add(&calls->lanes, key) : NULL;
  free(key);
  if (!entry) return NULL;
  if (entry->pointer) return entry->pointer;
  qr_lane *lane = entry->pointer = malloc(sizeof *lane);
  if (lane) *lane = (qr_lane){.last_number = calls->floor};
  return lane;
}

static bool join_lane(qr_call *call, const char *queue) {
  qr_calls *calls = &call->task.client->calls;
  const char *order = call->rule->order;
  bool by_conversation = strcmp(order, "conversation") == 0;
  const char *name = by_conversation ? quorate_get_string(call->request, call->rule->conversation) : queue;
  bool unordered = by_conversation ? call->once || !*name : strcmp(order, "free") == 0 && !queue;
  call->lane = unordered ? &call->own_lane : find_lane(calls, order, name);
  if (!call->lane) return false;
  if (!unordered && (by_conversation || strcmp(order, "user") == 0)) call->number = ++call->lane->last_number;
  call->lane->calls++;
  calls->pending++;
  return true;
}

static const qr_rule *find_rule(const quorate_message *request) {
  for (size_t i = 0; request && i < qr_rule_count; i++) {
    if (qr_rules[i].type == request->type) return &qr_rules[i];
  }
  return NULL;
}

// The client chooses a new conversation's id, so that a retry creates no second one.
static bool choose_id(quorate_message *request) {
  if (quorate_message_type(request) != quorate_CreateConversation) return true;
  if (quorate_count(request, quorate_CreateConversation_id) ||
      quorate_count(request, quorate_CreateConversation_unique))
    return true;
  char id[QR_ID_SIZE];
  if (!qr_new_id(id)) return false;
  quorate_put_string(request, quorate_CreateConversation_id, id);
  return true;
}

static void enqueue(qr_call *call, const quorate_message *request, const char *queue) {
  if (call->task.ended) return;
  call->first_written_at = QR_NEVER;
  call->envelope = quorate_message_new(quorate_Request);
  quorate_message *copy = quorate_put_message(call->envelope, call->rule->field, request);
  call->request = copy;
  quorate_error error = qr_no_memory();
  if (choose_id(copy) && qr_validate(copy, &error)) {
    if (qr_encoded_size(copy) > QR_MAX_REQUEST_BYTES) {
      error = qr_error(QUORATE_CODE_LIMIT, "the request has more than %d bytes", QR_MAX_REQUEST_BYTES);
    } else if (call->bound && !call->task.client->session) {
      error = qr_error(QUORATE_CODE_UNAVAILABLE, "there is no connection");
    } else if (join_lane(call, queue)) {
      return;
    }
  }
  qr_task_fail(&call->task, error);
}

static void set_foreground(quorate_client *client, bool foreground) {
  quorate_put_int(client->hello, quorate_Hello_background, !foreground);
  if (foreground) qr_connector_hurry(&client->connector);
  // A move to another node has sent the old state, and the call may not reach it.
  if (client->session) qr_session_fail(client->connector.attempt, qr_closed());
}

quorate_task quorate_call(quorate_client *client, const quorate_message *request, quorate_callback callback,
                          void *context) {
  qr_call *call = qr_task_new(client, &call_kind, callback, context);
  if (!call) return 0;
  call->rule = find_rule(request);
  call->bound = call->once = quorate_get_int(request, quorate_SendMessage_transient) != 0;
  if (!call->rule) {
    qr_task_fail(&call->task, qr_error(QUORATE_CODE_INVALID, "the message is not a request"));
  } else if (call->rule->internal || request->type == quorate_WatchChats || request->type == quorate_RefreshToken) {
    qr_task_fail(&call->task, qr_error(QUORATE_CODE_INVALID, "this request has a function of its own in quorate.h"));
  } else if (client->calls.pending >= client->options.max_pending) {
    qr_task_fail(&call->task,
                 qr_error(QUORATE_CODE_LIMIT, "%u calls are pending already", client->options.max_pending));
  } else {
    enqueue(call, request, NULL);
    if (request->type == quorate_SetForeground)
      set_foreground(client, quorate_get_int(request, quorate_SetForeground_foreground) != 0);
  }
  return call->task.id;
}

qr_task *qr_send(quorate_client *client, quorate_message *request, const char *queue, quorate_callback callback,
                 void *context) {
  const qr_rule *rule = find_rule(request);
  qr_call *call = rule && !client->ending ? qr_task_new(client, &call_kind, callback, context) : NULL;
  if (call) {
    call->rule = rule;
    call->bound = call->once = true;
    enqueue(call, request, queue);
  }
  quorate_message_free(request);
  return (qr_task *)call;
}

void qr_send_for(qr_task *task, quorate_message *request, const char *queue, quorate_callback callback) {
  qr_task_await(task, qr_send(task->client, request, queue, callback, task));
}

void qr_send_retrying(quorate_client *client, quorate_message *request, const char *queue, quorate_callback callback) {
  qr_task *task = qr_send(client, request, queue, callback, client);
  if (task) ((qr_call *)task)->once = false;
}

// The restored watches go before the waiting calls, which may change them.
void qr_calls_begin(quorate_client *client) {
  qr_task *waiting = client->tasks, **waiting_end = client->tasks_end;
  client->tasks = NULL;
  client->tasks_end = &client->tasks;
  qr_watches_restore(client);
  *client->tasks_end = waiting;
  if (waiting) client->tasks_end = waiting_end;
  client->calls.succeeded_at = client->now;
}

static void set_in_flight(qr_call *call, bool in_flight) {
  call->task.in_flight = in_flight;
  call->lane->in_flight += in_flight ? 1 : -1;
  call->task.client->calls.in_flight += in_flight ? 1 : -1;
}

static void write_call(quorate_client *client, qr_call *call) {
  call->repeated = call->first_written_at != QR_NEVER;
  if (!call->repeated) call->first_written_at = client->now;
  int64_t age = QR_MIN(client->now - call->first_written_at, UINT32_MAX);
  call->probe = call->lane->refusals > 0;
  call->wire_id = ++client->calls.last_id;
  set_in_flight(call, true);
  quorate_put_int(call->envelope, quorate_Request_id, call->wire_id);
  quorate_put_int(call->envelope, quorate_Request_n, call->number);
  quorate_put_int(call->envelope, quorate_Request_age_millis, call->repeated ? QR_MAX(age, 1) : 0);
  qr_session_write(client->session, quorate_ClientFrame_request, call->envelope);
  if (call->envelope->fault) qr_task_fail(&call->task, qr_no_memory());
}

void qr_calls_write(quorate_client *client) {
  qr_calls *calls = &client->calls;
  int64_t most = QR_MAX(quorate_get_int(client->session->welcome, quorate_Welcome_max_in_flight), 1);
  calls->pass++;
  for (qr_call *call = call_from(client->tasks); call && calls->in_flight < most; call = call_from(call->task.next)) {
    if (call->task.ended) continue;
    qr_lane *lane = call->lane;
    if (lane->pass != calls->pass) {
      lane->pass = calls->pass;
      lane->oldest = call->task.id;
      lane->oldest_number = call->number;
    }
    if (call->task.in_flight || client->now < lane->paused_until) continue;
    // A backlog in one lane leaves half of the session to the others.
    bool pipelined =
        call->number && !lane->refusals && lane->in_flight < most / 2 && call->number - lane->oldest_number < WINDOW;
    if (pipelined || (!lane->in_flight && lane->oldest == call->task.id)) write_call(client, call);
  }
}

static void refuse_temporarily(quorate_client *client, qr_call *call, const quorate_error *error) {
  if (error->retry_after_millis) {
    client->calls.succeeded_at = client->now;                // the node works, and another would say the same
    if (!call->repeated) call->first_written_at = QR_NEVER;  // no copy has run, so waiting does not make it too old
  }
  if (error->code == QUORATE_CODE_CLOSED || client->now - client->calls.succeeded_at > UNHEALTHY_MILLIS) {
    client->session->leave_at = client->now;
  }
  qr_log(client, QUORATE_LOG_DEBUG, "request refused code=%s op=%s", quorate_code_name(error->code), error->op);
  if (call->once) qr_task_finish(&call->task, NULL, error);
  if (call->task.ended) return;
  qr_lane *lane = call->lane;
  int64_t backoff = !lane->refusals || call->probe ? qr_backoff(++lane->refusals) : 0;
  int64_t until = client->now + QR_MAX(backoff, error->retry_after_millis);
  lane->paused_until = QR_MAX(lane->paused_until, until);
  if (client->options.on_refused) client->options.on_refused(client->options.context, error);
}

static void succeed(quorate_client *client, qr_call *call, quorate_message *result) {
  const char *conversation = quorate_get_string(call->request, call->rule->conversation);
  for (size_t i = 0; i < quorate_count(result, quorate_MessagePage_messages); i++) {
    quorate_message *message = qr_child(result, quorate_MessagePage_messages, i);
    if (!quorate_count(message, quorate_Message_conversation))
      quorate_put_string(message, quorate_Message_conversation, conversation);
  }
  if (result->type == quorate_LogBatch) qr_batch_receive(client, result);
  qr_deliveries_note_result(client, call->request, result);
  if (!qr_watches_note(&client->watches, call->request)) qr_task_fail(&call->task, qr_no_memory());
  qr_task_finish(&call->task, result, NULL);
}

void qr_calls_take(quorate_client *client, quorate_message *response) {
  int64_t id = quorate_get_int(response, quorate_Response_id);
  qr_call *call = call_from(client->tasks);
  while (call && !(call->task.in_flight && call->wire_id == id)) call = call_from(call->task.next);
  if (!call) return;
  set_in_flight(call, false);
  quorate_message *result = qr_child(response, call->rule->result, 0);
  if (result) {
    succeed(client, call, result);
  } else {
    const quorate_message *refusal = quorate_get_message(response, quorate_Response_error);
    quorate_error error =
        refusal ? qr_error_from(refusal) : qr_error(QUORATE_CODE_INTERNAL, "the response has an unexpected type");
    if (qr_is_temporary(&error)) {
      refuse_temporarily(client, call, &error);
      return;
    }
    qr_task_finish(&call->task, NULL, &error);
  }
  client->calls.succeeded_at = client->now;
  if (call->probe) call->lane->refusals = 0;
}

void qr_calls_confirm_sign_out(quorate_client *client) {
  const char *own = quorate_get_string(client->session->welcome, quorate_Welcome_device);
  for (qr_call *call = call_from(client->tasks); call; call = call_from(call->task.next)) {
    if (!call->task.in_flight || call->request->type != quorate_SignOut) continue;
    const char *device = quorate_get_string(call->request, quorate_SignOut_device);
    bool named = !*device || strcmp(device, own) == 0, others = quorate_get_int(call->request, quorate_SignOut_others);
    if (named != others) qr_task_finish(&call->task, &(quorate_message){.type = quorate_Done}, NULL);
  }
}

void qr_calls_lose(quorate_client *client) {
  for (qr_call *call = call_from(client->tasks); call; call = call_from(call->task.next)) {
    if (call->task.in_flight) {
      call->unheard = true;
      set_in_flight(call, false);
    }
    if (call->bound) qr_task_fail(&call->task, qr_error(QUORATE_CODE_UNAVAILABLE, "the connection was lost"));
  }
}
