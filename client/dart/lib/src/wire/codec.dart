import 'dart:convert';
import 'dart:typed_data';

/// How deeply messages may nest. The schema needs less than ten levels.
const _maxDepth = 64;

/// The tag of a map entry's key.
const _keyTag = 10;

/// Returns the tag of a field whose value is a number or a boolean.
int varintTag(int field) => field << 3;

/// Returns the tag of a field whose value is a string, bytes or a message.
int bytesTag(int field) => field << 3 | 2;

/// Decodes UTF-8. Unlike [utf8], it keeps a leading U+FEFF.
String decodeText(List<int> bytes) {
  var at = 0;
  while (at + 3 <= bytes.length &&
      bytes[at] == 0xef &&
      bytes[at + 1] == 0xbb &&
      bytes[at + 2] == 0xbf) {
    at += 3;
  }
  final rest = const Utf8Decoder(allowMalformed: true).convert(bytes, at);
  return at == 0 ? rest : '\ufeff' * (at ~/ 3) + rest;
}

/// Reads Protocol Buffers.
///
/// Malformed input throws a [FormatException]. No length is trusted, so the
/// work and memory are proportional to the input.
final class Reader {
  Reader(List<int> bytes) : this._(bytes is Uint8List ? bytes : Uint8List.fromList(bytes), 0);

  Reader._(this._bytes, this._depth);

  final Uint8List _bytes;
  final int _depth;
  int _at = 0;
  int _fieldStart = 0;
  int _tag = 0;
  BytesBuilder? _unknown;

  bool get hasMore => _at < _bytes.length;

  /// The fields that were passed to [keepUnknown].
  List<int> get unknownFields => _unknown?.toBytes() ?? const [];

  int tag() {
    _fieldStart = _at;
    _tag = int64();
    if (_tag < 8 || _tag > 0xffffffff) throw _malformed('invalid field number');
    return _tag;
  }

  int int64() {
    var value = 0;
    for (var shift = 0; ; shift += 7) {
      if (!hasMore) throw _malformed('truncated number');
      final byte = _bytes[_at++];
      if (shift == 63 && byte > 1) throw _malformed('overlong number');
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  int int32() => int64().toSigned(32);

  int uint32() => int64().toUnsigned(32);

  bool boolean() => int64() != 0;

  double float64() => ByteData.sublistView(_take(8)).getFloat64(0, Endian.little);

  String string() => decodeText(view());

  /// Returns a copy, so that a small value does not keep its frame in memory.
  Uint8List bytes() => Uint8List.fromList(view());

  /// Like [bytes], without the copy.
  Uint8List view() => _take(int64());

  Reader nested() {
    if (_depth >= _maxDepth) throw _malformed('messages nest too deeply');
    return Reader._(view(), _depth + 1);
  }

  void packed<T>(List<T> into, T Function(Reader) read) {
    for (final values = nested(); values.hasMore;) {
      into.add(read(values));
    }
  }

  void entry<T>(Map<String, T> into, int valueTag, T zero, T Function(Reader) read) {
    var (key, value) = ('', zero);
    for (final fields = nested(); fields.hasMore;) {
      final tag = fields.tag();
      if (tag == _keyTag) {
        key = fields.string();
      } else if (tag == valueTag) {
        value = read(fields);
      } else {
        fields.skip();
      }
    }
    into[key] = value;
  }

  /// Skips the value of the last [tag], and adds the field to [unknownFields].
  void keepUnknown() {
    final start = _fieldStart;
    skip();
    (_unknown ??= BytesBuilder()).add(Uint8List.sublistView(_bytes, start, _at));
  }

  /// Skips the value of the last [tag].
  void skip() => _skip(_tag, _depth);

  void _skip(int skipped, int depth) {
    switch (skipped & 7) {
      case 0:
        int64();
      case 1:
        _take(8);
      case 2:
        view();
      case 3 when depth < _maxDepth: // a group, which ends with wire type 4
        while (tag() != skipped + 1) {
          _skip(_tag, depth + 1);
        }
      case 5:
        _take(4);
      default:
        throw _malformed('invalid wire type');
    }
  }

  Uint8List _take(int length) {
    if (length < 0 || length > _bytes.length - _at) {
      throw _malformed('truncated value');
    }
    return Uint8List.sublistView(_bytes, _at, _at += length);
  }

  FormatException _malformed(String why) => FormatException('malformed protobuf: $why');
}

/// Writes Protocol Buffers, as in `writer.tag(10).string('text')`.
final class Writer {
  final _bytes = BytesBuilder();

  Uint8List toBytes() => _bytes.takeBytes();

  Writer tag(int tag) => this..int64(tag);

  void int64(int value) {
    var rest = value;
    for (; rest < 0 || rest > 0x7f; rest >>>= 7) {
      _bytes.addByte(rest & 0x7f | 0x80);
    }
    _bytes.addByte(rest);
  }

  void uint32(int value) => int64(RangeError.checkValueInInterval(value, 0, 0xffffffff));

  void boolean(bool value) => int64(value ? 1 : 0);

  void float64(double value) =>
      raw((ByteData(8)..setFloat64(0, value, Endian.little)).buffer.asUint8List());

  void string(String value) => bytes(utf8.encode(value));

  void bytes(List<int> value) {
    int64(value.length);
    raw(value);
  }

  /// Appends bytes that are encoded already.
  void raw(List<int> value) => _bytes.add(value);

  void packed<T>(int fieldTag, List<T> values, void Function(Writer, T) write) {
    if (values.isEmpty) return;
    final all = Writer();
    for (final value in values) {
      write(all, value);
    }
    tag(fieldTag).bytes(all.toBytes());
  }

  void entries<T>(int fieldTag, Map<String, T> map, void Function(Writer, T) write) {
    for (final MapEntry(:key, :value) in map.entries) {
      final entry = Writer()..tag(_keyTag).string(key);
      write(entry, value);
      tag(fieldTag).bytes(entry.toBytes());
    }
  }
}
