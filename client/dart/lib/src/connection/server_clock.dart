import '../background.dart';
import '../store/formats.dart';
import '../store/records.dart';
import '../waiting.dart';

const _key = 'clock';

/// A smaller change of the skew is not worth a write.
const _toleranceMillis = 60000;

/// Estimates the cluster's time. Setting the device's clock does not move it.
///
/// Until a node has told its time, it counts from the device's time at the start, corrected by the
/// skew of the last run. That is a guess, so what is done because of it must be repairable.
final class ServerClock {
  ServerClock(this._records, this._background) {
    // It is the cache's first task, so no stored message is judged without the skew.
    _background.spawn('read the store', () => _records.exclusive(_restore));
  }

  final Records _records;
  final Background _background;
  int _origin = nowMillis() - steadyMillis();
  int _storedSkew = 0;
  bool _isConfirmed = false;

  int get millis => _origin + steadyMillis();

  /// Takes a node's time, which has arrived [at] a time of [steadyMillis].
  void set(int serverMillis, {required int at}) {
    _origin = serverMillis - at;
    _isConfirmed = true;
    save();
  }

  void save() => _records.later(_write);

  Future<void> _restore() async {
    _storedSkew = await _records.cached(_key, decodeSkew) ?? 0;
    if (!_isConfirmed) _origin += _storedSkew;
  }

  Future<void> _write() async {
    final skew = millis - nowMillis();
    if (!_isConfirmed || (skew - _storedSkew).abs() <= _toleranceMillis) return;
    await _records.putCached(_key, encodeSkew(skew));
    _storedSkew = skew;
  }
}
