import 'dart:math';

import '../cancellation.dart';
import '../exception.dart';
import '../file_source.dart';
import '../wire/message.dart';
import 'formats.dart';
import 'records.dart';

const _prefix = 'file-';

/// Part of the stored format.
const _chunkBytes = 1 << 19;

/// Keeps copies of the files of unsent messages, in chunks.
///
/// The originals may not last: pickers return temporary files, and iOS moves an
/// app's directory at each update. Chunks are written before their message's
/// record and deleted after it, and [sweep] deletes those that a crash has left.
final class StoredFiles {
  StoredFiles(this._records);

  final Records _records;

  Future<void> copy(String id, List<FileSource> files, Cancellation cancel) async {
    for (final (index, file) in files.indexed) {
      for (var at = 0; at < file.size; at += _chunkBytes) {
        cancel.throwIfCancelled();
        await _records.put(
          _keyOf(id, index, at),
          await cancel.race(readPart(file, at, _chunkBytes)),
        );
      }
    }
  }

  List<FileSource> open(String id, List<FileRecord> files) => [
    for (final (index, file) in files.indexed)
      FileSource(
        name: file.name,
        size: file.size,
        contentType: file.contentType,
        media: file.media,
        openRead: (start, end) => _read(id, index, start, end),
      ),
  ];

  Future<void> delete(String id) async {
    for (final key in await _records.keys('$_prefix$id-')) {
      await _records.delete(key);
    }
  }

  /// Deletes the files of all messages but those with the [ids].
  Future<void> sweep(Set<String> ids) async {
    for (final key in await _records.keys(_prefix)) {
      if (!ids.contains(key.split('-')[1])) await _records.delete(key);
    }
  }

  Stream<List<int>> _read(String id, int index, int start, int end) async* {
    for (var at = start - start % _chunkBytes; at < end; at += _chunkBytes) {
      final chunk = await _records.get(_keyOf(id, index, at), (bytes) => bytes);
      if (chunk == null) {
        throw const QuorateException(Code.notFound, 'the store has lost the file: attach it again');
      }
      yield chunk.sublist(min(max(start - at, 0), chunk.length), min(end - at, chunk.length));
    }
  }

  String _keyOf(String id, int index, int offset) => '$_prefix$id-$index-$offset';
}
