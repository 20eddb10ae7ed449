import 'dart:io';

import '../cancellation.dart';
import '../exception.dart';
import '../wire/message.dart';
import 'tls_socket.dart';

/// Returns an HTTP client for a server.
///
/// The cancellation destroys all its sockets, including upgraded ones.
HttpClient httpClientFor(Uri server, SecurityContext? context, Cancellation until) {
  final http = HttpClient(context: context)
    ..connectionFactory = (url, proxyHost, proxyPort) async {
      if (server.isScheme('https') && !url.isScheme('https')) {
        throw const HttpException('the server redirects to a URL without TLS');
      }
      // For a WebSocket's URL without a port, dart:io passes the port 0.
      final port = url.port == 0 ? Uri(scheme: url.scheme).port : url.port;
      final socket = url.isScheme('https') && proxyHost == null
          ? TlsSocket.connect(url.host, port, context, until)
          : _connect(proxyHost ?? url.host, proxyPort ?? port, until);
      return ConnectionTask.fromSocket(socket..ignore(), () {});
    };
  until.onCancel((_) => http.close(force: true));
  return http;
}

Future<Socket> _connect(String host, int port, Cancellation until) async {
  final task = await Socket.startConnect(host, port);
  until.onCancel((_) => task.cancel());
  final socket = await task.socket;
  until.onCancel((_) => socket.destroy());
  return socket;
}

/// Explains a failure of dart:io, without the URL, which may hold credentials.
QuorateException networkError(Object error, String doing) {
  final why = switch (error) {
    QuorateException(:final message) || HttpException(:final message) => message,
    SocketException(:final message, :final osError) => [
      message,
      ?osError?.message,
    ].where((part) => part.isNotEmpty).toSet().join(': '),
    HandshakeException() when '$error'.contains('CERTIFICATE') =>
      'the certificate must be current, name this host, and come from a CA that this device trusts ($error)',
    HandshakeException() when '$error'.contains('WRONG_VERSION') =>
      'TLS has failed: if the node has plain_clients, use http://',
    WebSocketException(httpStatusCode: final int status) =>
      'no WebSocket opens, with HTTP status $status: check the scheme, the path and any proxy',
    _ => '$error',
  };
  return QuorateException(Code.unavailable, '$doing: $why', cause: error);
}
