import '../cancellation.dart';
import '../client.dart';
import '../wire/message.dart';
import 'live.dart';
import 'people_watch.dart';

/// The profiles and presence of users, by their ids.
///
/// All of a client's instances share what they know.
final class People extends Live<Map<String, Person>> {
  /// Watches the user and the [users], and with [friends] whoever is their friend.
  People(Client client, {Iterable<String> users = const [], bool friends = false})
    : _watch = client.peopleWatch,
      _interest = Interest(friends: friends),
      super(client, client.peopleWatch.people.value) {
    _watch
      ..people.changes.listen(scope, show)
      ..open(_interest);
    scope.onCancel((_) => _watch.release(_interest));
    watch(users);
  }

  final PeopleWatch _watch;
  final Interest _interest;

  /// Watches these users too, up to 1,000 for a client. Naming one again costs nothing.
  void watch(Iterable<String> users) {
    if (!scope.isCancelled) _watch.add(_interest, users);
  }

  /// Stops watching these users, and forgets those who are not watched for another reason.
  void unwatch(Iterable<String> users) {
    if (!scope.isCancelled) _watch.remove(_interest, users);
  }
}
