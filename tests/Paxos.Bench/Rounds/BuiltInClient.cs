using Google.Protobuf;
using Paxos.Bench.Systems;
using Paxos.Cli.Bench;

namespace Paxos.Bench.Rounds;

/// <summary>The client of <c>paxosctl bench</c>, in this process.</summary>
internal static class BuiltInClient
{
    public const string Name = "gRPC for .NET";

    /// <summary>Writes the keys that gets read.</summary>
    public static async Task FillAsync(ISystem system)
    {
        await Load.On(system).FillAsync(CancellationToken.None);

        // The just-in-time compiler must have compiled the client before the first round.
        await RunAsync(system, new Run(BenchWorkload.Get, Load.Writers), seconds: 5);
    }

    public static Task<Sample> RunAsync(ISystem system, Run run, int seconds) =>
        Sampling.RunAsync(system, Load.On(system), run, seconds, CancellationToken.None);

    /// <summary>Puts each of so many keys in turn, with <see cref="Load.Writers"/> workers.</summary>
    /// <returns>Puts a second.</returns>
    public static async Task<double> PutAsync(ISystem system, int puts, int keys)
    {
        var names = new BenchKeys(keys, BenchKeys.Folder);
        var value = ByteString.CopyFrom(new byte[Load.ValueBytes]);
        using var channels = new BenchChannels(system.Endpoints, Load.Writers, Load.Timeout);
        var next = 0;
        var loop = new ClosedLoop(channels, new LoadPlan(Load.Writers) { Requests = puts });
        var result = await loop.RunAsync(
            (_, channel) => channel.Etcd.Keys.PutAsync(new() { Key = names[Interlocked.Increment(ref next) % keys], Value = value })
                .ResponseAsync,
            CancellationToken.None);
        return result.Failed == 0 ? result.PerSecond : throw new InvalidOperationException($"{result.Failed} of {puts} puts failed.");
    }
}
