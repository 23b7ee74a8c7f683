using System.Collections.Concurrent;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Security;

namespace Paxos.Processes.Load;

/// <summary>
/// Several client nodes, by the connection of <c>paxosctl</c>: a call goes on at the next one if it certainly was not executed. So no call
/// fails while nodes restart one by one.
/// </summary>
/// <param name="addresses">host:port of each.</param>
/// <param name="tls">Null for plaintext.</param>
internal sealed class FailoverRoute(IEnumerable<string> addresses, ClientTls? tls = null) : IRoute, IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly IReadOnlyList<Endpoint> endpoints = Endpoint.ParseList(string.Join(',', addresses), new ClientSettings(tls));

    // A connection takes one call at a time.
    private readonly ConcurrentQueue<StoreConnection> idle = new();
    private int opened;

    /// <inheritdoc/>
    public async Task<T> CallAsync<T>(CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken)
    {
        var connection = idle.TryDequeue(out var free) ? free : Open();
        try
        {
            return await (kind == CallKind.Query
                ? connection.QueryAsync(Run, cancellationToken)
                : connection.RunAsync(kind == CallKind.Write ? Effect.Changes : Effect.None, Run, cancellationToken));
        }
        finally
        {
            idle.Enqueue(connection);
        }

        Task<T> Run(EndpointChannel channel, CallOptions options) => call(channel.Invoker, options);
    }

    /// <summary>Closes the connections; the calls must have ended.</summary>
    public void Dispose()
    {
        while (idle.TryDequeue(out var connection))
        {
            connection.Dispose();
        }
    }

    // Each begins at another endpoint, so that all have calls.
    private StoreConnection Open()
    {
        var first = Interlocked.Increment(ref opened) % endpoints.Count;
        return new([.. endpoints.Skip(first), .. endpoints.Take(first)], Timeout);
    }
}
