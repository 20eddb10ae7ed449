import 'dart:async';
import 'dart:typed_data';

import '../background.dart';
import '../cancellation.dart';
import '../connection/identity.dart';
import '../exception.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'formats.dart';
import 'store.dart';

/// How long changes of cached records are gathered, to spare the device's flash memory.
const _writeDelay = Duration(milliseconds: 500);

/// How long a client without a user waits for a token, before it takes the store's owner for its
/// user.
const _tokenWait = Duration(seconds: 1);

/// A client's access to its store: one call at a time, in order. Without a store it keeps nothing.
///
/// Every record names its owner, so that damage to one record never passes the
/// others to another user. Failures are [QuorateException]s.
final class Records {
  Records(this._store, this._identity, this._background) {
    _background.lifetime.onCancel((_) => flush());
  }

  final Store? _store;
  final Identity _identity;
  final Background _background;
  final _mutex = Mutex();

  /// The encoders of cached records that wait to be written. Null deletes one.
  final _dirty = <String, Uint8List Function()?>{};
  Timer? _timer;

  /// What the first successful look at the store has found.
  ({Owner? owner, bool isMarked})? _found;

  bool get hasStore => _store != null;

  /// Completes when the calls so far are over.
  Future<void> get idle => _mutex.idle;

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

  Future<void> put(String key, Uint8List content) =>
      _access('write $key to the store', (store) => _put(store, key, content));

  Future<void> delete(String key) =>
      _access('delete $key from the store', (store) => store.delete(key));

  /// Returns a cached record. One that cannot be read is reported, and counts as absent.
  Future<T?> cached<T extends Object>(String key, T Function(Uint8List) decode) =>
      _background.attempt<T?>('read the store', () async {
        if (_dirty[key] case final encode?) return decode(encode());
        if (_dirty.containsKey(key)) return null;
        try {
          return await get(key, decode);
        } on QuorateException catch (error) {
          if (error.cause is FormatException && !_dirty.containsKey(key)) cache(key, null);
          rethrow;
        }
      });

  /// Writes or deletes a record that the cluster can replace: soon, and at the latest when the
  /// client ends.
  void cache(String key, Uint8List Function()? encode) {
    if (_store == null || _background.lifetime.isCancelled) return;
    _dirty[key] = encode;
    _timer ??= Timer(_writeDelay, flush);
  }

  /// Starts to write the cached records.
  void flush() {
    _timer?.cancel();
    _timer = null;
    _dirty
      ..forEach(
        (key, encode) => _background.spawn(
          'write to the store',
          () => encode == null ? delete(key) : put(key, encode()),
        ),
      )
      ..clear();
  }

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
    if (_found == null && _identity.owner == null) {
      await _background.lifetime
          .within(Cancellation.after(_tokenWait), (wait) => wait.race(_identity.settled))
          .onError<Exception>((_, _) {});
    }
    final (:owner, :isMarked) = _found ??= await _findOwner(store);
    if (owner != null) _identity.checkStore(owner);
    if (isMarked || _identity.owner == null) return;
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
