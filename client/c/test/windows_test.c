// Uses the DLL against a cluster. e2e/clients/c_test.go runs it in a new Wine prefix, and checks its output.
// Usage: windows_test SERVERS APP TOKEN [CA_IN_BASE64]. It adds that CA to the machine's certificate store.
#include <quorate/quorate.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <windows.h>

enum { MESSAGES = 200, FILE_BYTES = 1500000, MAX_FAILURES = 5 };

typedef struct test {
  quorate_client *client;
  const char *token;
  quorate_message *result;
  int failures;
  long received, downloaded;
} test;

static void require(bool condition, const char *failure) {
  if (condition) return;
  fprintf(stderr, "%s\n", failure);
  exit(1);
}

static void on_token(void *context, quorate_client *client) { quorate_provide_token(client, ((test *)context)->token); }

static void on_state(void *context, quorate_state state, const quorate_error *error) {
  test *self = context;
  if (state != QUORATE_DISCONNECTED || ++self->failures < MAX_FAILURES) return;
  printf("%s: %s", quorate_code_name(error->code), error->text);
  exit(0);
}

static void on_result(void *context, const quorate_message *result, const quorate_error *error) {
  require(!error, error ? error->text : "");
  ((test *)context)->result = quorate_message_copy(result);
}

static void on_entry(void *context, const quorate_message *entry, const quorate_error *error) {
  test *self = context;
  const quorate_message *message = quorate_get_message(entry, quorate_LogEntry_message);
  require(!error || error->code == QUORATE_CODE_CLOSED, "the subscription has failed");
  if (!message || self->received == MESSAGES) return;
  require(strtol(quorate_get_string(message, quorate_Message_body), NULL, 10) == self->received++, "wrong order");
}

static bool read_file(void *context, uint64_t offset, void *buffer, size_t size) {
  (void)context;
  for (size_t i = 0; i < size; i++) ((uint8_t *)buffer)[i] = (uint8_t)((offset + i) % 251);
  return true;
}

static bool check_file(void *context, const void *data, size_t size) {
  for (size_t i = 0; i < size; i++) {
    if (((const uint8_t *)data)[i] != ((test *)context)->downloaded++ % 251) return false;
  }
  return true;
}

static void tick(test *self) {
  require(quorate_poll(self->client) != QUORATE_ENDED, "the client has ended");
  Sleep(5);
}

// Frees the request, and waits for on_result.
static void finish(test *self, quorate_message *request) {
  quorate_message_free(request);
  quorate_message_free(self->result);
  for (self->result = NULL; !self->result;) tick(self);
}

static void trust(const char *base64) {
  BYTE der[4096];
  DWORD size = sizeof der;
  HCERTSTORE store = CertOpenStore(CERT_STORE_PROV_SYSTEM_A, 0, 0, CERT_SYSTEM_STORE_LOCAL_MACHINE, "Root");
  require(store && CryptStringToBinaryA(base64, 0, CRYPT_STRING_BASE64, der, &size, NULL, NULL) &&
              CertAddEncodedCertificateToStore(store, X509_ASN_ENCODING, der, size, CERT_STORE_ADD_ALWAYS, NULL) &&
              CertCloseStore(store, 0),
          "cannot add the CA");
}

static void exchange_messages(test *self) {
  quorate_message *request = quorate_message_new(quorate_CreateConversation);
  quorate_put_string(request, quorate_CreateConversation_id, "guild");
  quorate_call(self->client, request, on_result, self);
  finish(self, request);
  quorate_subscribe(self->client, "guild", 0, on_entry, self);
  request = quorate_message_new(quorate_SendMessage);
  quorate_put_string(request, quorate_SendMessage_conversation, "guild");
  for (int i = 0; i < MESSAGES; i++) {
    char text[512];
    snprintf(text, sizeof text, "%500d", i);
    quorate_put_string(request, quorate_SendMessage_body, text);
    quorate_call(self->client, request, NULL, NULL);
    if (i != MESSAGES / 2) continue;
    while (self->received <= i) tick(self);
    quorate_reconnect(self->client);
  }
  quorate_message_free(request);
  while (self->received < MESSAGES) tick(self);
}

static void exchange_file(test *self) {
  quorate_message *request = quorate_message_new(quorate_BeginUpload);
  quorate_put_string(request, quorate_BeginUpload_conversation, "guild");
  quorate_put_string(request, quorate_BeginUpload_name, "replay.bin");
  quorate_put_int(request, quorate_BeginUpload_size, FILE_BYTES);
  quorate_upload(self->client, request, read_file, on_result, self);
  finish(self, request);
  request = quorate_message_new(quorate_SendMessage);
  quorate_put_string(request, quorate_SendMessage_conversation, "guild");
  const quorate_message *element = quorate_put_message(request, quorate_SendMessage_elements, self->result);
  quorate_call(self->client, request, on_result, self);
  finish(self, NULL);
  const char *id = quorate_get_string(quorate_get_message(element, quorate_Element_file), quorate_Media_file_id);
  quorate_download(self->client, "guild", id, check_file, on_result, self);
  finish(self, request);
}

int main(int argc, char **argv) {
  require(argc >= 4, "want three or four arguments");
  if (argv[4]) trust(argv[4]);
  test self = {.token = argv[3]};
  quorate_options options = {.size = sizeof options,
                             .servers = argv[1],
                             .app = argv[2],
                             .context = &self,
                             .on_token = on_token,
                             .on_state = on_state};
  self.client = quorate_client_new(&options, NULL);
  exchange_messages(&self);
  exchange_file(&self);
  quorate_close(self.client);
  while (quorate_poll(self.client) != QUORATE_ENDED) Sleep(5);
  quorate_client_free(self.client);
  quorate_message_free(self.result);
  printf("%ld messages, %ld bytes", self.received, self.downloaded);
  return 0;
}
