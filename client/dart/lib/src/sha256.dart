import 'dart:typed_data';

const _blockBytes = 64;

final _primes = [
  for (var n = 2; n <= 311; n++)
    if (Iterable<int>.generate(n).skip(2).every((divisor) => n % divisor != 0)) n,
];

// FIPS 180-4 defines both as the first 32 fractional bits of the roots of primes.
final _initial = [for (final prime in _primes.take(8)) _rootBits(prime, 2)];
final _rounds = [for (final prime in _primes) _rootBits(prime, 3)];

int _rootBits(int prime, int degree) {
  final scaled = BigInt.from(prime) << 32 * degree;
  var root = BigInt.zero;
  for (var bit = BigInt.one << 36; bit > BigInt.zero; bit >>= 1) {
    if ((root | bit).pow(degree) <= scaled) root |= bit;
  }
  return root.toUnsigned(32).toInt();
}

int _rotate(int word, int bits) => (word >> bits | word << 32 - bits) & 0xffffffff;

/// Returns the SHA-256 digest. The SDK has none, and the package has no dependencies.
Uint8List sha256(List<int> message) {
  final blocks = (message.length + 8) ~/ _blockBytes + 1;
  final padded = Uint8List(blocks * _blockBytes)
    ..setAll(0, message)
    ..[message.length] = 0x80;
  final input = ByteData.sublistView(padded)..setUint64(padded.length - 8, message.length * 8);
  final state = Uint32List.fromList(_initial);
  final words = Uint32List(64);
  for (var at = 0; at < padded.length; at += _blockBytes) {
    for (var i = 0; i < 16; i++) {
      words[i] = input.getUint32(at + 4 * i);
    }
    for (var i = 16; i < 64; i++) {
      final (x, y) = (words[i - 15], words[i - 2]);
      words[i] =
          words[i - 16] +
          (_rotate(x, 7) ^ _rotate(x, 18) ^ x >> 3) +
          words[i - 7] +
          (_rotate(y, 17) ^ _rotate(y, 19) ^ y >> 10);
    }
    _compress(state, words);
  }
  final digest = ByteData(32);
  for (final (i, word) in state.indexed) {
    digest.setUint32(4 * i, word);
  }
  return digest.buffer.asUint8List();
}

void _compress(Uint32List state, Uint32List words) {
  var [a, b, c, d, e, f, g, h] = state;
  for (var i = 0; i < 64; i++) {
    final first =
        h +
        (_rotate(e, 6) ^ _rotate(e, 11) ^ _rotate(e, 25)) +
        (e & f ^ ~e & g) +
        _rounds[i] +
        words[i];
    final second = (_rotate(a, 2) ^ _rotate(a, 13) ^ _rotate(a, 22)) + (a & b ^ a & c ^ b & c);
    (h, g, f, e) = (g, f, e, (d + first) & 0xffffffff);
    (d, c, b, a) = (c, b, a, (first + second) & 0xffffffff);
  }
  for (final (i, word) in [a, b, c, d, e, f, g, h].indexed) {
    state[i] += word;
  }
}

Uint8List hmacSha256(List<int> key, List<int> message) {
  final block = Uint8List(_blockBytes)..setAll(0, key.length > _blockBytes ? sha256(key) : key);
  final inner = sha256([...block.map((byte) => byte ^ 0x36), ...message]);
  return sha256([...block.map((byte) => byte ^ 0x5c), ...inner]);
}
