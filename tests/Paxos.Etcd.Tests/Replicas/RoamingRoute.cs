using Grpc.Core;
using Grpc.Core.Interceptors;
using Paxos.Processes;
using Paxos.Processes.Load;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>
/// Calls every node of several clusters, so that a history shows it if two of them accept writes or one serves stale data. Most calls go
/// to the node that accepted the last write.
/// </summary>
internal sealed class RoamingRoute(params Site[] sites) : IRoute, IDisposable
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(3);

    private readonly StoreClient[] nodes =
        [.. sites.SelectMany(site => site.Ports).Select(port => new StoreClient("127.0.0.1", port, CallTimeout))];

    private readonly bool[] isEtcd = [.. sites.SelectMany(site => site.Ports.Select(_ => site is EtcdSite))];
    private volatile int writable;

    public async Task<T> CallAsync<T>(CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken)
    {
        var index = kind == CallKind.Stream || Random.Shared.Next(3) == 0 ? Random.Shared.Next(nodes.Length) : writable;
        var result = await nodes[index].CallAsync(
            kind,
            (invoker, options) => call(isEtcd[index] ? invoker.Intercept(new ProgressRequestFilter()) : invoker, options),
            cancellationToken);
        if (kind == CallKind.Write)
        {
            writable = index;
        }

        return result;
    }

    public void Dispose() => Array.ForEach(nodes, node => node.Dispose());
}
