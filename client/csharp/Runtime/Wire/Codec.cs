using System;
using System.Collections.Generic;
using System.Text;

namespace Quorate
{
    /// <summary>
    /// Reads or writes protobuf. A message's Visit passes each of its fields through the codec.
    /// A writer appends the value and returns it. A reader returns a new value if that field comes next,
    /// so sorted input takes one visit. It visits again while input remains, and skips a field that a whole
    /// visit has not taken. This halves the generated code. Bad input throws a <see cref="FormatException"/>.
    /// </summary>
    internal sealed class Codec
    {
        public const int Varint = 0, Fixed64 = 1, Delimited = 2, Fixed32 = 5;
        private const int MaxDepth = 64;
        private static readonly byte[] s_zeros = new byte[8];

        private readonly List<byte>? _output;
        private readonly byte[] _input = Array.Empty<byte>();
        private readonly int _end, _depth;
        private int _at;
        private ulong _tag; // of the next field; 0: not read yet

        public Codec(byte[] input) : this(input, 0, input.Length, 0) { }

        private Codec(byte[] input, int at, int length, int depth) => (_input, _at, _end, _depth) = (input, at, at + length, depth);

        private Codec(int depth) => (_output, _depth) = (new(), depth);

        public bool HasMore => _at < _end;

        public static byte[] Encode(Action<Codec> write, int depth = 0)
        {
            var writer = new Codec(depth);
            write(writer);
            return writer._output!.ToArray();
        }

        public T Plain<T>(int field, T value, FieldType<T> type)
        {
            if (_output != null && !type.IsZero(value)) Write(field, value, type);
            return Takes(field, type.WireType) ? type.Read(this) : value;
        }

        public T? Optional<T>(int field, T? value, FieldType<T> type) where T : class
        {
            if (_output != null && value != null) Write(field, value, type);
            return Takes(field, type.WireType) ? type.Read(this) : value;
        }

        public T? Optional<T>(int field, T? value, FieldType<T> type) where T : struct
        {
            if (_output != null && value != null) Write(field, value.Value, type);
            return Takes(field, type.WireType) ? type.Read(this) : value;
        }

        public void List<T>(int field, List<T> values, FieldType<T> type)
        {
            if (_output != null && values?.Count > 0) WriteList(field, values, type);
            while (Takes(field, type.WireType)) values!.Add(type.Read(this));
            if (!Takes(field, Delimited)) return;
            for (var packed = ReadNested(); packed.HasMore;) values!.Add(type.Read(packed));
        }

        public void Map<T>(int field, Dictionary<string, T> values, FieldType<T> type)
        {
            if (_output != null && values != null)
            {
                foreach (var pair in values)
                {
                    WriteVarint(Tag(field, Delimited));
                    WriteNested(entry => entry.Write(1, pair.Key, FieldTypes.String).Write(2, pair.Value, type));
                }
            }
            while (Takes(field, Delimited))
            {
                var (key, value) = ("", type.Read(new Codec(s_zeros))); // either may be absent
                ReadNested().ReadFields(entry => (key, value) = (entry.Plain(1, key, FieldTypes.String), entry.Plain(2, value, type)));
                values![key] = value;
            }
        }

        public T ReadInto<T>(T message) where T : WireMessage
        {
            ReadFields(message.Visit);
            return message;
        }

        public ulong ReadVarint()
        {
            ulong value = 0;
            for (var shift = 0; shift < 64; shift += 7)
            {
                var next = _input[Advance(1)];
                value |= (ulong)(next & 0x7f) << shift;
                if (next < 0x80) return value;
            }
            throw new FormatException("a varint is too long");
        }

        public double ReadDouble()
        {
            long bits = 0;
            for (var shift = 0; shift < 64; shift += 8) bits |= (long)_input[Advance(1)] << shift;
            return BitConverter.Int64BitsToDouble(bits);
        }

        public string ReadString()
        {
            var start = Advance(ReadVarint());
            return Encoding.UTF8.GetString(_input, start, _at - start);
        }

        public byte[] ReadBytes()
        {
            var start = Advance(ReadVarint());
            var bytes = new byte[_at - start];
            Array.Copy(_input, start, bytes, 0, bytes.Length);
            return bytes;
        }

        public Codec ReadNested()
        {
            var start = Advance(ReadVarint());
            return new Codec(_input, start, _at - start, Deeper());
        }

        public void WriteVarint(ulong value)
        {
            for (; value >= 0x80; value >>= 7) _output!.Add((byte)(value | 0x80));
            _output!.Add((byte)value);
        }

        public void WriteDouble(double value)
        {
            for (var shift = 0; shift < 64; shift += 8) _output!.Add((byte)(BitConverter.DoubleToInt64Bits(value) >> shift));
        }

        public void WriteBytes(byte[] bytes)
        {
            WriteVarint((ulong)bytes.Length);
            _output!.AddRange(bytes);
        }

        public void WriteNested(Action<Codec> write) => WriteBytes(Encode(write, Deeper()));

        private static ulong Tag(int field, int wireType) => (uint)(field << 3 | wireType);

        private int Deeper() => _depth < MaxDepth ? _depth + 1 : throw new FormatException("messages are nested too deeply");

        private Codec Write<T>(int field, T value, FieldType<T> type)
        {
            WriteVarint(Tag(field, type.WireType));
            type.Write(this, value ?? throw new FormatException("a list or a dictionary holds null"));
            return this;
        }

        private void WriteList<T>(int field, List<T> values, FieldType<T> type)
        {
            if (type.WireType == Delimited) values.ForEach(value => Write(field, value, type));
            else Write(field, Encode(packed => values.ForEach(value => type.Write(packed, value))), FieldTypes.Bytes);
        }

        private void ReadFields(Action<Codec> visit)
        {
            while (PeekTag() != 0)
            {
                var before = _at;
                visit(this);
                if (_at != before) continue;
                var wireType = (int)(_tag & 7);
                var number = wireType is Varint or Delimited ? ReadVarint() : 0;
                Advance(wireType switch
                {
                    Varint => 0,
                    Fixed64 => 8,
                    Delimited => number,
                    Fixed32 => 4,
                    _ => throw new FormatException("a field has an unknown wire type"),
                });
                _tag = 0;
            }
        }

        private ulong PeekTag()
        {
            if (_tag == 0 && HasMore && (_tag = ReadVarint()) < 8) throw new FormatException("a field has the number 0");
            return _tag;
        }

        private bool Takes(int field, int wireType)
        {
            if (PeekTag() != Tag(field, wireType)) return false;
            _tag = 0;
            return true;
        }

        private int Advance(ulong count)
        {
            if (count > (ulong)(_end - _at)) throw new FormatException("a field is longer than its message");
            _at += (int)count;
            return _at - (int)count;
        }
    }
}
