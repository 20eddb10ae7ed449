using System;
using System.Text;

namespace Quorate
{
    /// <summary>How the values of one protobuf type are read and written.</summary>
    internal sealed class FieldType<T>
    {
        public readonly int WireType;
        public readonly Func<Codec, T> Read;
        public readonly Action<Codec, T> Write;
        public readonly Func<T, bool> IsZero;

        public FieldType(int wireType, Func<Codec, T> read, Action<Codec, T> write, Func<T, bool> isZero) =>
            (WireType, Read, Write, IsZero) = (wireType, read, write, isZero);
    }

    /// <summary>The scalar types. The generator adds the enums and messages, so nothing needs reflection.</summary>
    internal static partial class FieldTypes
    {
        internal static readonly FieldType<bool> Bool = OfVarint(n => n != 0, v => v ? 1UL : 0);
        internal static readonly FieldType<uint> Uint = OfVarint(n => (uint)n, v => v);
        internal static readonly FieldType<ulong> Ulong = OfVarint(n => n, v => v);
        internal static readonly FieldType<long> Long = OfVarint(n => (long)n, v => (ulong)v);

        internal static readonly FieldType<double> Double = new(
            Codec.Fixed64, c => c.ReadDouble(), (c, v) => c.WriteDouble(v), v => BitConverter.DoubleToInt64Bits(v) == 0);

        internal static readonly FieldType<string> String = new(
            Codec.Delimited, c => c.ReadString(), (c, v) => c.WriteBytes(Encoding.UTF8.GetBytes(v)), string.IsNullOrEmpty);

        internal static readonly FieldType<byte[]> Bytes = new(
            Codec.Delimited, c => c.ReadBytes(), (c, v) => c.WriteBytes(v), v => v == null || v.Length == 0);

        private static FieldType<T> OfVarint<T>(Func<ulong, T> from, Func<T, ulong> to) =>
            new(Codec.Varint, c => from(c.ReadVarint()), (c, v) => c.WriteVarint(to(v)), v => to(v) == 0);

        private static FieldType<T> OfMessage<T>(Func<T> create) where T : WireMessage =>
            new(Codec.Delimited, c => c.ReadNested().ReadInto(create()), (c, v) => c.WriteNested(v.Visit), _ => false);
    }
}
