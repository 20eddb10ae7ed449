import 'dart:io';

import '../cancellation.dart';
import 'http.dart';

/// Opens connections to nodes.
abstract interface class Transport {
  /// The cancellation ends the attempt or the connection at once.
  Future<Connection> connect(Uri server, Cancellation until);
}

/// A WebSocket, as far as the client uses it.
typedef Connection = ({
  Stream<Object?> messages,
  void Function(List<int>) send,
  int? Function() closeCode,
});

final class WebSocketTransport implements Transport {
  WebSocketTransport(this._context) {
    if (const bool.fromEnvironment('dart.library.js_interop')) {
      throw UnsupportedError(
        'The Dart client of Quorate needs dart:io. On the web, use the TypeScript client.',
      );
    }
  }

  final SecurityContext? _context;

  @override
  Future<Connection> connect(Uri server, Cancellation until) async {
    final socket = await WebSocket.connect(
      '$server'.replaceFirst('http', 'ws'),
      protocols: const ['quorate.v1'],
      compression: CompressionOptions.compressionOff,
      customClient: httpClientFor(server, _context, until),
    );
    socket.done.ignore(); // the reader learns of a failure
    return (messages: socket, send: socket.add, closeCode: () => socket.closeCode);
  }
}
