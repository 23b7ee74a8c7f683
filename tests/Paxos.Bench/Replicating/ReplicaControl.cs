using System.Diagnostics;
using Grpc.Net.Client;
using Paxos.Cli.CommandLine;
using Paxos.Node.Protos;

namespace Paxos.Bench.Replicating;

/// <summary>Sets up replicas, and waits for their status.</summary>
internal static class ReplicaControl
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    public static Uri AddressOf(IReadOnlyList<Endpoint> cluster) => new($"http://{cluster[0]}");

    public static string SettingFor(IReadOnlyList<Endpoint> source) =>
        $"replicaOf: [{string.Join(", ", source.Select(endpoint => $"\"http://{endpoint}\""))}]";

    /// <returns>The seconds that it took.</returns>
    public static async Task<double> UntilAsync(IReadOnlyList<Endpoint> replica, string what, Func<ReplicaInfo, bool> holds)
    {
        var options = new GrpcChannelOptions { HttpHandler = new SocketsHttpHandler { UseProxy = false }, DisposeHttpClient = true };
        using var channel = GrpcChannel.ForAddress(AddressOf(replica), options);
        var client = new Replica.ReplicaClient(channel);
        var clock = Stopwatch.StartNew();
        for (var info = await client.GetStatusAsync(new()); !holds(info); info = await client.GetStatusAsync(new()))
        {
            if (clock.Elapsed > WaitMax || info.State is "NoSpace" or "Diverged")
            {
                throw new TimeoutException($"Waited in vain for {what}: {info.Sentence}");
            }

            await Task.Delay(LookInterval);
        }

        return clock.Elapsed.TotalSeconds;
    }

    public static Task<double> UntilStreamingAsync(IReadOnlyList<Endpoint> replica) =>
        UntilAsync(replica, "the copy", info => info.State == "Streaming");
}
