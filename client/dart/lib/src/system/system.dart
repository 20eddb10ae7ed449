/// What dart:io lacks. The fallback lets an app that also targets the web compile.
library;

export 'fallback.dart' if (dart.library.ffi) 'libc.dart';
