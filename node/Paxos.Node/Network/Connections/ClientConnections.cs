using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// The HTTP/2 connections of applications. A node that stops sends them GOAWAY while it still serves: gRPC clients then take their next
/// calls elsewhere, whereas a refused write is an error that etcd's clients do not retry. Thread-safe.
/// </summary>
internal sealed class ClientConnections(TimeProvider timeProvider)
{
    /// <summary>How long callers have to finish their calls: many round trips, and a pause of their garbage collector.</summary>
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private readonly HashSet<ConnectionContext> openConnections = [];
    private readonly List<IConnectionListener> listeners = [];
    private readonly TaskCompletionSource allClosed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool isClosing;

    /// <summary>Registers a client port, before the node runs.</summary>
    public IConnectionListener Add(IConnectionListener listener)
    {
        listeners.Add(listener);
        return listener;
    }

    public async Task RunAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        lock (gate)
        {
            openConnections.Add(connection);
            if (isClosing)
            {
                RequestClose(connection);
            }
        }

        try
        {
            await next(connection);
        }
        finally
        {
            lock (gate)
            {
                openConnections.Remove(connection);
                SignalIfAllClosed();
            }
        }
    }

    /// <summary>Stops listening, and sends GOAWAY on every connection.</summary>
    public async Task BeginCloseAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(listeners.Select(listener => listener.UnbindAsync(cancellationToken).AsTask()));
        ConnectionContext[] closing;
        lock (gate)
        {
            isClosing = true;
            closing = [.. openConnections];
            SignalIfAllClosed();
        }

        Array.ForEach(closing, RequestClose);
    }

    /// <summary>Waits until all connections are closed, or the timeout expires.</summary>
    public Task WaitForCloseAsync(CancellationToken cancellationToken) =>
        Task.WhenAny(allClosed.Task, Task.Delay(CloseTimeout, timeProvider, cancellationToken));

    /// <summary>Closes the connections that are still open.</summary>
    public void Abort()
    {
        ConnectionContext[] remaining;
        lock (gate)
        {
            remaining = [.. openConnections];
        }

        Array.ForEach(remaining, connection => connection.Abort(new ConnectionAbortedException("The node has stopped.")));
    }

    private static void RequestClose(ConnectionContext connection) =>
        connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.RequestClose();

    private void SignalIfAllClosed()
    {
        if (isClosing && openConnections.Count == 0)
        {
            allClosed.TrySetResult();
        }
    }
}
