import 'dart:async';
import 'dart:io';
import 'dart:typed_data';

import '../background.dart';
import '../cancellation.dart';
import '../connection/identity.dart';
import '../exception.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'formats.dart';
import 'store.dart';
import 'store_lock.dart';

/// How long changes of cached records are gathered, to spare the device's flash memory.
const _writeDelay = Duration(milliseconds: 500);

/// How long a client without a user waits for a token, before it takes the store's owner for its
/// user.
const _tokenWait = Duration(seconds: 1);

/// Estimates what a record takes beside its content: its key and its envelope.
const recordOverhead = 160;

/// The codes of a full disk or quota on Linux, Darwin and Windows.
const _noSpace = {28, 122, 69, 39, 112};

/// A client's access to its store: one call at a time, in order. Without a store it keeps nothing.
///
/// Every record names its owner, so that damage to one record never passes the
/// others to another user. Failures are [QuorateException]s.
final class Records {
  Records(this._store, this._identity, this._background, this._end)
    : _lock = _store == null ? null : StoreLock(_store);

  final Store? _store;
  final Identity _identity;
  final Background _background;
  final void Function(QuorateException) _end;
  final StoreLock? _lock;
  final _mutex = Mutex();
  final _lockMutex = Mutex();
  final _cacheMutex = Mutex();

  /// Keeps a deletion from overtaking a write that is making room.
  final _outboxMutex = Mutex();
  final _tracked = <Future<void>>{};
  final _saves = <Future<void> Function()>{};
  bool? _wasLocked;
  Timer? _timer;

  /// What the first successful look at the store has found.
  ({Owner? owner, bool isMarked})? _found;

  bool get hasStore => _store != null;

  /// Evicts a part of the cache, or returns false if it is empty.
  Future<bool> Function() makeRoom = () async => false;

  /// Ends the client if another one is using the store.
  Future<void> lock() => _lockMutex.run(() async {
    if (_wasLocked ??= await _lock?.acquire() ?? true) return;
    _end(storeInUse);
    throw storeInUse;
  });

  /// Makes [close] wait for work, so that the next client finds the store at rest.
  Future<T> track<T>(Future<T> work) {
    final over = work.then<void>((_) {}, onError: (Object _) {});
    _tracked.add(over);
    return work.whenComplete(() => _tracked.remove(over));
  }

  /// Finishes the writes of a client that has ended, and releases the store.
  Future<void> close() async {
    await flush();
    while (_tracked.isNotEmpty) {
      await Future.wait(_tracked.toList());
    }
    await _outboxMutex.idle;
    await _cacheMutex.idle;
    if (_lock != null) {
      await _background.attempt('unlock the store', () => _mutex.run(_lock.release));
    }
  }

  /// Ends the client if the store is another user's.
  ///
  /// A store without an owner gets one as soon as the user is known.
  Future<void> claim() => _access('read the store', (_) async {});

  /// Returns the keys with a prefix, in order.
  Future<List<String>> keys(String prefix) async => [
    ...?(await _access(
      'list the store',
      (store) => store.keys(),
    ))?.where((key) => key.startsWith(prefix)),
  ]..sort();

  Future<T?> get<T extends Object>(String key, T Function(Uint8List) decode) =>
      _access('read $key from the store', (store) async {
        final bytes = await store.get(key);
        if (bytes == null) return null;
        final (:owner, :content) = decodeEnvelope(bytes);
        if (owner != null) _identity.checkStore(owner);
        return decode(content);
      });

  /// Writes a record of the outbox. A failure that may mean a full store evicts from the cache.
  Future<void> put(String key, Uint8List content) => _outboxMutex.run(() async {
    for (;;) {
      try {
        return await putCached(key, content);
      } on QuorateException catch (error) {
        if (error.cause case FileSystemException(
          :final osError?,
        ) when !_noSpace.contains(osError.errorCode)) {
          rethrow;
        }
        if (!await makeRoom().onError<QuorateException>((_, _) => false)) rethrow;
      }
    }
  });

  /// Deletes a record of the outbox.
  Future<void> delete(String key) => _outboxMutex.run(() => deleteCached(key));

  Future<void> putCached(String key, Uint8List content) =>
      _write('write $key to the store', (store) => _put(store, key, content));

  Future<void> deleteCached(String key) =>
      _write('delete $key from the store', (store) => store.delete(key));

  /// Deletes a record that is of no use. A failure is reported.
  Future<void> discard(String key) =>
      _background.attempt('clean the store', () => deleteCached(key));

  /// Returns a cached record. A damaged one is reported, and deleted.
  Future<T?> cached<T extends Object>(String key, T Function(Uint8List) decode) async {
    try {
      return await get(key, decode);
    } on QuorateException catch (error) {
      if (error.cause is! FormatException) rethrow;
      _background.errors.emit(error);
      await discard(key);
      return null;
    }
  }

  /// Runs work on the cache, whose changes take several calls, after the earlier work.
  Future<T> exclusive<T>(Future<T> Function() work) => _cacheMutex.run(work);

  /// Runs a save of the cache once, as [exclusive] work: soon, and at the latest in [close].
  void later(Future<void> Function() save) {
    if (_store == null || _background.lifetime.isCancelled) return;
    _saves.add(save);
    _timer ??= Timer(_writeDelay, flush);
  }

  /// Runs the waiting saves. Failures are reported.
  Future<void> flush() => exclusive(() async {
    _timer?.cancel();
    _timer = null;
    final saves = _saves.toList();
    _saves.clear();
    for (final save in saves) {
      await _background.attempt('write to the store', save);
    }
  });

  Future<void> _write(String doing, Future<void> Function(Store) use) =>
      _access<void>(doing, (store) => _lock!.isHeld ? use(store) : throw closedByCaller);

  Future<void> _put(Store store, String key, Uint8List content) =>
      store.put(key, encodeEnvelope((owner: _identity.owner, content: content)));

  Future<T?> _access<T>(String doing, Future<T?> Function(Store) use) async {
    final store = _store;
    if (store == null) return null;
    try {
      return await _mutex.run(() async {
        await _admit(store);
        return use(store);
      });
    } on Object catch (error) {
      throw wrapError(error, Code.internal, doing);
    }
  }

  Future<void> _admit(Store store) async {
    await lock();
    if (_found == null && _identity.owner == null) {
      await _background.lifetime
          .within(Cancellation.after(_tokenWait), (wait) => wait.race(_identity.settled))
          .onError<Exception>((_, _) {});
    }
    final (:owner, :isMarked) = _found ??= await _findOwner(store);
    if (owner != null) _identity.checkStore(owner);
    if (isMarked || _identity.owner == null || !_lock!.isHeld) return;
    // A full store can still be read.
    await _background.attempt('write to the store', () async {
      await _put(store, ownerKey, Uint8List(0));
      _found = (owner: _identity.owner, isMarked: true);
    });
  }

  /// Reads the owner's record, or failing that the first other one that names an owner.
  Future<({Owner? owner, bool isMarked})> _findOwner(Store store) async {
    for (final key in {ownerKey, ...await store.keys()}) {
      try {
        final bytes = await store.get(key);
        final owner = bytes == null ? null : decodeEnvelope(bytes).owner;
        if (owner != null) return (owner: owner, isMarked: key == ownerKey);
      } on FormatException catch (error) {
        // The readers of the other records report those.
        if (key != ownerKey) continue;
        _background.errors.emit(wrapError(error, Code.internal, 'read $key from the store'));
      }
    }
    return (owner: null, isMarked: false);
  }
}
