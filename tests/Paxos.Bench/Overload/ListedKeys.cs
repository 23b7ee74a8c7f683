using System.Globalization;
using Google.Protobuf;
using Paxos.Cli.Bench;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Overload;

/// <summary>The keys that are listed. A value begins with its key, so that a lister can check each without holding any.</summary>
internal static class ListedKeys
{
    public const int ValueBytes = 2 << 10;
    public const int PerMegabyte = 500;

    private const int KeyBytes = 13;
    private static readonly ByteString Filling = BenchKeys.RandomValue(ValueBytes - KeyBytes);

    public static ByteString End { get; } = ByteString.CopyFromUtf8("list0");

    public static ByteString KeyOf(long number) => ByteString.CopyFrom(Write(number, stackalloc byte[KeyBytes]));

    public static PutRequest PutOf(long number)
    {
        var key = KeyOf(number);
        return new() { Key = key, Value = UnsafeByteOperations.UnsafeWrap((byte[])[.. key.Span, .. Filling.Span]) };
    }

    public static bool IsRight(long number, ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        key.SequenceEqual(Write(number, stackalloc byte[KeyBytes]))
        && value.StartsWith(key)
        && value[KeyBytes..].SequenceEqual(Filling.Span);

    private static Span<byte> Write(long number, Span<byte> key)
    {
        "list/"u8.CopyTo(key);
        number.TryFormat(key[5..], out _, "D8", CultureInfo.InvariantCulture);
        return key;
    }
}
