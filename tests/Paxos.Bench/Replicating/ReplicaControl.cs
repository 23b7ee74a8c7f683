using System.Diagnostics;
using Grpc.Net.Client;
using Paxos.Cli.CommandLine;
using Paxos.Node.Protos;

namespace Paxos.Bench.Replicating;

/// <summary>Sets up replicas, and waits for their status.</summary>
internal static class ReplicaControl
{
    private static readonly TimeSpan WaitMax = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    public static Uri AddressOf(IReadOnlyList<Endpoint> cluster) => new($"http://{cluster[0]}");

    public static string SettingFor(IReadOnlyList<Endpoint> source) =>
        $"replicaOf: [{string.Join(", ", source.Select(endpoint => $"\"http://{endpoint}\""))}]";

    /// <returns>The seconds that it took.</returns>
    public static async Task<double> UntilAsync(IReadOnlyList<Endpoint> replica, string what, Func<ReplicaInfo, bool> holds)
    {
        using var channel = Connect(replica);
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

    /// <exception cref="InvalidOperationException">A key differs from the source's.</exception>
    public static async Task<long> CountEqualKeysAsync(IReadOnlyList<Endpoint> replica)
    {
        using var channel = Connect(replica);
        var page = new ComparedPage();
        var keys = 0L;
        do
        {
            page = (await new Replica.ReplicaClient(channel).CompareAsync(new() { From = page.Next })).ComparedPage;
            keys += page.DifferingKey.IsEmpty ? page.Keys : throw new InvalidOperationException($"The stores differ: {page}");
        }
        while (!page.Next.IsEmpty);
        return keys;
    }

    private static GrpcChannel Connect(IReadOnlyList<Endpoint> replica) => GrpcChannel.ForAddress(
        AddressOf(replica), new() { HttpHandler = new SocketsHttpHandler { UseProxy = false }, DisposeHttpClient = true });
}
