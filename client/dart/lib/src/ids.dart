import 'dart:math';

import 'waiting.dart';

final _random = Random.secure();
final _topicId = RegExp(r'^(.+)~t~[0-9a-f]{16}$', dotAll: true);

List<int> randomBytes(int count) => List.generate(count, (_) => _random.nextInt(256));

String hex(List<int> bytes) => bytes.map((byte) => byte.toRadixString(16).padLeft(2, '0')).join();

String randomHex(int bytes) => hex(randomBytes(bytes));

/// Makes an id as the other clients do: 4 bytes of seconds, 2 that are zero, and 6 at random.
String newConversationId() =>
    '${(nowMillis() ~/ 1000).toRadixString(16).padLeft(8, '0')}0000${randomHex(6)}';

/// Returns the community of a topic, or null if [id] is not a topic's.
String? communityOf(String id) => _topicId.firstMatch(id)?[1];
