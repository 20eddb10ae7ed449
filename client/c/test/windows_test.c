// Uses the DLL against a cluster. e2e/clients/c_test.go runs it in a new Wine prefix, and checks its output.
// Usage: windows_test SERVERS APP TOKEN [CA_IN_BASE64]. It adds that CA to the machine's certificate store.
#include <quorate/quorate.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <winsock2.h>
// It must follow winsock2.h.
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

// Polls the client, unless it is NULL, until the bytes have arrived.
static void receive(quorate_client *client, SOCKET peer, void *buffer, int size) {
  for (int at = 0; at < size; at++) {
    while (client && !WSAPoll(&(WSAPOLLFD){.fd = peer, .events = POLLRDNORM}, 1, 5)) quorate_poll(client);
    require(recv(peer, (char *)buffer + at, 1, 0) == 1, "the connection has ended without a close frame");
  }
}

// Returns the first byte of the next frame, whose payload must be short.
static int receive_frame(quorate_client *client, SOCKET peer, uint8_t payload[125]) {
  uint8_t header[6];
  receive(client, peer, header, sizeof header);
  int size = header[1] ^ 0x80;
  require(size <= 125, "want a short, masked frame");
  receive(client, peer, payload, size);
  for (int i = 0; i < size; i++) payload[i] ^= header[2 + i % 4];
  return header[0];
}

static void upgrade(quorate_client *client, SOCKET peer) {
  char text[1024] = "", input[64], accept_key[32];
  for (size_t size = 0; !strstr(text, "\r\n\r\n") && size + 1 < sizeof text; size++)
    receive(client, peer, text + size, 1);
  const char *key = strstr(text, "Sec-WebSocket-Key: ");
  require(key, "the request has no key");
  snprintf(input, sizeof input, "%.24s258EAFA5-E914-47DA-95CA-C5AB0DC85B11", strchr(key, ' ') + 1);
  BYTE digest[20];
  require(CryptHashCertificate(0, CALG_SHA1, 0, (BYTE *)input, (DWORD)strlen(input), digest, &(DWORD){sizeof digest}) &&
              CryptBinaryToStringA(digest, sizeof digest, CRYPT_STRING_BASE64 | CRYPT_STRING_NOCRLF, accept_key,
                                   &(DWORD){sizeof accept_key}),
          "cannot hash the key");
  int size = snprintf(text, sizeof text,
                      "HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                      "Sec-WebSocket-Protocol: quorate.v1\r\nSec-WebSocket-Accept: %s\r\n\r\n",
                      accept_key);
  send(peer, text, size, 0);
}

static int64_t stopped_clock(void *context) {
  (void)context;
  return 0;
}

// Plays a node on loopback. It closes with 1001 if node_closes is set, and otherwise the client is freed.
static void check_close_frame(bool node_closes) {
  require(!WSAStartup(MAKEWORD(2, 2), &(WSADATA){0}), "Winsock does not start");
  SOCKET listener = socket(AF_INET, SOCK_STREAM, 0);
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
  require(!bind(listener, (struct sockaddr *)&address, sizeof address) && !listen(listener, 1) &&
              !getsockname(listener, (struct sockaddr *)&address, &(int){sizeof address}),
          "cannot listen");
  char url[64];
  snprintf(url, sizeof url, "http://127.0.0.1:%d", ntohs(address.sin_port));
  quorate_options options = {.size = sizeof options,
                             .servers = url,
                             .app = "app",
                             .context = &(test){.token = "token"},
                             .on_token = on_token,
                             .now_millis = stopped_clock};
  quorate_client *client = quorate_client_new(&options, NULL);
  quorate_poll(client);
  SOCKET peer = accept(listener, NULL, NULL);
  upgrade(client, peer);
  uint8_t payload[125] = {0};
  require(receive_frame(client, peer, payload) == 0x82, "want a hello");
  if (node_closes) send(peer, "\x88\2\x03\xe9", 4, 0);
  if (!node_closes) quorate_client_free(client);
  require(receive_frame(NULL, peer, payload) == 0x88, "want a close frame");
  require((payload[0] << 8 | payload[1]) == (node_closes ? 1001 : 1000), "wrong close status");
  if (node_closes) quorate_client_free(client);
  closesocket(peer);
  closesocket(listener);
  WSACleanup();
}

int main(int argc, char **argv) {
  require(argc >= 4, "want three or four arguments");
  check_close_frame(false);
  check_close_frame(true);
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
