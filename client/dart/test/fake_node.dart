import 'dart:async';
import 'dart:convert';

import 'package:quorate/quorate.dart';
import 'package:quorate/src/cancellation.dart';
import 'package:quorate/src/client.dart';
import 'package:quorate/src/connection/transport.dart';
import 'package:quorate/src/token.dart';
import 'package:quorate/src/waiting.dart';
import 'package:quorate/src/wire/codec.dart';
import 'package:quorate/src/wire/message.dart';

import 'runner.dart';

String tokenOf(String user) => signToken(app: 'app', user: user, key: 'key');

Message message(int seq, {String text = ''}) =>
    Message(id: 'm$seq', seq: seq, offset: seq, body: utf8.encode(text));

LogEntry entry(int seq) => LogEntry(offset: seq, message: message(seq));

LogBatch batch(int after, int upto) => LogBatch(
  log: const LogRef(conversation: 'c'),
  after: after,
  upto: upto,
  entries: [for (var seq = after + 1; seq <= upto; seq++) entry(seq)],
);

/// A transport whose other end is the test.
///
/// It admits each client, and the test answers the requests.
final class FakeNode implements Transport {
  final hellos = <Hello>[];
  final servers = <Uri>[];

  /// The requests that the test has not taken.
  final requests = <Request>[];

  /// Answers a request by itself, unless it returns null.
  Response? Function(Request) respond = (_) => null;
  ErrorInfo? Function(Hello) refuse = (_) => null;
  Welcome welcome = const Welcome(chats: true, maxInFlight: 64, sessionToken: 'session');
  bool answersPings = true;
  final _arrived = Condition();
  late StreamController<Object?> _socket;
  String _user = '';

  Client client({
    String? user,
    Store? store,
    int cacheBytes = 1 << 20,
    void Function(ClientLog)? onLog,
    FutureOr<String> Function()? token,
    List<String> servers = const ['https://one'],
    Duration silence = const Duration(seconds: 10),
  }) {
    final options = ClientOptions(
      servers: servers,
      app: 'app',
      token: token ?? () => tokenOf(user ?? 'tom'),
      user: user,
      store: store,
      cacheBytes: cacheBytes,
      onLog: onLog,
      logLevel: ClientLogLevel.debug,
      silence: silence,
    );
    final client = clientWithTransport(options, this);
    afterTest(client.close);
    return client;
  }

  /// Waits for the next request.
  Future<Request> next() async {
    while (requests.isEmpty) {
      await _arrived.wait(null);
    }
    return requests.removeAt(0);
  }

  void reply(Request request, Response response) => _reply(_socket, request, response);

  void fail(Request request, Code code, {int retryAfterMillis = 0}) => reply(
    request,
    Response(
      error: ErrorInfo(code: code.index, retryAfterMillis: retryAfterMillis),
    ),
  );

  void push(Events events) => send(ServerFrame(events: events));

  void send(ServerFrame frame) => _send(_socket, frame);

  void sendRaw(Object message) => _socket.add(message);

  void disconnect() => unawaited(_socket.close());

  @override
  Future<Connection> connect(Uri server, Cancellation until) async {
    servers.add(server);
    final socket = _socket = StreamController<Object?>();
    until.onCancel((_) => unawaited(socket.close()));
    return (
      messages: socket.stream,
      send: (List<int> bytes) => _take(socket, server, ClientFrame.fromBytes(Reader(bytes).view())),
      closeCode: () => 1006,
    );
  }

  void _take(StreamController<Object?> socket, Uri server, ClientFrame frame) {
    if (frame.hello case final hello?) {
      hellos.add(hello);
      _user = subjectOf(hello.token) ?? _user;
      final refusal = refuse(hello);
      final admitted = refusal == null ? welcome.copyWith(user: _user, node: server.host) : null;
      _send(socket, ServerFrame(welcome: admitted, closing: refusal));
    }
    if (frame.ping != null && answersPings) _send(socket, const ServerFrame(pong: Pong()));
    if (frame.request case final request?) {
      final isRoutine = request.closeSession != null || request.unsubscribe != null;
      final response = isRoutine ? const Response(done: Done()) : respond(request);
      if (response != null) return _reply(socket, request, response);
      requests.add(request);
      _arrived.notify();
    }
  }

  void _reply(StreamController<Object?> socket, Request request, Response response) => _send(
    socket,
    ServerFrame(
      response: Response(id: request.id, unknownFields: response.toBytes()),
    ),
  );

  void _send(StreamController<Object?> socket, ServerFrame frame) {
    if (!socket.isClosed) socket.add((Writer()..bytes(frame.toBytes())).toBytes());
  }
}

/// Accepts a subscription, if the request is one.
Response? subscribed(Request request) => switch (request.subscribe?.positions) {
  final positions? => Response(
    subscribed: Subscribed(
      logs: [
        for (final one in positions) SubscribedLog(log: one.log, after: one.after, last: one.after),
      ],
    ),
  ),
  null => null,
};

/// Answers a read of a history of [count] messages, if the request is one.
Response? history(Request request, int count) {
  final query = request.history;
  if (query == null) return null;
  final all = [for (var seq = 1; seq <= count; seq++) seq];
  final rest = query.oldestFirst
      ? all.where((seq) => seq >= query.fromSeq).toList()
      : all.reversed.where((seq) => query.fromSeq == 0 || seq <= query.fromSeq).toList();
  final next = rest.elementAtOrNull(query.limit);
  return Response(
    messages: MessagePage(
      messages: rest.take(query.limit).map(message).toList(),
      more: next != null,
      nextSeq: next ?? 0,
      lastOffset: count,
    ),
  );
}
