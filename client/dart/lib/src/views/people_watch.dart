import 'dart:async';

import '../chunks.dart';
import '../connection/client_state.dart';
import '../connection/core.dart';
import '../connection/watches.dart';
import '../streams.dart';
import '../wire/message.dart';

/// Whom one view wants watched.
final class Interest {
  Interest({required this.friends});

  final users = <String>{};
  final bool friends;
}

/// A session has one watch of people.
///
/// This keeps it at the union of all interests, and holds its results.
final class PeopleWatch {
  PeopleWatch(this._core) {
    _core.people.listen(_core.lifetime, _take);
    _core.state.changes.listen(_core.lifetime, (state) {
      if (state is Connected) _core.background.spawn('check friends', _dropExFriends);
    });
  }

  final Core _core;
  final _known = <String, Person>{};
  final _interests = <Interest>{};
  final people = Observable<Map<String, Person>>(const {});
  bool _isChanged = false;

  bool get _friends => _interests.any((interest) => interest.friends);

  void open(Interest interest) {
    _interests.add(interest);
    _send(WatchPeople(friends: _friends, reportUnwatched: true));
  }

  /// Users whose request fails can be added again.
  void add(Interest interest, Iterable<String> users) {
    final fresh = users.where((user) => user.isNotEmpty && interest.users.add(user));
    for (final some in fresh.chunks(usersAtOnce)) {
      _core.background.spawn('watch people', () async {
        try {
          await _core.call(WatchPeople(add: some));
        } on Exception {
          interest.users.removeAll(some);
          rethrow;
        }
      });
    }
  }

  /// Stops watching those of the users whom no other interest names.
  void remove(Interest interest, Iterable<String> users) {
    final unnamed = users
        .toList()
        .where((user) => interest.users.remove(user) && !_isNamed(user))
        .toList();
    // Only the node knows who stays watched as a friend. It reports the others as unwatched.
    if (!_friends) _forget(unnamed);
    for (final some in unnamed.chunks(usersAtOnce)) {
      _send(WatchPeople(remove: some));
    }
  }

  void release(Interest interest) {
    _interests.remove(interest);
    if (!_friends) _forget(_known.keys);
    if (_interests.isEmpty) return _send(const WatchPeople(clear: true, friends: false));
    remove(interest, interest.users);
    if (interest.friends && !_friends) _send(const WatchPeople(friends: false));
  }

  void _send(WatchPeople request) =>
      _core.background.spawn('watch people', () => _core.call(request));

  bool _isNamed(String user) =>
      user == _core.user || _interests.any((interest) => interest.users.contains(user));

  void _take(Person person) {
    if (person.unwatched) return _forget([person.user]);
    _known[person.user] = person;
    _publishSoon();
  }

  /// Forgets those of the users whom no interest names.
  void _forget(Iterable<String> users) {
    for (final user in users.toList()) {
      if (!_isNamed(user) && _known.remove(user) != null) _publishSoon();
    }
  }

  /// One frame can report a thousand people, and makes one copy.
  void _publishSoon() {
    if (_isChanged) return;
    _isChanged = true;
    scheduleMicrotask(() {
      _isChanged = false;
      people.value = Map.unmodifiable(_known);
    });
  }

  /// A new session does not know what the client holds, so it reports no friendship that ended
  /// before it began.
  Future<void> _dropExFriends() async {
    final before = {..._known};
    final unnamed = before.keys.where((user) => !_isNamed(user));
    if (!_friends) return _forget(unnamed);
    for (final users in unnamed.chunks(usersAtOnce)) {
      final page = await _core.call(GetPeople(users: users));
      // Whoever the new session has reported meanwhile is watched.
      _forget([
        for (final Person(:user, :contact) in page.people)
          if (contact?.friend != true && identical(_known[user], before[user])) user,
      ]);
    }
  }
}
