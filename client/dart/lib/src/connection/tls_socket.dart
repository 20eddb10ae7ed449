import 'dart:async';
import 'dart:convert';
import 'dart:io';
import 'dart:typed_data';

import '../cancellation.dart';
import '../waiting.dart';

/// A TLS connection that a cancellation ends at any stage.
///
/// [SecureSocket] cannot abort its handshake. A server that accepts and then
/// stays silent would hold a socket, and with it the isolate, for ever.
final class TlsSocket extends Stream<Uint8List> implements Socket {
  TlsSocket._(this._raw, this._open) {
    _raw
      ..writeEventsEnabled = false
      ..listen(_onEvent, onError: _onError, onDone: destroy);
    _input
      ..onPause = (() => _setReading(false))
      ..onResume = (() => _setReading(true));
    _open.onCancel((_) {
      _raw.close().ignore();
      _input.close().ignore();
    });
  }

  static Future<Socket> connect(
    String host,
    int port,
    SecurityContext? context,
    Cancellation until,
  ) async {
    final open = until.child();
    try {
      final task = await RawSocket.startConnect(host, port);
      // The socket may open after the cancellation.
      task.socket.then((tcp) => open.onCancel((_) => tcp.close().ignore())).ignore();
      open.onCancel((_) => task.cancel());
      final tcp = await open.race(task.socket);
      final secure = await open.race(RawSecureSocket.secure(tcp, host: host, context: context));
      return TlsSocket._(secure, open);
    } on Object {
      open.cancel();
      rethrow;
    }
  }

  final RawSocket _raw;
  final Cancellation _open;
  final _input = StreamController<Uint8List>();
  final _writable = Condition();
  late final _output = IOSink(_Output(_write, destroy))..done.ignore();

  void _onEvent(RawSocketEvent event) {
    if (_open.isCancelled) return;
    if (event == RawSocketEvent.write) _writable.notify();
    if (event == RawSocketEvent.readClosed) destroy();
    if (event != RawSocketEvent.read) return;
    try {
      if (_raw.read() case final bytes?) _input.add(bytes);
    } on IOException catch (error) {
      _onError(error);
    }
  }

  void _onError(Object error) {
    if (!_open.isCancelled) _input.addError(error);
    destroy();
  }

  void _setReading(bool reading) {
    if (!_open.isCancelled) _raw.readEventsEnabled = reading;
  }

  /// After the end it drops the bytes, because the reader learns of the end.
  Future<void> _write(List<int> bytes) async {
    try {
      for (var at = 0; !_open.isCancelled && (at += _raw.write(bytes, at)) < bytes.length;) {
        _raw.writeEventsEnabled = true;
        await _writable.wait(_open);
      }
    } on Exception catch (error) {
      _onError(error);
    }
  }

  @override
  void destroy() => _open.cancel();

  @override
  StreamSubscription<Uint8List> listen(
    void Function(Uint8List)? onData, {
    Function? onError,
    void Function()? onDone,
    bool? cancelOnError,
  }) =>
      _input.stream.listen(onData, onError: onError, onDone: onDone, cancelOnError: cancelOnError);

  @override
  Encoding get encoding => _output.encoding;
  @override
  set encoding(Encoding value) => _output.encoding = value;
  @override
  Future<void> get done => _output.done;
  @override
  void add(List<int> data) => _output.add(data);
  @override
  void addError(Object error, [StackTrace? stackTrace]) => _output.addError(error, stackTrace);
  @override
  Future<void> addStream(Stream<List<int>> stream) => _output.addStream(stream);
  @override
  Future<void> flush() => _output.flush();
  @override
  Future<void> close() => _output.close();
  @override
  void write(Object? object) => _output.write(object);
  @override
  void writeAll(Iterable<Object?> objects, [String separator = '']) =>
      _output.writeAll(objects, separator);
  @override
  void writeCharCode(int charCode) => _output.writeCharCode(charCode);
  @override
  void writeln([Object? object = '']) => _output.writeln(object);
  @override
  InternetAddress get address => _raw.address;
  @override
  int get port => _raw.port;
  @override
  InternetAddress get remoteAddress => _raw.remoteAddress;
  @override
  int get remotePort => _raw.remotePort;
  @override
  bool setOption(SocketOption option, bool enabled) => _raw.setOption(option, enabled);
  @override
  Uint8List getRawOption(RawSocketOption option) => _raw.getRawOption(option);
  @override
  void setRawOption(RawSocketOption option) => _raw.setRawOption(option);
}

final class _Output implements StreamConsumer<List<int>> {
  _Output(this._write, this._close);

  final Future<void> Function(List<int>) _write;
  final void Function() _close;

  @override
  Future<void> addStream(Stream<List<int>> stream) async {
    await for (final bytes in stream) {
      await _write(bytes);
    }
  }

  @override
  Future<void> close() async => _close();
}
