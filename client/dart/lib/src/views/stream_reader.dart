import 'dart:async';
import 'dart:convert';
import 'dart:typed_data';

import '../cancellation.dart';
import '../connection/core.dart';
import '../exception.dart';
import '../wire/message.dart';

/// How often silent streams are read. No gap reveals that the newest piece was lost.
const _checkInterval = Duration(seconds: 2);

/// How many pieces wait for their message, or for a gap before them to be read.
const _maxWaiting = 256;

/// Keeps the text of a timeline's streaming messages current.
final class StreamReader {
  /// The function is called when [extend] has work.
  StreamReader(this._core, this._conversation, this._scope, this._onChange) {
    _core.pieces.listen(_scope, (piece) {
      if (piece.conversation != _conversation) return;
      if (_bodies.containsKey(piece.id)) _heard.add(piece.id);
      _add(piece.id, piece.at, utf8.encode(piece.text));
    });
    _scope.onCancel((_) => _checker?.cancel());
  }

  final Core _core;
  final String _conversation;
  final Cancellation _scope;
  final void Function() _onChange;
  final _waiting = <({String id, int at, List<int> bytes})>[];
  final _heard = <String>{};
  final _reading = <String>{};

  /// The longest known text of each streaming message.
  Map<String, List<int>> _bodies = const {};
  Timer? _checker;

  /// Returns the messages with the text that has arrived for them.
  List<Message> extend(List<Message> messages) {
    _bodies = {
      for (final message in messages)
        if (message.streaming) message.id: _grow(message),
    };
    if (_bodies.isEmpty) return messages;
    if (!_scope.isCancelled) _checker ??= Timer.periodic(_checkInterval, _checkSilent);
    return [
      for (final message in messages)
        message.streaming ? message.copyWith(body: _bodies[message.id]) : message,
    ];
  }

  void _add(String id, int at, List<int> bytes) {
    if (_waiting.length == _maxWaiting) _waiting.removeAt(0);
    _waiting.add((id: id, at: at, bytes: bytes));
    if (_bodies.containsKey(id)) _onChange();
  }

  List<int> _grow(Message message) {
    final id = message.id;
    var body = _join(message.body, 0, _bodies[id] ?? const []);
    final pieces = _waiting.where((piece) => piece.id == id).toList()
      ..sort((a, b) => a.at.compareTo(b.at));
    for (final piece in pieces) {
      if (piece.at <= body.length) {
        body = _join(body, piece.at, piece.bytes);
      } else {
        _read(id);
      }
    }
    _waiting.removeWhere((piece) => piece.id == id && piece.at <= body.length);
    return body;
  }

  /// Reads a message's text. If it has ended or is gone, the log will say so.
  void _read(String id) {
    if (!_reading.add(id)) return;
    _core.background.spawn('read a streaming message', scope: _scope, () async {
      try {
        final request = GetMessages(conversation: _conversation, ids: [id]);
        final message = (await _core.call(request, cancel: _scope)).messages.firstOrNull;
        if (message != null && message.streaming) _add(id, 0, message.body);
      } on QuorateException catch (error) {
        if (!error.isAccessLost) rethrow;
      } finally {
        _reading.remove(id);
      }
    });
  }

  void _checkSilent(Timer timer) {
    _bodies.keys.where((id) => !_heard.contains(id)).forEach(_read);
    _heard.clear();
    if (_bodies.isNotEmpty) return;
    timer.cancel();
    _checker = null;
  }
}

/// Returns a body with bytes that begin within it or at its end.
List<int> _join(List<int> body, int at, List<int> bytes) {
  if (at + bytes.length <= body.length) return body;
  return Uint8List(at + bytes.length)
    ..setAll(0, body)
    ..setAll(at, bytes);
}
