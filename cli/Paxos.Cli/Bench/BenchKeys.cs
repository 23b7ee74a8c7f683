using System.Security.Cryptography;
using Google.Protobuf;

namespace Paxos.Cli.Bench;

/// <summary>The keys <c>PREFIX0</c> to <c>PREFIX(N-1)</c>, created once so that workers allocate nothing.</summary>
internal sealed class BenchKeys(int count, string prefix)
{
    /// <summary>Every run has its keys below this one, so that a permission or a quota can name them all.</summary>
    public const string Folder = "bench/";

    private readonly ByteString[] keys = [.. Enumerable.Range(0, count).Select(number => ByteString.CopyFromUtf8($"{prefix}{number}"))];

    public string Prefix => prefix;

    public int Count => keys.Length;

    public ByteString this[int index] => keys[index];

    /// <summary>Keys below a prefix that nobody else has, so that a run may overwrite and delete all of them.</summary>
    public static BenchKeys ForNewRun(int count) => new(count, Folder + DrawRunName());

    /// <summary>The part of a prefix that makes it one run's own.</summary>
    public static string DrawRunName() => $"{RandomNumberGenerator.GetHexString(16, lowercase: true)}/";

    /// <summary>A random, and therefore incompressible, value.</summary>
    public static ByteString RandomValue(int length)
    {
        var bytes = new byte[length];
        new Random(length).NextBytes(bytes);
        return ByteString.CopyFrom(bytes);
    }
}
