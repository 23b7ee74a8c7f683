using Grpc.Core;
using Paxos.Consensus.Links;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// The outgoing stream to one process. It is opened when there is a message to send, and opened again after a failure, with growing delays;
/// while it cannot be opened, queued messages are lost.
/// </summary>
internal sealed partial class PeerLink : IAsyncDisposable
{
    /// <summary>The trailer that tells a rejected node the address of the other node of its name.</summary>
    public const string DuplicateNameTrailer = "paxos-namesake";

    /// <summary>The header with the hash of the sender's cluster token, if it has one.</summary>
    public const string TokenHeader = "paxos-cluster-token";

    /// <summary>The status by which a receiver asks for a new connection, with the sender's current certificate.</summary>
    public const StatusCode ReconnectCode = StatusCode.Aborted;

    /// <summary>After this many consecutive connections close without a response, the peer counts as refusing, not as stopping.</summary>
    private const int SilentClosesMax = 3;

    private readonly string name;
    private readonly LinkContext context;
    private readonly LinkOpener opener;
    private readonly PeerMeter meter;
    private readonly ILogger logger;
    private readonly CancellationTokenSource stopping = new();
    private readonly Task runLoop;
    private volatile FrameStream? openStream;

    // The next stream, opened ahead of time after a certificate change; null otherwise.
    private PeerCall? replacement;
    private int silentCloses;

    /// <summary>Starts the link to the process <paramref name="name"/>.</summary>
    public PeerLink(string name, LinkContext context)
    {
        this.name = name;
        this.context = context;
        opener = new LinkOpener(name, context);
        Queue = new FrameQueue(context.Self, context.Budget, new LinkClock(context.TimeProvider));
        meter = context.Meters.ForPeer(name);
        logger = context.Logger;
        runLoop = Task.Run(() => RunAsync(stopping.Token));
    }

    private enum StreamEnd
    {
        /// <summary>It could not be opened, or was refused.</summary>
        Failed,

        /// <summary>It was open, and the other process is gone.</summary>
        Lost,

        /// <summary>A certificate was renewed or is distrusted, or another node was at the address. Both processes run.</summary>
        Replaced,
    }

    /// <summary>The messages that wait to be sent.</summary>
    public FrameQueue Queue { get; }

    /// <summary>Whether nothing waits and nothing is being written.</summary>
    public bool IsIdle => openStream?.IsIdle ?? Queue.IsEmpty;

    /// <summary>Queues a message, or loses it when the queue is full.</summary>
    public void Send(Envelope envelope, GatherList encoded) =>
        meter.OnSent(envelope.Message, Queue.TryAdd(envelope, encoded) ? encoded.Length : 0);

    /// <summary>Sends what is queued, if the stream is open.</summary>
    public void Flush() => openStream?.Flush();

    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        await runLoop;
        replacement?.Dispose();
        stopping.Dispose();
    }

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        var backoff = PeerTimes.BackoffMinimum;
        try
        {
            while (true)
            {
                await (replacement is null ? Queue.WaitAsync(cancellationToken) : Task.CompletedTask);
                var outcome = await ConnectAndRunAsync(cancellationToken);
                backoff = outcome == StreamEnd.Failed ? backoff : PeerTimes.BackoffMinimum;
                if (outcome == StreamEnd.Replaced)
                {
                    continue;
                }

                Queue.Clear();
                meter.Failures.Add();
                await Task.Delay(backoff, context.TimeProvider, cancellationToken);

                // A learner that has waited for these in vain asks another node.
                Queue.Clear(Lane.CatchUp);
                backoff = TimeSpan.FromTicks(Math.Min(backoff.Ticks * 2, PeerTimes.BackoffMaximum.Ticks));
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The process is shutting down.
        }
#pragma warning disable CA1031 // The top of the task: nothing awaits it before the process stops.
        catch (Exception bug)
#pragma warning restore CA1031
        {
            context.OnBug(bug);
        }
    }

    private async Task<StreamEnd> ConnectAndRunAsync(CancellationToken cancellationToken)
    {
        if (context.Addresses.Find(name) is not { } address)
        {
            return StreamEnd.Failed;
        }

        try
        {
            using var dialled = replacement ?? await opener.DialAsync(cancellationToken);
            replacement = null;
            return await RunStreamAsync(dialled, cancellationToken);
        }
        catch (PeerRefusedException refusal)
        {
            context.Refusals.Set(name, refusal.Status.Detail);
            if (context.Throttle.TryEnter($"Refused {name}", out var suppressed))
            {
                LogRefused(name, refusal.Status.Detail, suppressed);
            }
        }
        catch (RpcException failure)
        {
            ForgetRefusal();
            LogUnreachable(name, address, failure.Status.Detail);
        }

        return StreamEnd.Failed;
    }

    /// <summary>Keeps the stream open until it breaks or is replaced.</summary>
    private async Task<StreamEnd> RunStreamAsync(PeerCall dialled, CancellationToken cancellationToken)
    {
        var isOpen = false;
        var connection = dialled.Connection;
        var address = connection.Address;
        try
        {
            await dialled.OpenAsync(cancellationToken).WaitAsync(PeerTimes.AcceptTimeout, context.TimeProvider, cancellationToken);
            isOpen = true;
            ForgetRefusal();
            LogOpened(name, address);
            if (await WriteAsync(dialled, cancellationToken))
            {
                return StreamEnd.Replaced;
            }
        }
        catch (Exception failure) when (PeerCall.IsBroken(failure))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var rejection = await ReadRejectionAsync(dialled, failure);
            if (rejection.Trailers.GetValue(DuplicateNameTrailer) is { } duplicateAddress)
            {
                context.OnDuplicateName(duplicateAddress);
            }

            if (!isOpen && failure is not TimeoutException && ++silentCloses >= SilentClosesMax)
            {
                throw new PeerRefusedException(connection.ExplainClose(name, context.Self.Name));
            }

            return NeedsReplacing(dialled) || (connection.Identity is not null && rejection.StatusCode == ReconnectCode)
                ? StreamEnd.Replaced
                : OnBroken(address, isOpen, rejection.Status);
        }

        // The other process closes the stream when it stops.
        context.OnLost(name);
        return StreamEnd.Lost;
    }

    // Makes the stream available to Flush, and waits until it ends. With TLS it also polls for a certificate change, and then opens the
    // next stream before closing this one: all links change at about the same time, and on a busy machine a pause for their handshakes
    // could exceed the election timeout. A stream to another node than this link's ends at the first poll.
    // Returns whether another stream takes its place.
    private async Task<bool> WriteAsync(PeerCall dialled, CancellationToken cancellationToken)
    {
        var stream = openStream = new FrameStream(dialled, Queue);
        var isToNode = opener.IsToNode(dialled);
        try
        {
            if (isToNode)
            {
                context.Addresses.OnLinked(name, dialled.Connection.Address);
            }

            stream.Open();
            var ended = stream.UntilEndedAsync();
            while ((dialled.Connection.Identity is not null || !isToNode)
                && await Task.WhenAny(ended, Task.Delay(PeerTimes.RenewalInterval, context.TimeProvider, CancellationToken.None)) != ended)
            {
                if (isToNode && !dialled.IsDistrusted && dialled.Certificate == context.Dialler.Certificate)
                {
                    continue;
                }

                replacement = isToNode ? await TryOpenAsync(dialled.Connection.Address, cancellationToken) : null;
                if (!isToNode || NeedsReplacing(dialled))
                {
                    // Close gracefully: after an abrupt close the receiver would consider this node dead, and might start an election.
                    stream.End();
                    await ended.WaitAsync(PeerTimes.AcceptTimeout, context.TimeProvider, cancellationToken);
                    return true;
                }
            }

            await ended;
            return NeedsReplacing(dialled);
        }
        finally
        {
            context.Addresses.OnUnlinked(name);
            openStream = null;
            stream.Close();
        }
    }

    private bool NeedsReplacing(PeerCall dialled) => replacement is not null || dialled.IsDistrusted;

    private async Task<PeerCall?> TryOpenAsync(string address, CancellationToken cancellationToken)
    {
        PeerCall? next = null;
        try
        {
            next = await opener.DialAsync(cancellationToken);
            await next.OpenAsync(cancellationToken).WaitAsync(PeerTimes.AcceptTimeout, context.TimeProvider, cancellationToken);
            return next;
        }
        catch (Exception failure) when (PeerCall.IsBroken(failure))
        {
            next?.Dispose();
            LogUnreachable(name, address, failure.Message);
            return null;
        }
    }

    private void ForgetRefusal()
    {
        silentCloses = 0;
        context.Refusals.Clear(name);
    }

    private StreamEnd OnBroken(string address, bool wasOpen, Status status)
    {
        if (status.StatusCode == StatusCode.PermissionDenied)
        {
            throw new PeerRefusedException($"{name} at {address} refuses {context.Self.Name}. {status.Detail}");
        }

        if (status.StatusCode is StatusCode.InvalidArgument or StatusCode.FailedPrecondition or StatusCode.Unimplemented)
        {
            if (context.Throttle.TryEnter($"Refused {name}", out var suppressed))
            {
                LogRejected(name, address, status.StatusCode, status.Detail, suppressed);
            }

            return StreamEnd.Failed;
        }

        if (!wasOpen)
        {
            LogUnreachable(name, address, status.Detail);
            return StreamEnd.Failed;
        }

        // The kernel, or a ping without a response for seconds, shows that the other end is gone.
        LogLost(name, address);
        LogUnreachable(name, address, status.Detail);
        context.OnLost(name);
        return StreamEnd.Lost;
    }

    /// <summary>
    /// The status of the call itself is more precise than the exception of a write that failed because the call had ended.
    /// </summary>
    private async Task<RpcException> ReadRejectionAsync(PeerCall call, Exception failure)
    {
        if (failure is RpcException rpc)
        {
            return rpc;
        }

        try
        {
            await call.Ended.WaitAsync(PeerTimes.StatusTimeout, context.TimeProvider);
            return new RpcException(Status.DefaultSuccess);
        }
        catch (Exception ended) when (PeerCall.IsBroken(ended))
        {
            return ended as RpcException ?? new RpcException(new Status(StatusCode.Unknown, failure.Message));
        }
    }

    [LoggerMessage(2001, LogLevel.Debug, "Opened the stream to {Peer} at {Address}.")]
    private partial void LogOpened(string peer, string address);

    [LoggerMessage(2002, LogLevel.Information, "The stream to {Peer} at {Address} broke: that node has exited, or cannot be reached.")]
    private partial void LogLost(string peer, string address);

    [LoggerMessage(2003, LogLevel.Debug, "{Peer} at {Address} cannot be reached: {Detail}")]
    private partial void LogUnreachable(string peer, string address, string detail);

    [LoggerMessage(2005, LogLevel.Warning, "No link to {Peer}: {Reason} ({Suppressed} more not logged.)")]
    private partial void LogRefused(string peer, string reason, long suppressed);

    [LoggerMessage(
        2004, LogLevel.Warning, "{Peer} at {Address} rejects this node's messages with {Status}: {Detail} ({Suppressed} more not logged.)")]
    private partial void LogRejected(string peer, string address, StatusCode status, string detail, long suppressed);
}
