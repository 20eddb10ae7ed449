import 'dart:typed_data';

/// The record that names the store's user.
const ownerKey = 'owner';

/// Keeps one user's data between runs.
///
/// Extend it to use the app's database, or to encrypt the records. A client makes
/// one call at a time. Keys have up to 100 lowercase ASCII letters, digits and hyphens.
abstract class Store {
  /// Creates a store.
  const Store();

  /// Returns all keys, in any order.
  Future<List<String>> keys();

  /// Returns a record, or null if there is none.
  ///
  /// Throws a [FormatException] if it is damaged. Any other failure counts as temporary.
  Future<Uint8List?> get(String key);

  /// Replaces a record atomically, and completes when it is durable.
  Future<void> put(String key, Uint8List record);

  /// Deletes a record, if there is one.
  Future<void> delete(String key);

  /// Deletes everything, as after a sign-out. Close the client first.
  Future<void> clear() async {
    for (final key in await keys()) {
      if (key != ownerKey) await delete(key);
    }
    await delete(ownerKey); // last, so that what a crash leaves still has its owner
  }
}

/// A store that keeps out the clients of other isolates and processes.
///
/// A store that wraps a `FileStore` should implement it, and pass both calls on.
abstract interface class LockableStore implements Store {
  /// Takes the lock, or returns false if it is taken. It must not outlive its process.
  Future<bool> tryLock();

  /// Releases the lock.
  Future<void> unlock();
}

/// A store that lasts as long as the program, as for tests.
final class MemoryStore extends Store {
  final _records = <String, Uint8List>{};

  @override
  Future<List<String>> keys() async => _records.keys.toList();

  @override
  Future<Uint8List?> get(String key) async => _records[key]?.sublist(0);

  @override
  Future<void> put(String key, Uint8List record) async => _records[key] = record.sublist(0);

  @override
  Future<void> delete(String key) async => _records.remove(key);
}
