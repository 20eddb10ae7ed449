import 'dart:io';
import 'dart:typed_data';

import 'package:quorate/quorate.dart';

/// Counts a store's bytes, and injects the scenarios' faults.
final class MeteredStore extends Store implements LockableStore {
  MeteredStore(this._inner);

  final LockableStore _inner;
  int read = 0;
  int written = 0;
  bool isFull = false;

  /// The process exits in place of that put or delete. 0: never.
  int writesUntilExit = 0;

  @override
  Future<List<String>> keys() => _inner.keys();

  @override
  Future<Uint8List?> get(String key) async {
    final record = await _inner.get(key);
    read += record?.length ?? 0;
    return record;
  }

  @override
  Future<void> put(String key, Uint8List record) async {
    if (--writesUntilExit == 0) exit(0);
    if (isFull) throw const FileSystemException('no space left on device');
    written += record.length;
    await _inner.put(key, record);
  }

  @override
  Future<void> delete(String key) => --writesUntilExit == 0 ? exit(0) : _inner.delete(key);

  @override
  Future<bool> tryLock() => _inner.tryLock();

  @override
  Future<void> unlock() => _inner.unlock();
}
