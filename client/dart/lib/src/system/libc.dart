import 'dart:convert';
import 'dart:ffi';
import 'dart:io';

import 'fallback.dart' as fallback;

typedef _Address = Pointer<Void>;

const _lockExclusive = 2;
const _lockNonBlocking = 4;
const _lockRelease = 8;

/// Darwin's CLOCK_MONOTONIC, or Linux's CLOCK_BOOTTIME.
final _clockId = Platform.isIOS || Platform.isMacOS ? 6 : 7;

final _libc = DynamicLibrary.process();
final _malloc = _libc.lookupFunction<_Address Function(Size), _Address Function(int)>('malloc');
final _free = _libc.lookupFunction<Void Function(_Address), void Function(_Address)>('free');
final _clockGettime = _libc
    .lookupFunction<Int Function(Int, Pointer<Long>), int Function(int, Pointer<Long>)>(
      'clock_gettime',
    );
final _fopen = _libc
    .lookupFunction<_Address Function(_Address, _Address), _Address Function(_Address, _Address)>(
      'fopen',
    );
final _fileno = _libc.lookupFunction<Int Function(_Address), int Function(_Address)>('fileno');
final _flock = _libc.lookupFunction<Int Function(Int, Int), int Function(int, int)>('flock');
final _fclose = _libc.lookupFunction<Int Function(_Address), int Function(_Address)>('fclose');
final _closer = NativeFinalizer(_libc.lookup('fclose'));
final _timespec = _malloc(2 * sizeOf<Long>()).cast<Long>();

/// Reads the clock for durations. It cannot be set, and unlike a [Stopwatch] it counts sleep.
int steadyMillis() => Platform.isWindows || _clockGettime(_clockId, _timespec) != 0
    ? fallback.steadyMillis()
    : _timespec[0] * 1000 + _timespec[1] ~/ 1000000;

/// Locks a file, and returns the function that unlocks it, or null if it is locked already.
///
/// The locks of dart:io belong to the process, and so would admit the isolate of a push handler.
/// Throws a [FileSystemException] if the file cannot be opened, or its file system has no locks.
void Function()? tryLockFile(File file) {
  if (Platform.isWindows) return fallback.tryLockFile(file);
  final (path, mode) = (_cString(file.path), _cString('ae'));
  final stream = _fopen(path, mode);
  [path, mode].forEach(_free);
  if (stream == nullptr) throw FileSystemException('open the lock', file.path);
  if (_flock(_fileno(stream), _lockExclusive | _lockNonBlocking) == 0) return _Lock(stream).release;
  final hasLocks = _flock(_fileno(stream), _lockRelease) == 0; // Dart cannot read errno reliably
  _fclose(stream);
  return hasLocks ? null : throw FileSystemException('the file system has no locks', file.path);
}

/// Android destroys a Flutter engine and keeps its process, so a lock ends with its isolate.
final class _Lock implements Finalizable {
  _Lock(this._stream) {
    _closer.attach(this, _stream, detach: this);
  }

  final _Address _stream;

  void release() {
    _closer.detach(this);
    _fclose(_stream);
  }
}

_Address _cString(String text) {
  final bytes = [...utf8.encode(text), 0];
  return _malloc(bytes.length)..cast<Uint8>().asTypedList(bytes.length).setAll(0, bytes);
}
