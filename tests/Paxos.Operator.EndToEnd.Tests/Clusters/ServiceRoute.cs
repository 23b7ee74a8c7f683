using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Administration.Security;
using Paxos.Processes;
using Paxos.Processes.Load;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>Spreads calls over the ready client pods, as the Service spreads many callers. It lists them again every second.</summary>
/// <param name="tls">Null for plaintext.</param>
internal sealed class ServiceRoute(TestCluster cluster, ClientTls? tls) : IRoute, IDisposable
{
    private const int ClientPort = 6001;
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);

    // kube-proxy's default minSyncPeriod. A terminating pod gets calls for this long, which its stop delay must cover.
    private static readonly TimeSpan SyncPeriod = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, Lazy<StoreClient>> connections = new();
    private readonly System.Threading.Lock gate = new();
    private Task<IReadOnlyList<string>> ready = cluster.ClientsAsync();
    private Task listing = Task.CompletedTask;
    private int turn;

    public async Task<T> CallAsync<T>(CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken)
    {
        lock (gate)
        {
            listing = listing.IsCompleted ? ListAsync() : listing;
        }

        var address = await ready is { Count: > 0 } addresses
            ? addresses[Interlocked.Increment(ref turn) % addresses.Count]
            : throw new RpcException(new Status(StatusCode.Unavailable, "no client pod is ready"));
        var connection = connections.GetOrAdd(address, host => new(() => new StoreClient(host, ClientPort, CallTimeout, tls)));
        return await connection.Value.CallAsync(kind, call, cancellationToken);
    }

    public void Dispose() => connections.Values.ToList().ForEach(connection => connection.Value.Dispose());

    // Open connections outlast the readiness of all pods.
    private async Task ListAsync()
    {
        await Task.Delay(SyncPeriod);
        if (await cluster.ClientsAsync() is { Count: > 0 } addresses)
        {
            ready = Task.FromResult(addresses);
        }
    }
}
