using Google.Protobuf;

namespace Paxos.Cli.Bench;

/// <summary>The keys <c>bench/0</c> to <c>bench/N-1</c>, created once so that workers allocate nothing.</summary>
internal sealed class BenchKeys(int count)
{
    /// <summary>Keys with this prefix belong to benchmarks, which delete them when they end.</summary>
    public const string Prefix = "bench/";

    private readonly ByteString[] keys = [.. Enumerable.Range(0, count).Select(number => ByteString.CopyFromUtf8($"{Prefix}{number}"))];

    public int Count => keys.Length;

    public ByteString this[int index] => keys[index];

    /// <summary>A random, and therefore incompressible, value.</summary>
    public static ByteString RandomValue(int length)
    {
        var bytes = new byte[length];
        new Random(length).NextBytes(bytes);
        return ByteString.CopyFrom(bytes);
    }
}
