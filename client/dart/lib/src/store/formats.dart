/// The store's records, in Protocol Buffers.
///
/// Apps keep them across upgrades, so fields are never renumbered. Decoding
/// throws a [FormatException] for a malformed record.
library;

import 'dart:typed_data';

import '../connection/identity.dart';
import '../wire/codec.dart';
import '../wire/message.dart';

/// What every record is wrapped in. The owner is null if the client did not know its user yet.
typedef Envelope = ({Owner? owner, Uint8List content});

/// The newest messages of a conversation, oldest first. They reflect its log up to the offset.
typedef TimelineRecord = ({String conversation, List<Message> messages, bool more, int offset});

/// A message that the cluster has not acknowledged.
///
/// The draft has its conversation and client id. A file's content is in records of its own.
typedef UnsentRecord = ({
  SendMessage draft,
  int millis,
  ErrorInfo? failure,
  List<FileRecord> files,
});

typedef FileRecord = ({String name, int size, String contentType, Media media});

Uint8List encodeEnvelope(Envelope envelope) {
  final writer = Writer();
  if (envelope.owner case (:final app, :final user)) {
    writer
      ..tag(bytesTag(1)).string(app)
      ..tag(bytesTag(2)).string(user);
  }
  return (writer..tag(bytesTag(3)).bytes(envelope.content)).toBytes();
}

Envelope decodeEnvelope(Uint8List bytes) {
  final fields = _Fields(bytes);
  return (
    owner: fields.all(1).isEmpty ? null : (app: fields.string(1), user: fields.string(2)),
    content: fields.one(3),
  );
}

Uint8List encodeTimeline(TimelineRecord record) {
  final writer = Writer()..tag(bytesTag(1)).string(record.conversation);
  for (final message in record.messages) {
    writer.tag(bytesTag(2)).bytes(message.toBytes());
  }
  writer
    ..tag(varintTag(3)).boolean(record.more)
    ..tag(varintTag(4)).int64(record.offset);
  return writer.toBytes();
}

TimelineRecord decodeTimeline(Uint8List bytes) {
  final fields = _Fields(bytes);
  return (
    conversation: fields.string(1),
    messages: fields.all(2).map(Message.fromBytes).toList(),
    more: fields.number(3) != 0,
    offset: fields.number(4),
  );
}

Uint8List encodeUnsent(UnsentRecord record) {
  final writer = Writer()
    ..tag(bytesTag(1)).bytes(record.draft.toBytes())
    ..tag(varintTag(2)).int64(record.millis);
  if (record.failure case final failure?) writer.tag(bytesTag(3)).bytes(failure.toBytes());
  for (final file in record.files) {
    final fields = Writer()
      ..tag(bytesTag(1)).string(file.name)
      ..tag(varintTag(2)).int64(file.size)
      ..tag(bytesTag(3)).string(file.contentType)
      ..tag(bytesTag(4)).bytes(file.media.toBytes());
    writer.tag(bytesTag(4)).bytes(fields.toBytes());
  }
  return writer.toBytes();
}

UnsentRecord decodeUnsent(Uint8List bytes) {
  final fields = _Fields(bytes);
  return (
    draft: SendMessage.fromBytes(fields.one(1)),
    millis: fields.number(2),
    failure: fields.all(3).map(ErrorInfo.fromBytes).lastOrNull,
    files: [
      for (final file in fields.all(4).map(_Fields.new))
        (
          name: file.string(1),
          size: file.number(2),
          contentType: file.string(3),
          media: Media.fromBytes(file.one(4)),
        ),
    ],
  );
}

/// A record's fields by number.
final class _Fields {
  _Fields(Uint8List bytes) {
    for (final reader = Reader(bytes); reader.hasMore;) {
      final tag = reader.tag();
      final field = tag >> 3;
      if (tag == varintTag(field)) {
        _numbers[field] = reader.int64();
      } else if (tag == bytesTag(field)) {
        (_bytes[field] ??= []).add(reader.view());
      } else {
        reader.skip();
      }
    }
  }

  final _numbers = <int, int>{};
  final _bytes = <int, List<Uint8List>>{};

  List<Uint8List> all(int field) => _bytes[field] ?? const [];

  Uint8List one(int field) => all(field).lastOrNull ?? _missing(field);

  String string(int field) => decodeText(one(field));

  int number(int field) => _numbers[field] ?? _missing(field);

  Never _missing(int field) =>
      throw FormatException('the record is damaged: it lacks field $field');
}
