using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Cli.Security;
using Paxos.Processes;
using Paxos.Processes.Load;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>Leads each call to one of the ready client pods, as the Service would. A failure makes it look for them anew.</summary>
/// <param name="tls">Null for plaintext.</param>
internal sealed class ServiceRoute(TestCluster cluster, ClientTls? tls) : IRoute, IDisposable
{
    private const int ClientPort = 6001;
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<string, Lazy<StoreClient>> connections = new();
    private readonly System.Threading.Lock gate = new();
    private Task<IReadOnlyList<string>> ready = cluster.ClientsAsync();
    private int turn;

    public async Task<T> CallAsync<T>(CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken)
    {
        var known = ready;
        try
        {
            var address = await known is { Count: > 0 } addresses
                ? addresses[Interlocked.Increment(ref turn) % addresses.Count]
                : throw new RpcException(new Status(StatusCode.Unavailable, "no client pod is ready"));
            var connection = connections.GetOrAdd(address, host => new(() => new StoreClient(host, ClientPort, CallTimeout, tls)));
            return await connection.Value.CallAsync(kind, call, cancellationToken);
        }
        catch (RpcException)
        {
            lock (gate)
            {
                ready = ready == known ? cluster.ClientsAsync() : ready;
            }

            throw;
        }
    }

    public void Dispose() => connections.Values.ToList().ForEach(connection => connection.Value.Dispose());
}
