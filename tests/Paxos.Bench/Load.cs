using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench;

/// <summary>What all requests of a benchmark have in common.</summary>
internal static class Load
{
    /// <summary>Keys that they are spread over.</summary>
    public const int Keys = 10_000;

    /// <summary>Workers that fill a store.</summary>
    public const int Writers = 256;

    /// <summary>Bytes in a value.</summary>
    public const int ValueBytes = 256;

    /// <summary>How long one request may take.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Runs against a system.</summary>
    public static BenchLoad On(ISystem system) => new(system.Endpoints, new(Keys, BenchKeys.Folder), ValueBytes, Timeout);

    /// <summary>Writes values of one size under keys of their own.</summary>
    public static Task FillAsync(ISystem system, int mebibytes, int valueBytes) =>
        new BenchLoad(system.Endpoints, new((int)(((long)mebibytes << 20) / valueBytes), BenchKeys.Folder), valueBytes, Timeout)
            .FillAsync(CancellationToken.None);
}
