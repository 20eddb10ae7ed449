import '../cancellation.dart';
import '../conversation.dart';
import '../exception.dart';
import '../waiting.dart';
import '../wire/message.dart';
import 'live.dart';

/// What a [LiveRoom] shows.
final class LiveRoomState {
  /// Creates a state.
  const LiveRoomState({this.attributes = const {}, this.counters = const {}, this.error});

  /// The attributes by key.
  final Map<String, Attribute> attributes;

  /// The counters by key. They change at most once a second.
  final Map<String, int> counters;

  /// Why it is no longer kept current, as when the user has lost access.
  final QuorateException? error;
}

LiveRoomState _stopped(LiveRoomState state, QuorateException? error) => LiveRoomState(
  attributes: state.attributes,
  counters: state.counters,
  error: error ?? state.error,
);

/// All attributes and counters of a room or a group.
///
/// While it is open, the user is a viewer of the room.
final class LiveRoom extends Live<LiveRoomState> {
  LiveRoom._(this.conversation)
    : super(conversation.client, const LiveRoomState(), stopped: _stopped);

  /// Reads the state, and then follows it.
  static Future<LiveRoom> open(Conversation conversation, {Cancellation? cancel}) async {
    final first = await conversation.call(const GetRoom(), cancel: cancel);
    final room = LiveRoom._(conversation).._showRead(first);
    return room..spawn('follow the room', room._run);
  }

  /// The room or group.
  final Conversation conversation;
  int _offset = 0;

  void _showRead(RoomState read) {
    _offset = read.offset;
    _publish({for (final attribute in read.attributes) attribute.key: attribute}, read.counters);
  }

  void _publish(Map<String, Attribute> attributes, Map<String, int> counters) => show(
    LiveRoomState(attributes: Map.unmodifiable(attributes), counters: Map.unmodifiable(counters)),
  );

  Future<void> _load() async => _showRead(await conversation.call(const GetRoom(), cancel: scope));

  Future<void> _run() async {
    try {
      for (var round = 1; ; round++) {
        await _follow().onError<QuorateException>(
          (_, _) {},
          test: (error) => error.code == Code.startOver,
        );
        await pause(backoff(round), scope);
        await _load();
      }
    } on QuorateException catch (error) {
      show(_stopped(state, error));
    }
  }

  Future<void> _follow() async {
    final log = await conversation.subscribe(after: _offset, cancel: scope);
    try {
      for (;;) {
        await _apply(await log.next(cancel: scope));
      }
    } finally {
      log.close();
    }
  }

  Future<void> _apply(LogEntry entry) async {
    if (entry.offset <= _offset) return;
    switch (entry) {
      case LogEntry(:final countersChanged?):
        _publish(state.attributes, countersChanged.values);
      // An entry without changes means that a user was erased.
      case LogEntry(attributesChanged: AttributesChanged(changes: [])):
        await _load();
      case LogEntry(attributesChanged: AttributesChanged(:final changes)):
        final attributes = {...state.attributes, for (final change in changes) change.key: change};
        _publish(attributes..removeWhere((_, attribute) => attribute.removed), state.counters);
    }
  }
}
