import '../exception.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'store.dart';

/// How long a client waits for the previous one, which may still be closing.
const _waitMillis = 3000;
const _retryInterval = Duration(milliseconds: 50);

const storeInUse = QuorateException(
  Code.conflict,
  'another client is using the store: close that one first, or give this one no store',
  op: 'store.lock',
);

final _holders = Expando<StoreLock>();

/// Keeps other clients off a store: off the object, and with a [LockableStore] off its data.
final class StoreLock {
  StoreLock(this._store);

  final Store _store;

  bool get isHeld => _holders[_store] == this;

  Future<bool> acquire() async {
    for (final began = steadyMillis(); !await _tryAcquire();) {
      if (steadyMillis() - began >= _waitMillis) return false;
      await Future<void>.delayed(_retryInterval);
    }
    return true;
  }

  Future<void> release() async {
    if (!isHeld) return;
    try {
      if (_store case final LockableStore store) await store.unlock();
    } finally {
      _holders[_store] = null;
    }
  }

  Future<bool> _tryAcquire() async {
    final store = _store;
    if (_holders[store] != null) return false;
    _holders[store] = this;
    var isLocked = false;
    try {
      return isLocked = store is! LockableStore || await store.tryLock();
    } finally {
      if (!isLocked) _holders[store] = null;
    }
  }
}
