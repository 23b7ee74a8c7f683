using System.Collections.Concurrent;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Node.Network.Connections;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Metering;
using Paxos.Protocol;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Messages;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// Passes applications' requests to the client role (the state machine that sends them to the leader or a learner), and its responses back.
/// Requests come from any thread, and go through the event loop's inbox. Responses come from the event loop's thread, but callers'
/// continuations never run on it.
/// </summary>
/// <remarks>
/// A request is first offered to the fair-queueing scheduler, which lets it through, queues it or refuses it. Once let through, it is
/// posted to the inbox and stays in <c>pending</c> until the response with its id arrives. Each response frees capacity, so the next queued
/// requests are posted then. A request that is still queued after three quarters of its timeout fails without being sent.
/// </remarks>
internal sealed class ClientRequests(Inbox inbox, NodeId client, TimeProvider timeProvider) : IHostMessageHandler
{
    /// <summary>
    /// The maximum number of pending requests. Urgent ones, such as lease renewals, have extra capacity: <see
    /// cref="RequestLanes.ReservedPlaces"/>.
    /// </summary>
    public const int PendingMax = NodePorts.StreamsMax;

    /// <summary>
    /// The startup grace period. A node without a leader after this time is presumed partitioned, so calls stop waiting for it.
    /// </summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromSeconds(10);

    private const string InboxFullReason = "this node's receive queue is full";

    // A write may wait four times: for a full pipeline, for its session to open, for a metadata sync, and for its own batch's sync.
    private const int WriteLatencyFactor = 4;
    private const long AllowanceSecondsMax = 30;

    // A write takes about 3 s with syncs of 1 s and round trips of 400 ms.
    private static readonly TimeSpan UnmeasuredAllowance = TimeSpan.FromSeconds(WriteLatencyFactor * 3);

    private readonly RequestScheduler scheduler = new(timeProvider);
    private readonly TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentDictionary<ulong, ScheduledRequest> pending = new();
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

    /// <summary>Reserves store capacity for writes that enlarge the store.</summary>
    public WriteGate Writes { get; init; } = new(timeProvider);

    public ReplicaGate Replica { get; init; } = new(hasSource: false);

    /// <summary>The configured time after which a silent leader is replaced.</summary>
    public TimeSpan ElectionTimeout { get; init; }

    /// <summary>
    /// The extra time added to request timeouts on a slow cluster: a multiple of the recent write latency, plus twice the amount by which
    /// the election timeout exceeds etcd's default. Rounded down to seconds, so it is zero on a fast cluster.
    /// </summary>
    public TimeSpan Allowance => TimeSpan.FromSeconds(
        Math.Min((long)(WriteLatencyFactor * scheduler.WriteTime.TotalSeconds), AllowanceSecondsMax)
        + Math.Max(0, (long)(2 * (ElectionTimeout.TotalSeconds - 1))));

    /// <summary>
    /// The extra timeout for writes. Until a write's latency has been measured, a writable cluster is assumed to be slow: otherwise a
    /// timeout that is too short for the first write would never grow.
    /// </summary>
    public TimeSpan WriteAllowance => Allowance
        + (scheduler.WriteTime == TimeSpan.Zero && Health?.State < ClusterHealthState.ReadsOnly ? UnmeasuredAllowance : TimeSpan.Zero);

    /// <summary>How long requests in flight may take when the process stops. The whole stop must fit into a pod's grace period.</summary>
    public TimeSpan DrainTimeout => TimeSpan.FromSeconds(Math.Min(2 + Allowance.TotalSeconds, 6));

    /// <summary>The recent load.</summary>
    public TrafficMeter Traffic { get; } = new(timeProvider);

    /// <summary>Requests that wait for a response.</summary>
    public int PendingCount => Volatile.Read(ref pendingCount);

    public int PendingWrites => Volatile.Read(ref writeCount);

    public long FailedWrites => Interlocked.Read(ref failedWrites);

    /// <summary>Whether requests are refused as during startup, for example while the store is being restored.</summary>
    public bool IsHeld { get => isHeld; set => isHeld = value; }

    /// <summary>Whether the node accepts requests.</summary>
    public bool IsOpen => hasJoined && !isHeld;

    /// <summary>Requests since the start.</summary>
    public long Total => Interlocked.Read(ref total);

    /// <summary>Requests since the start that failed.</summary>
    public long Failures => Interlocked.Read(ref failures);

    /// <summary>The cluster's health, which callers get as the reason of a failure. Null before the first report.</summary>
    public ClusterHealth? Health
    {
        get => health;
        set => health = value;
    }

    /// <summary>Sends an encoded store operation to the client role, subject to fair queueing.</summary>
    /// <param name="deadline">How long the request may wait, and the role may try.</param>
    /// <param name="cancellationToken">Ends the wait; the operation may still happen.</param>
    public Task<ClientResponse> SendAsync(
        ReadOnlyMemory<byte> operation, RequestKind kind, TimeSpan deadline, Requester requester, CancellationToken cancellationToken)
    {
        if (!isHeld)
        {
            return RunAsync(operation, kind, deadline, requester, cancellationToken);
        }

        // Releases the store capacity that was reserved for this write.
        Writes.End(requester.Growth);
        return Task.FromResult(new ClientResponse(0, ClientResponseKind.Unavailable, default, "this node is loading restored data"));
    }

    /// <summary>
    /// Accepts requests from now on, because the role has found a leader and a learner. Before that each request is rejected at once,
    /// because another client node would serve it sooner. Later the role lets requests wait, because an election is soon over.
    /// </summary>
    public void Open()
    {
        hasJoined = true;
        if (!isHeld)
        {
            started.TrySetResult();
        }
    }

    /// <summary>Restarts the <see cref="StartTime"/>, so that it excludes recovery from the disks.</summary>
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

    public bool TryHandle(NodeId from, Message message)
    {
        if (message is not ClientResponse response)
        {
            return false;
        }

        Complete(response);
        return true;
    }

    /// <summary>Completes the pending request that a response belongs to; drops the response if there is no such request.</summary>
    public void Complete(ClientResponse response)
    {
        if (pending.TryRemove(response.RequestId, out var request))
        {
            Finish(request, response);
        }
    }

    /// <summary>
    /// Rejects new requests, and waits at most <paramref name="timeout"/> for those in flight. It does not wait for watches, which wait
    /// for changes and continue at another node.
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

        foreach (var request in scheduler.FindWaiting().Where(scheduler.TryWithdraw))
        {
            request.TrySetResult(Reject(request, ClientResponseKind.Unavailable, "this node is shutting down"));
        }

        foreach (var id in pending.Keys)
        {
            Complete(new ClientResponse(id, ClientResponseKind.ResultUnknown, default, "this node is shutting down"));
        }
    }

    private static ClientResponse Reject(ScheduledRequest request, ClientResponseKind kind, string reason) =>
        new(request.Request.RequestId, kind, default, reason);

    private async Task<ClientResponse> RunAsync(
        ReadOnlyMemory<byte> operation, RequestKind kind, TimeSpan deadline, Requester requester, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref total);
        var request = new ScheduledRequest(
            new ClientRequest(Interlocked.Increment(ref lastId), operation, kind, (long)deadline.TotalMilliseconds)
            {
                IsUrgent = requester.Class >= RequestClass.Cleanup,
            },
            requester);
        var watches = kind == RequestKind.Watch ? 1 : 0;
        var writes = kind == RequestKind.Write ? 1 : 0;
        using var clusterWait = requester.Trace?.Measure(CallWait.Cluster);
        try
        {
            Interlocked.Add(ref watchCount, watches);
            Interlocked.Add(ref writeCount, writes);
            using var queueTimer =
                SendOrQueue(request, Interlocked.Increment(ref pendingCount)) ? StartQueueTimer(request, deadline) : null;
            await using var registration = cancellationToken.UnsafeRegister(
                static (source, token) => ((ScheduledRequest)source!).TrySetCanceled(token), request);
            return CountIfFailed(await request.Task, writes);
        }
        finally
        {
            if (request.Task.IsCanceled)
            {
                OnCancelled(request);
            }

            requester.Trace?.Add(CallWait.Queue, scheduler.FindQueueTime(request));
            Writes.End(requester.Growth);
            Interlocked.Decrement(ref pendingCount);
            Interlocked.Add(ref watchCount, -watches);
            Interlocked.Add(ref writeCount, -writes);
        }
    }

    /// <returns>Whether the request was queued.</returns>
    private bool SendOrQueue(ScheduledRequest request, int count)
    {
        // The request was counted before this check: either the drain waits for it, or it is rejected here.
        if (!hasJoined || isStopping)
        {
            var reason = hasJoined ? "this node is shutting down" : "this node is starting and has not found a leader and a learner yet";
            request.SetResult(Reject(request, ClientResponseKind.Unavailable, reason));
            return false;
        }

        var arrival = scheduler.Add(request, isNodeFull: count > PendingMax);
        if (arrival == Arrival.Refused)
        {
            request.SetResult(Reject(request, ClientResponseKind.Overloaded, $"{PendingMax} requests are pending at this node"));
        }
        else if (arrival == Arrival.Sent && !TryPost(request))
        {
            Finish(request, Reject(request, ClientResponseKind.Overloaded, InboxFullReason));
        }
        else if (arrival == Arrival.Sent && count - Volatile.Read(ref watchCount) > 1)
        {
            inbox.AnnounceSoon();
        }
        else if (arrival == Arrival.Sent)
        {
            // Wake the event loop directly for a lone request. AnnounceSoon, above, batches wake-ups through the thread pool.
            inbox.Announce();
        }

        return arrival == Arrival.Waits;
    }

    // A write sent just before its deadline would end with an unknown result, so a quarter of the time is kept for the cluster.
    private ITimer StartQueueTimer(ScheduledRequest request, TimeSpan deadline) =>
        timeProvider.CreateTimer(_ => OnQueueTimeout(request, deadline * 0.75), state: null, deadline * 0.75, Timeout.InfiniteTimeSpan);

    // If the request's queue (lane) got a response while it waited, the node is overloaded. Otherwise the cluster is unavailable.
    private void OnQueueTimeout(ScheduledRequest request, TimeSpan waited)
    {
        if (scheduler.TryWithdraw(request))
        {
            request.TrySetResult(request.Lane!.AnsweredAt > request.Since
                ? Reject(request, ClientResponseKind.Overloaded, $"the request was still queued after {(long)waited.TotalMilliseconds} ms")
                : Reject(request, ClientResponseKind.Unavailable, "the requests queued before this one got no response in time"));
        }
    }

    // A sent request counts against the in-flight limit until its response arrives, or callers could jump the queue by cancelling.
    private void OnCancelled(ScheduledRequest request)
    {
        if (!scheduler.TryWithdraw(request) && request.Lane is null)
        {
            pending.TryRemove(request.Request.RequestId, out _);
        }
    }

    // False if the inbox is full and the caller must fail the request. If a shutdown or a cancellation has already removed it from the
    // pending requests, there is nothing left to fail.
    private bool TryPost(ScheduledRequest scheduled)
    {
        var request = scheduled.Request;
        pending[request.RequestId] = scheduled;
        return inbox.TryPost(new Envelope(NodeId.Host, client, 0, 0, request), request.Operation.Length)
            || !pending.TryRemove(request.RequestId, out _);
    }

    private void Finish(ScheduledRequest request, ClientResponse response)
    {
        var readyToSend = scheduler.Finish(request, response);
        request.TrySetResult(response);
        if (readyToSend is null)
        {
            return;
        }

        for (var index = 0; index < readyToSend.Count; index++)
        {
            if (readyToSend[index] is var next && !TryPost(next))
            {
                var rejection = Reject(next, ClientResponseKind.Overloaded, InboxFullReason);
                readyToSend.AddRange(scheduler.Finish(next, rejection) ?? []);
                next.TrySetResult(rejection);
            }
        }

        inbox.AnnounceSoon();
    }

    private ClientResponse CountIfFailed(ClientResponse response, int writes)
    {
        if (response.Kind != ClientResponseKind.Done)
        {
            Interlocked.Increment(ref failures);
            Interlocked.Add(ref failedWrites, writes);
        }

        return response;
    }
}
