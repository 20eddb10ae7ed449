import 'dart:io';

final _sinceStart = Stopwatch()..start();

/// On Windows, a stopwatch counts sleep.
int steadyMillis() => _sinceStart.elapsedMilliseconds;

/// On Windows, a lock belongs to its handle, and so excludes other isolates.
void Function()? tryLockFile(File file) {
  final handle = file.openSync(mode: FileMode.append);
  try {
    return (handle..lockSync()).closeSync;
  } on FileSystemException {
    handle.closeSync();
    return null;
  }
}
