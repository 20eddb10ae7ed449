import 'dart:io';
import 'dart:math';
import 'dart:typed_data';

import 'exception.dart';
import 'wire/message.dart';

/// How many bytes of a transfer's total are done.
typedef Progress = ({int bytes, int total});

/// A file to upload.
final class FileSource {
  /// Describes any content. For an `XFile`, pass its `openRead`.
  const FileSource({
    required this.name,
    required this.size,
    required this.openRead,
    this.contentType = '',
    this.media = const Media(),
  });

  /// Describes a file on disk. Throws a [FileSystemException] if there is none.
  FileSource.file(File file, {String? name, this.contentType = '', this.media = const Media()})
    : name = name ?? file.uri.pathSegments.last,
      size = file.lengthSync(),
      openRead = file.openRead;

  /// Describes content in memory.
  FileSource.bytes(
    List<int> bytes, {
    required this.name,
    this.contentType = '',
    this.media = const Media(),
  }) : size = bytes.length,
       openRead = ((start, end) => Stream.value(bytes.sublist(start, end)));

  /// The file's name, without a directory.
  final String name;

  /// The size in bytes.
  final int size;

  /// Reads the bytes from `start` up to, but without, `end`.
  final Stream<List<int>> Function(int start, int end) openRead;

  /// A media type such as `image/png`. If it is empty, the node guesses it from the name.
  final String contentType;

  /// The width, height and duration, for content that the node cannot measure.
  final Media media;

  /// Reads the whole content, as for a preview.
  Future<Uint8List> readAsBytes() => readPart(this, 0, size);
}

/// Reads [most] bytes of a file, or up to its end.
///
/// A failure is [Code.invalid], so it is not retried.
Future<Uint8List> readPart(FileSource file, int start, int most) async {
  final length = min(most, file.size - start);
  final part = BytesBuilder();
  try {
    await for (final bytes in file.openRead(start, start + length)) {
      part.add(bytes);
      if (part.length > length) break;
    }
  } on Object catch (error) {
    throw wrapError(error, Code.invalid, 'read ${file.name}');
  }
  if (part.length == length) return part.takeBytes();
  throw QuorateException(
    Code.invalid,
    '${file.name} does not have the declared size of ${file.size} bytes',
  );
}
