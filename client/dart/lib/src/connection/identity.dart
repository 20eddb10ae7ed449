import 'dart:async';

import '../exception.dart';
import '../token.dart';
import '../wire/message.dart';

/// A user of an app.
typedef Owner = ({String app, String user});

const _foreignStore = QuorateException(
  Code.invalid,
  'the store belongs to another user or app: clear it, or use one store for each user',
);

/// The one app and user that a client acts as.
///
/// The first to name a user decides: the options, a token or the store. If
/// another of them disagrees, the check ends the client and throws.
final class Identity {
  Identity(this._app, String? user, this._end) : _user = user == '' ? null : user;

  final String _app;
  final void Function(QuorateException) _end;
  final _settled = Completer<void>();
  String? _user;
  bool _isFromStore = false;

  /// Is null until the user is known.
  Owner? get owner => switch (_user) {
    final user? => (app: _app, user: user),
    null => null,
  };

  /// Completes when the first attempt to get a token is over.
  Future<void> get settled => _settled.future;

  void settle() {
    if (!_settled.isCompleted) _settled.complete();
  }

  /// Checks a token before it is sent: even a sign-in takes the user's tag, and leaves a will in
  /// their name.
  void checkToken(String token) {
    if (subjectOf(token) case final user?) checkUser(user);
  }

  /// Checks the user of a token or a session.
  void checkUser(String actual) {
    if (actual != (_user ??= actual)) {
      final message = 'the token is for "$actual", but this client is for "$_user": sign in again';
      _fail(
        _isFromStore
            ? _foreignStore
            : QuorateException(Code.unauthenticated, message, op: 'user.check'),
      );
    }
    _isFromStore = false;
  }

  void checkStore(Owner recorded) {
    if (_user == null && recorded.app == _app) {
      _user = recorded.user;
      _isFromStore = true;
    }
    if (recorded != owner) _fail(_foreignStore);
  }

  Never _fail(QuorateException error) {
    _end(error);
    throw error;
  }
}
