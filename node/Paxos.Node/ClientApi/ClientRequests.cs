using System.Collections.Concurrent;
using Paxos.Node.Connections;
using Paxos.Node.Loop;
using Paxos.Node.Monitoring;
using Paxos.Protocol;
using Paxos.Protocol.Messages;

namespace Paxos.Node.ClientApi;

/// <summary>
/// Passes applications' requests to the client role and its responses back. Requests come from any thread; a response comes from the thread
/// that runs the roles, and no handler continues on that thread.
/// </summary>
internal sealed class ClientRequests(Inbox inbox, NodeId client, TimeProvider timeProvider)
{
    /// <summary>
    /// Requests that may wait. The role itself refuses requests beyond 8,192; this bound is higher, because the role knows the reason.
    /// </summary>
    public const int PendingMax = NodePorts.StreamsMax;

    /// <summary>A node that has found no leader after this time is not starting but cut off, and callers should go elsewhere.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromSeconds(10);

    private readonly TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentDictionary<ulong, TaskCompletionSource<ClientResponse>> pending = new();
    private ulong lastId;
    private int pendingCount;
    private int watchCount;
    private int writeCount;
    private long failedWrites;
    private long startedAt = timeProvider.GetTimestamp();
    private long total;
    private long failures;
    private volatile ClusterHealth? health;
    private volatile bool hasJoined;
    private volatile bool isHeld;
    private volatile bool isStopping;

    /// <summary>Requests that wait for a response.</summary>
    public int PendingCount => Volatile.Read(ref pendingCount);

    public int PendingWrites => Volatile.Read(ref writeCount);

    public long FailedWrites => Interlocked.Read(ref failedWrites);

    /// <summary>Whether the role has ever found a leader and a learner.</summary>
    public bool HasJoined => hasJoined;

    /// <summary>Whether applications are kept away as at a start, because the node fills the store.</summary>
    public bool IsHeld { get => isHeld; set => isHeld = value; }

    public bool IsOpen => hasJoined && !isHeld;

    /// <summary>Requests since the start.</summary>
    public long Total => Interlocked.Read(ref total);

    /// <summary>Requests since the start that were not done.</summary>
    public long Failures => Interlocked.Read(ref failures);

    /// <summary>The cluster's health, which callers get as the reason of a failure. Null before the first report.</summary>
    public ClusterHealth? Health
    {
        get => health;
        set => health = value;
    }

    /// <summary>Sends an encoded operation of the store to the client role.</summary>
    /// <param name="deadline">How long the role may try.</param>
    /// <param name="cancellationToken">Ends the wait; the operation may still happen.</param>
    public Task<ClientResponse> SendAsync(
        ReadOnlyMemory<byte> operation, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken) => isHeld
            ? Task.FromResult(new ClientResponse(0, ClientResponseKind.Unavailable, default, "this node loads restored data"))
            : SendDespiteHoldAsync(operation, kind, deadline, cancellationToken);

    /// <summary>The same for whoever fills the store.</summary>
    public async Task<ClientResponse> SendDespiteHoldAsync(
        ReadOnlyMemory<byte> operation, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref total);
        var request = new ClientRequest(Interlocked.Increment(ref lastId), operation, kind, (long)deadline.TotalMilliseconds);
        var watches = kind == RequestKind.Watch ? 1 : 0;
        var writes = kind == RequestKind.Write ? 1 : 0;

        // Handlers continue on the thread pool, so that their work does not delay the roles.
        var waiting = new TaskCompletionSource<ClientResponse>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            pending[request.RequestId] = waiting;
            Interlocked.Add(ref watchCount, watches);
            Interlocked.Add(ref writeCount, writes);
            if (Post(request, Interlocked.Increment(ref pendingCount)) is { } rejection)
            {
                return Count(rejection, writes);
            }

            // A lone request must not pay for another turn of the thread pool.
            if (PendingCount - Volatile.Read(ref watchCount) > 1)
            {
                inbox.AnnounceSoon();
            }
            else
            {
                inbox.Announce();
            }

            await using var registration = cancellationToken.UnsafeRegister(
                static (source, token) => ((TaskCompletionSource<ClientResponse>)source!).TrySetCanceled(token), waiting);
            return Count(await waiting.Task, writes);
        }
        finally
        {
            pending.TryRemove(request.RequestId, out _);
            Interlocked.Decrement(ref pendingCount);
            Interlocked.Add(ref watchCount, -watches);
            Interlocked.Add(ref writeCount, -writes);
        }
    }

    /// <summary>
    /// Accepts requests from now on, because the role has found a leader and a learner. Before that each request is rejected at once,
    /// because another client node would answer it sooner. Later the role lets requests wait, because an election is soon over.
    /// </summary>
    public void Open()
    {
        hasJoined = true;
        if (!isHeld)
        {
            started.TrySetResult();
        }
    }

    /// <summary>Begins the <see cref="StartTime"/>, of which reading the disks is no part.</summary>
    public void OnDisksRead() => startedAt = timeProvider.GetTimestamp();

    /// <summary>Waits until the node accepts requests or stops, but not beyond the <see cref="StartTime"/>.</summary>
    /// <returns>What is left of <paramref name="deadline"/>.</returns>
    public async Task<TimeSpan> WaitForStartAsync(TimeSpan deadline, CancellationToken cancellationToken)
    {
        var now = timeProvider.GetTimestamp();
        var ticks = Math.Clamp((StartTime - timeProvider.GetElapsedTime(startedAt, now)).Ticks, 0, deadline.Ticks);
        await await Task.WhenAny(started.Task, Task.Delay(TimeSpan.FromTicks(ticks), timeProvider, cancellationToken));
        return TimeSpan.FromMilliseconds(Math.Max(1, (deadline - timeProvider.GetElapsedTime(now)).TotalMilliseconds));
    }

    /// <summary>Returns a response to its request; without one that still waits, it is dropped.</summary>
    public void Complete(ClientResponse response)
    {
        if (pending.TryRemove(response.RequestId, out var waiting))
        {
            waiting.TrySetResult(response);
        }
    }

    /// <summary>
    /// Rejects new requests, and waits at most <paramref name="timeout"/> for those under way. It does not wait for watches, which wait for
    /// changes and continue at another node.
    /// </summary>
    public async Task DrainAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        isStopping = true;
        started.TrySetResult();
        var start = timeProvider.GetTimestamp();
        while (PendingCount > Volatile.Read(ref watchCount) && timeProvider.GetElapsedTime(start) < timeout)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), timeProvider, cancellationToken);
        }

        foreach (var id in pending.Keys)
        {
            Complete(new ClientResponse(id, ClientResponseKind.ResultUnknown, default, "this node stops"));
        }
    }

    /// <returns>The rejection; null when the role got the request.</returns>
    private ClientResponse? Post(ClientRequest request, int count)
    {
        var (kind, reason) =
            !hasJoined ? (ClientResponseKind.Unavailable, "this node starts and has not found leader and learner")
            : count > PendingMax ? (ClientResponseKind.Overloaded, $"{PendingMax} requests wait at this node")

            // The request was counted before this check: either the drain waits for it, or it is rejected here.
            : isStopping ? (ClientResponseKind.Unavailable, "this node stops")
            : !inbox.TryPost(new Envelope(NodeId.Host, client, 0, 0, request), request.Operation.Length)
                ? (ClientResponseKind.Overloaded, "this node's inbox is full")
            : (ClientResponseKind.Done, string.Empty);
        return kind == ClientResponseKind.Done ? null : new ClientResponse(request.RequestId, kind, default, reason);
    }

    private ClientResponse Count(ClientResponse response, int writes)
    {
        if (response.Kind != ClientResponseKind.Done)
        {
            Interlocked.Increment(ref failures);
            Interlocked.Add(ref failedWrites, writes);
        }

        return response;
    }
}
