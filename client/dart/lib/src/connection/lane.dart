import 'dart:async';
import 'dart:collection';
import 'dart:math';

import '../exception.dart';
import '../waiting.dart';
import '../wire/message.dart';

/// The cluster remembers 256 numbers of a lane.
///
/// One less keeps a command from pushing out one that may be repeated.
const _window = 255;

/// How many lanes are kept before the idle ones are forgotten.
const _maxLanes = 8192;

extension OperationOrder on Operation<WireMessage> {
  /// A transient message must not be sent twice.
  bool get isOnce => switch (this) {
    SendMessage(:final transient) => transient,
    _ => false,
  };

  /// The log that counts it: a conversation's, or '' for the user's.
  ///
  /// It is null without a number, as for the creation of a unique conversation.
  String? get countingLog => switch (rules.order) {
    Order.user => '',
    Order.conversation when !isOnce && target.isNotEmpty => target,
    _ => null,
  };

  /// Operations with the same key keep their order.
  Object? get laneKey => switch (rules.order) {
    Order.user || Order.conversation || Order.free => countingLog,
    final queue => queue,
  };
}

/// One request from its start to its response, over as many sessions as that takes.
final class PendingCall extends LinkedListEntry<PendingCall> {
  PendingCall(
    this.operation,
    this.payload,
    this.lane, {
    required this.bound,
    required this.serial,
    this.notAfterMillis,
    this.giveUp,
    this.prepare,
  }) : number = operation.countingLog == null ? 0 : ++lane.lastNumber;

  final Operation<WireMessage> operation;

  /// The operation as a field of [Request]. Every copy that is written is the same.
  List<int> payload;
  final Lane lane;
  final bool bound;
  final bool serial;
  final int? notAfterMillis;
  final bool Function(QuorateException)? giveUp;
  Future<Operation<WireMessage>> Function()? prepare;
  bool isPreparing = false;

  /// With the client's instance id, this is the idempotency key. 0: it has none.
  final int number;
  final response = Completer<Response>();
  bool inFlight = false;

  /// It was written alone, while its lane held the others back.
  bool isProbe = false;

  /// A session that carried it was lost.
  bool unheard = false;

  /// An earlier copy may have run.
  bool isRepeated = false;
  int? firstWrittenMillis;
}

/// Keeps calls in order.
///
/// Numbered calls are written up to [_window] ahead of the oldest, and others
/// one at a time. After a refusal, the lane waits until nothing is in flight
/// and the backoff is over. Then its first call goes alone until one succeeds.
final class Lane {
  Lane([this.lastNumber = 0]);

  final calls = LinkedList<PendingCall>();
  int lastNumber;
  int refusals = 0;
  Timer? _pause;
  int _pauseEndsMillis = 0;

  /// Returns the call that may be written now.
  PendingCall? next() {
    if (calls.isEmpty || calls.first.isPreparing || _pause != null) return null;
    final oldest = calls.first;
    if (refusals > 0 || oldest.number == 0) {
      return calls.any((call) => call.inFlight) ? null : oldest;
    }
    final call = calls.where((call) => !call.inFlight).firstOrNull;
    if (call == null || call.serial && call != oldest) return null;
    return call.number - oldest.number < _window ? call : null;
  }

  /// Holds the lane for at least that long.
  void pauseFor(Duration time, void Function() resume) {
    final ends = steadyMillis() + time.inMilliseconds;
    if (_pause != null && ends <= _pauseEndsMillis) return;
    endPause();
    _pauseEndsMillis = ends;
    _pause = Timer(time, () {
      _pause = null;
      resume();
    });
  }

  void endPause() {
    _pause?.cancel();
    _pause = null;
  }
}

/// The lanes of a client. A number is never used twice for one key.
final class Lanes {
  final _lanes = <Object, Lane>{};

  /// No forgotten lane has used a higher number.
  int _floor = 0;

  /// Returns the lane with the key, or without a key a lane for one call.
  Lane operator [](Object? key) {
    if (key == null) return Lane();
    if (!_lanes.containsKey(key) && _lanes.length >= _maxLanes) {
      _floor = _lanes.values.map((lane) => lane.lastNumber).fold(_floor, max);
      _lanes.removeWhere((_, lane) => lane.calls.isEmpty);
    }
    return _lanes[key] ??= Lane(_floor);
  }
}
