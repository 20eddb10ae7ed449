import 'dart:io';
import 'dart:typed_data';

import '../ids.dart';
import '../system/system.dart';
import 'store.dart';

const _formatVersion = 1;

/// The version, and the record's CRC-32.
const _headerBytes = 5;
const _suffix = '.record';
const _temporarySuffix = '.record.tmp';
final _validKey = RegExp(r'^[a-z0-9-]{1,100}$');

/// A store with one file for each record. It does not encrypt them.
///
/// A record is written to a temporary file, synced and renamed, so a crash leaves
/// the old record or the new one. A checksum reveals damage. Other files are left alone.
final class FileStore extends Store implements LockableStore {
  /// Creates a store. Its first client or write creates the [directory].
  FileStore(this.directory);

  /// Where the files are.
  final Directory directory;
  Future<void>? _swept;
  void Function()? _unlock;

  @override
  Future<bool> tryLock() async {
    try {
      await directory.create(recursive: true);
      return _unlock == null && (_unlock = tryLockFile(_file('lock'))) != null;
    } on FileSystemException {
      return true; // a disk that is full or has no locks can still be read
    }
  }

  @override
  Future<void> unlock() async {
    _unlock?.call();
    _unlock = null;
  }

  @override
  Future<List<String>> keys() async => [
    for (final name in await _namesEndingIn(_suffix))
      name.substring(0, name.length - _suffix.length),
  ].where(_validKey.hasMatch).toList();

  @override
  Future<Uint8List?> get(String key) async {
    final file = _fileOf(key);
    final Uint8List bytes;
    try {
      bytes = await file.readAsBytes();
    } on PathNotFoundException {
      return null;
    }
    if (bytes.length >= _headerBytes && bytes[0] == _formatVersion) {
      final record = Uint8List.sublistView(bytes, _headerBytes);
      if (ByteData.sublistView(bytes).getUint32(1) == _crc32(record)) return record;
    }
    throw FormatException('${file.path} is damaged, or was written by a newer version');
  }

  @override
  Future<void> put(String key, Uint8List record) async {
    final target = _fileOf(key);
    final bytes = Uint8List(_headerBytes + record.length)..setAll(_headerBytes, record);
    ByteData.sublistView(bytes)
      ..setUint8(0, _formatVersion)
      ..setUint32(1, _crc32(record));
    await directory.create(recursive: true);
    await (_swept ??= _sweep().onError<FileSystemException>((_, _) {})); // it only frees space
    final temporary = _file(randomHex(8) + _temporarySuffix);
    try {
      await temporary.writeAsBytes(bytes, flush: true);
      await temporary.rename(target.path);
    } on FileSystemException {
      await _delete(temporary);
      rethrow;
    }
    // dart:io cannot sync a directory. On a journaling file system, this commits the rename.
    await target.writeAsBytes(const [], mode: FileMode.append, flush: true);
  }

  @override
  Future<void> delete(String key) async => _delete(_fileOf(key));

  @override
  Future<void> clear() async {
    await _sweep();
    await super.clear();
  }

  /// Deletes the temporary files that crashes have left.
  Future<void> _sweep() async {
    for (final name in await _namesEndingIn(_temporarySuffix)) {
      await _delete(_file(name));
    }
  }

  Future<List<String>> _namesEndingIn(String suffix) async {
    try {
      return [
        await for (final entry in directory.list())
          if (entry is File && entry.path.endsWith(suffix)) entry.uri.pathSegments.last,
      ];
    } on PathNotFoundException {
      return const [];
    }
  }

  File _file(String name) => File('${directory.path}${Platform.pathSeparator}$name');

  File _fileOf(String key) => _validKey.hasMatch(key)
      ? _file(key + _suffix)
      : throw ArgumentError.value(key, 'key', 'must match ${_validKey.pattern}');
}

Future<void> _delete(File file) async {
  try {
    await file.delete();
  } on PathNotFoundException {
    // It is gone already.
  }
}

final _crcTable = Uint32List.fromList([
  for (var byte = 0; byte < 256; byte++)
    Iterable<int>.generate(8).fold(byte, (crc, _) => crc >> 1 ^ (crc.isOdd ? 0xedb88320 : 0)),
]);

int _crc32(Uint8List bytes) {
  final table = _crcTable;
  var crc = 0xffffffff;
  for (var i = 0; i < bytes.length; i++) {
    crc = table[(crc ^ bytes[i]) & 0xff] ^ crc >> 8;
  }
  return crc ^ 0xffffffff;
}
