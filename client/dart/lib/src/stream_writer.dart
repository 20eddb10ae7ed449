import 'dart:convert';
import 'dart:math';

import 'cancellation.dart';
import 'conversation.dart';
import 'wire/message.dart';

/// A code unit has at most three bytes of UTF-8, so this many fit into a frame.
const _maxAppendUnits = 2700;

StreamWriter newStreamWriter(Conversation conversation, String id, int length) =>
    StreamWriter._(conversation, id, length);

/// Writes a message whose text grows, up to 64 KiB. [Conversation.stream] returns one.
final class StreamWriter {
  StreamWriter._(this._conversation, this.id, this._length);

  final Conversation _conversation;

  /// The message's id.
  final String id;
  int _length;

  /// The first half of a surrogate pair, whose second half comes with the next text.
  String _half = '';
  Future<void> _last = Future.value();

  /// How many bytes of UTF-8 are acknowledged.
  int get length => _length;

  /// Adds text. An empty one keeps the stream from timing out.
  ///
  /// Calls run in order, so it is enough to await [end]. After one has failed,
  /// all later ones do, so that the text has no gap: see
  /// [Conversation.resumeStream]. The code is [Code.gone] once the stream has ended.
  Future<void> append(String text, {Cancellation? cancel}) =>
      _last = _last.then((_) => _write(text, false, cancel))..ignore();

  /// Like [append], for the last text.
  Future<void> end({String text = '', Cancellation? cancel}) =>
      _last = _last.then((_) => _write(text, true, cancel));

  Future<void> _write(String text, bool isLast, Cancellation? cancel) async {
    var rest = _half + text;
    _half = !isLast && _endsInPair(rest, rest.length) ? rest[rest.length - 1] : '';
    rest = rest.substring(0, rest.length - _half.length);
    do {
      var cut = min(rest.length, _maxAppendUnits);
      if (cut < rest.length && _endsInPair(rest, cut)) cut--;
      final part = rest.substring(0, cut);
      rest = rest.substring(cut);
      await _conversation.call(
        AppendMessage(id: id, at: _length, text: part, end: isLast && rest.isEmpty),
        cancel: cancel,
      );
      _length += utf8.encode(part).length;
    } while (rest.isNotEmpty);
  }
}

bool _endsInPair(String text, int end) => end > 0 && text.codeUnitAt(end - 1) & 0xfc00 == 0xd800;
