import 'dart:async';
import 'dart:math';

import '../cancellation.dart';
import '../client.dart';
import '../exception.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'live.dart';

/// How many calls a view keeps after they have stopped ringing.
const _maxFinished = 100;

/// How long after its deadline the cluster may take to end a call.
///
/// Until then, an answer may be on its way.
const _graceMillis = 1000;

/// Timers stand still while a phone sleeps, so deadlines are checked this often.
const _checkMillis = 1000;

/// Whether a user has yet to answer a call or, as the caller, still waits for an answer.
bool ringsFor(Call call, String user) => call.invitees.any(
  (invitee) => invitee.state == CallState.ringing && (invitee.user == user || call.caller == user),
);

Call _timedOut(Call call) => call.copyWith(
  invitees: [
    for (final invitee in call.invitees)
      invitee.state == CallState.ringing ? invitee.copyWith(state: CallState.timedOut) : invitee,
  ],
);

/// What [Calls] shows.
final class CallsState {
  /// Creates a state.
  const CallsState({this.ringing = const [], this.byId = const {}});

  /// The calls that ring for the user, oldest first.
  final List<Call> ringing;

  /// Those calls, and the last 100 that have stopped ringing.
  final Map<String, Call> byId;
}

/// No ring outlives the view, because nothing would end it.
CallsState _stopped(CallsState state, QuorateException? _) => CallsState(
  byId: Map.unmodifiable({
    ...state.byId,
    for (final call in state.ringing) call.id: _timedOut(call),
  }),
);

/// The user's incoming and outgoing calls, including those that rang before it was opened.
///
/// A call that still rings a second after its deadline times out, also without a
/// connection and whatever the device's clock says.
final class Calls extends Live<CallsState> {
  /// Opens the view.
  Calls(Client client) : super(client, const CallsState(), stopped: _stopped) {
    scope.onCancel((_) => _timer?.cancel());
    spawn('follow calls', _run);
  }

  /// In the order of their last change.
  final _calls = <String, Call>{};

  /// When each ring is over, by [steadyMillis].
  final _ends = <String, int>{};
  Timer? _timer;
  int _failures = 0;

  Future<void> _run() async {
    for (;;) {
      await core.background.attempt('follow calls', _follow, scope: scope);
      await pause(backoff(++_failures), scope);
    }
  }

  /// Subscribes before it lists, so that no call falls between the two.
  Future<void> _follow() async {
    final log = await core.subscriptions.open('', null, scope);
    try {
      await _refreshRinging();
      for (final call in (await core.call(const ListCalls(), cancel: scope)).calls) {
        _set(call.id, call);
      }
      for (_failures = 0; ;) {
        final entry = await log.next(cancel: scope);
        if (entry.callChanged case final change?) {
          await _refresh(change.conversation, change.callId);
        }
        if (entry.left != null) await _refreshRinging();
      }
    } on QuorateException catch (error) {
      if (error.code != Code.startOver) rethrow;
    } finally {
      log.close();
    }
  }

  Future<void> _refreshRinging() async {
    for (final call in state.ringing) {
      await _refresh(call.conversation, call.id);
    }
  }

  Future<void> _refresh(String conversation, String id) async {
    try {
      _set(
        id,
        await core.call(
          GetCall(conversation: conversation, callId: id),
          cancel: scope,
        ),
      );
    } on QuorateException catch (error) {
      if (!error.isAccessLost) rethrow;
      _set(id, null);
    }
  }

  void _set(String id, Call? call) {
    final end = _ends.remove(id);
    _calls.remove(id);
    if (call != null) {
      _calls[id] = call;
      if (ringsFor(call, core.user)) _ends[id] = end ?? _endOf(call);
    }
    _endOverdue();
    _publish();
  }

  /// Returns a time of [steadyMillis].
  int _endOf(Call call) =>
      steadyMillis() +
      call.deadlineMillis +
      _graceMillis -
      max<int>(core.serverMillis, call.startedMillis);

  /// Returns whether a ring has ended.
  bool _endOverdue() {
    _timer?.cancel();
    final (count, elapsed) = (_ends.length, steadyMillis());
    _ends.removeWhere((id, end) {
      final isOver = elapsed >= end;
      if (isOver) _calls[id] = _timedOut(_calls.remove(id)!);
      return isOver;
    });
    if (_ends.isNotEmpty && !scope.isCancelled) {
      final left = _ends.values.map((end) => end - elapsed).fold(_checkMillis, min);
      _timer = Timer(Duration(milliseconds: left), () {
        if (_endOverdue()) _publish();
      });
    }
    return _ends.length < count;
  }

  void _publish() {
    final finished = _calls.keys.where((id) => !_ends.containsKey(id)).toList();
    finished.take(max(finished.length - _maxFinished, 0)).forEach(_calls.remove);
    final ringing = [for (final id in _ends.keys) _calls[id]!]
      ..sort((a, b) => a.startedMillis.compareTo(b.startedMillis));
    show(CallsState(ringing: List.unmodifiable(ringing), byId: Map.unmodifiable(_calls)));
  }
}
