/// A small test runner, so that the package needs nothing from pub.dev.
library;

import 'dart:async';
import 'dart:io';

import 'package:quorate/quorate.dart';

const _timeout = Duration(minutes: 2);

final _tests = <String, FutureOr<void> Function()>{};
final _cleanups = <FutureOr<void> Function()>[];

void test(String name, FutureOr<void> Function() body) => _tests[name] = body;

void afterTest(FutureOr<void> Function() cleanup) => _cleanups.add(cleanup);

/// Runs the tests whose names contain a filter.
///
/// A test also fails for an unhandled error, or a timer that outlives its cleanups.
Future<void> runTests(String filter) async {
  final names = _tests.keys.where((name) => name.contains(filter)).toList();
  for (final name in names) {
    final problems = await _run(_tests[name]!);
    if (problems.isEmpty) continue;
    stdout.writeln('FAIL $name\n${problems.join('\n')}');
    exitCode = 1;
  }
  stdout.writeln('${names.length} tests, ${exitCode == 0 ? 'all passed' : 'some failed'}');
  if (exitCode != 0 || names.isEmpty) exit(1);
}

Future<List<String>> _run(FutureOr<void> Function() body) async {
  final problems = <String>[];
  final timers = <Timer, StackTrace>{};
  Timer note(Timer timer) => (timers..[timer] = StackTrace.current).keys.last;
  void fail(Object error, StackTrace trace) {
    problems.add('$error\n${'$trace'.split('\n').take(8).join('\n')}');
    exitCode = 1;
  }

  final zone = Zone.current.fork(
    specification: ZoneSpecification(
      handleUncaughtError: (_, _, _, error, trace) => fail('unhandled: $error', trace),
      createTimer: (_, parent, zone, time, f) => note(parent.createTimer(zone, time, f)),
      createPeriodicTimer: (_, parent, zone, time, f) =>
          note(parent.createPeriodicTimer(zone, time, f)),
    ),
  );
  Future<void> step(FutureOr<void> Function() work) => zone
      .run(() => Future.sync(work).onError<Object>(fail))
      .timeout(_timeout, onTimeout: () => problems.add('timed out'));
  await step(body);
  while (_cleanups.isNotEmpty) {
    await step(_cleanups.removeLast());
  }
  await settle();
  for (final MapEntry(key: timer, value: trace) in timers.entries) {
    if (timer.isActive) fail('a timer is left', trace);
    timer.cancel();
  }
  return problems;
}

/// Lets all microtasks run.
Future<void> settle() => Future<void>.delayed(Duration.zero);

/// Compares by text, which also covers lists, maps and records.
void expect(Object? got, Object? want) {
  if (_text(got) != _text(want)) throw StateError('got ${_text(got)}, want ${_text(want)}');
}

Future<void> eventually(Object? Function() got, Object? want) async {
  final waited = Stopwatch()..start();
  while (_text(got()) != _text(want) && waited.elapsed < _timeout ~/ 2) {
    await Future<void>.delayed(const Duration(milliseconds: 1));
  }
  expect(got(), want);
}

Future<T> thrownBy<T extends Object>(FutureOr<void> Function() work) async {
  try {
    await work();
  } on T catch (error) {
    return error;
  }
  throw StateError('got no error, want a $T');
}

Future<Code> codeOf(FutureOr<void> Function() work) async =>
    (await thrownBy<QuorateException>(work)).code;

String _text(Object? value) =>
    value is Iterable<Object?> ? '[${value.map(_text).join(', ')}]' : '$value';
