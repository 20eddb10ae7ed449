import '../cancellation.dart';
import '../connection/core.dart';
import '../connection/subscription.dart';
import '../exception.dart';
import '../store/formats.dart';
import '../wire/message.dart';
import 'apply_entry.dart';

/// Further behind, the history is cheaper than the log.
const _maxEntries = 1000;
const _pageEntries = 256;

/// Applies the log since a stored timeline's offset. Returns null if the history must be read.
Future<TimelineRecord?> catchUp(
  Core core,
  String id,
  TimelineRecord record,
  Cancellation cancel,
) async {
  var TimelineRecord(:messages, :more, :offset) = record;
  for (;;) {
    final request = ReadLog(
      log: LogRef(conversation: id),
      after: offset,
      limit: _pageEntries,
    );
    final LogBatch batch;
    try {
      batch = await core.call(request, cancel: cancel);
    } on QuorateException catch (error) {
      if (error.isAccessLost || error.code == Code.startOver) return null;
      rethrow;
    }
    // By now, a node has told its time.
    if (record.droppedMillis > core.serverMillis) return null;
    if (batch.ended || batch.last - record.offset > _maxEntries) return null;
    for (final entry in batch.entries) {
      if (changesAccess(entry, core.user) || rewrites(entry, messages, more: more)) return null;
      more = more && !removesOlder(entry, messages);
      messages = applyEntry(messages, entry, core.user);
    }
    if (batch.upto >= batch.last) {
      messages = [for (final message in messages) message.within(id)];
      return TimelineRecord(messages, more: more, offset: batch.upto, isPartial: record.isPartial);
    }
    if (batch.upto <= offset) return null;
    offset = batch.upto;
  }
}
