import 'dart:math';

extension Chunks<T> on Iterable<T> {
  /// Splits the items, so that each part fits into one request.
  List<List<T>> chunks(int size) {
    final all = toList();
    return [
      for (var at = 0; at < all.length; at += size) all.sublist(at, min(at + size, all.length)),
    ];
  }
}
