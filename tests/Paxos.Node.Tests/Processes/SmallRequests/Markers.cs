using System.Collections.Concurrent;
using System.Diagnostics;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>Watches the keys that transactions put beside their work, and so knows what one client node has known since when.</summary>
internal sealed class Markers : IAsyncDisposable
{
    public const string Prefix = "markers";

    /// <summary>Half of a request's timeout. A busy machine shows a marker later and a timeout no sooner, so it fails nothing.</summary>
    public static readonly TimeSpan Promptly = TimeSpan.FromSeconds(3.5);

    private readonly ConcurrentDictionary<ByteString, long> seenAt = [];
    private readonly StoreClient client;
    private readonly KeySet keys;
    private readonly AsyncDuplexStreamingCall<WatchRequest, WatchResponse> watch;
    private Task watching = Task.CompletedTask;

    /// <param name="phase">The first part of the names of the phase's calls.</param>
    public Markers(StoreClient node, string phase)
    {
        client = node.Another(StoreClient.LongTimeout);
        keys = new($"{Prefix}/{phase}", 0, 0);
        watch = new Watch.WatchClient(client.Channel).Watch();
    }

    public async Task StartAsync()
    {
        await watch.RequestStream.WriteAsync(new() { CreateRequest = new() { Key = keys.Start, RangeEnd = keys.End } });
        await watch.ResponseStream.MoveNext().WaitAsync(TimeLimits.Response);
        watching = WatchAsync();
    }

    /// <summary>Whether the node told a watcher of this write soon after it was sent.</summary>
    public bool WasPrompt(ByteString marker, long sentAt) =>
        seenAt.TryGetValue(marker, out var seen) && Stopwatch.GetElapsedTime(sentAt, seen) < Promptly;

    /// <summary>The markers that the store has.</summary>
    public async Task<HashSet<ByteString>> ReadAsync()
    {
        var request = new RangeRequest { Key = keys.Start, RangeEnd = keys.End };
        var stored = await new KV.KVClient(client.Channel).RangeAsync(request, deadline: DateTime.UtcNow + TimeLimits.Response);
        return [.. stored.Kvs.Select(pair => pair.Key)];
    }

    public async ValueTask DisposeAsync()
    {
        watch.Dispose();
        await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        client.Dispose();
    }

    private async Task WatchAsync()
    {
        await foreach (var response in watch.ResponseStream.ReadAllAsync())
        {
            foreach (var change in response.Events)
            {
                seenAt.TryAdd(change.Kv.Key, Stopwatch.GetTimestamp());
            }
        }
    }
}
