using System.Net;
using System.Threading.Channels;
using Microsoft.AspNetCore.Connections;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// A Kestrel listener without a port: it accepts the connections that another listener of the process hands over. Kestrel's settings are
/// fixed per listener or server, so this is how a connection gets different ones: HTTP/1.1 on a gRPC client port, or larger HTTP/2 windows
/// on the peer port.
/// </summary>
internal sealed class HandedConnections(EndPoint endpoint) : IConnectionListenerFactory
{
    /// <summary>Connections that may wait for this listener, which accepts each at once.</summary>
    private const int WaitingMax = 1_000;

    private readonly Channel<ConnectionContext> waiting = Channel.CreateBounded<ConnectionContext>(WaitingMax);

    public EndPoint EndPoint => endpoint;

    /// <summary>An end point for such a listener.</summary>
    public static EndPoint Named(string name) => new NamedEndPoint(name);

    /// <summary>Hands a connection over, and returns when it has been served.</summary>
    public async Task ServeAsync(ConnectionContext connection)
    {
        var handed = new HandedConnection(connection);
        if (waiting.Writer.TryWrite(handed))
        {
            await handed.Ended;
        }
        else
        {
            connection.Abort(new ConnectionAbortedException("The node is shutting down, or too many connections were opened at once."));
        }
    }

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default) =>
        ValueTask.FromResult<IConnectionListener>(new Listener(endpoint, waiting));

    private sealed class Listener(EndPoint endpoint, Channel<ConnectionContext> waiting) : IConnectionListener
    {
        public EndPoint EndPoint => endpoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
            await waiting.Reader.WaitToReadAsync(cancellationToken) && waiting.Reader.TryRead(out var connection) ? connection : null;

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
        {
            waiting.Writer.TryComplete();
            return ValueTask.CompletedTask;
        }

        public ValueTask DisposeAsync() => UnbindAsync();
    }

    private sealed class NamedEndPoint(string name) : EndPoint
    {
        public override string ToString() => name;
    }

    /// <summary>Wraps a connection that the original listener still owns. Disposing it only signals that serving has finished.</summary>
    private sealed class HandedConnection(ConnectionContext accepted) : DelegatingConnection(accepted)
    {
        private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Ended => ended.Task;

        public override ValueTask DisposeAsync()
        {
            ended.TrySetResult();
            return base.DisposeAsync();
        }
    }
}
