using System.Collections.Concurrent;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Node.FlowControl.Scheduling;
using Paxos.Node.Network.Connections;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;

namespace Paxos.Node.ClientApi.Requests;

/// <summary>
/// Passes applications' requests to the client role (the state machine that sends them to the leader or a learner), and its responses back.
/// Requests come from any thread, and go through the event loop's inbox. Responses come from the event loop's thread, but callers'
/// continuations never run on it.
/// </summary>
/// <remarks>
/// A request is first offered to the fair-queueing scheduler, which lets it through, queues it or refuses it. Once let through, it is
/// posted to the inbox and stays in <c>pending</c> until the response with its id arrives. Each response frees capacity, so the next queued
/// requests are posted then. A request that is still queued after three quarters of its timeout fails without being sent. A write that
/// the client role finds heavy comes back unsent, and is offered to the scheduler again with its work.
/// </remarks>
internal sealed class ClientRequests(Inbox inbox, NodeId client, NodeGate node, WriteGate credit, TimeProvider timeProvider)
    : IHostMessageHandler
{
    /// <summary>
    /// The maximum number of pending requests. Urgent ones, such as lease renewals, have extra capacity: <see
    /// cref="RequestLanes.ReservedPlaces"/>.
    /// </summary>
    public const int PendingMax = NodePorts.StreamsMax;

    private const string InboxFullReason = "this node's receive queue is full";

    private readonly RequestScheduler scheduler = new(timeProvider);
    private readonly ConcurrentDictionary<ulong, ScheduledRequest> pending = new();
    private ITimer? pauseTimer;
    private ulong lastId;
    private int pendingCount;
    private int watchCount;
    private int writeCount;
    private long failedWrites;
    private long total;
    private long failures;

    /// <summary>The configured time after which a silent leader is replaced.</summary>
    public TimeSpan ElectionTimeout { get; init; }

    public RequestTimeouts Timeouts => new(scheduler.WriteTime, ElectionTimeout, node.IsRoleReady);

    /// <summary>Requests that wait for a response.</summary>
    public int PendingCount => Volatile.Read(ref pendingCount);

    /// <summary>Those of them that wait for their turn.</summary>
    public int QueuedCount => scheduler.FindWaiting().Count;

    public int PendingWrites => Volatile.Read(ref writeCount);

    public CostlyCallers CostlyCallers => scheduler.CostlyCallers;

    public long FailedWrites => Interlocked.Read(ref failedWrites);

    /// <summary>Requests since the start.</summary>
    public long Total => Interlocked.Read(ref total);

    /// <summary>Requests since the start that failed.</summary>
    public long Failures => Interlocked.Read(ref failures);

    /// <summary>Sends an encoded store operation to the client role, subject to fair queueing.</summary>
    /// <param name="deadline">How long the request may wait, and the role may try.</param>
    /// <param name="cancellationToken">Ends the wait; the operation may still happen.</param>
    public async Task<ClientResponse> SendAsync(
        ReadOnlyMemory<byte> operation, RequestKind kind, TimeSpan deadline, Requester requester, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref total);
        var request = new ScheduledRequest(
            new ClientRequest(Interlocked.Increment(ref lastId), operation, kind, (long)deadline.TotalMilliseconds)
            {
                IsUrgent = requester.Class >= RequestClass.Cleanup,
                Weighable = kind == RequestKind.Write ? requester.Weighable : null,
            },
            requester);
        var watches = kind == RequestKind.Watch ? 1 : 0;
        var writes = kind == RequestKind.Write ? 1 : 0;
        using var clusterWait = requester.Trace?.Measure(CallWait.Cluster);
        try
        {
            Interlocked.Add(ref watchCount, watches);
            Interlocked.Add(ref writeCount, writes);
            var count = Interlocked.Increment(ref pendingCount);
            var start = request.Request.Weighable is null ? 0 : timeProvider.GetTimestamp();
            for (var left = deadline; ; count = 1)
            {
                using var queueTimer = SendOrQueue(request, count) ? StartQueueTimer(request, left) : null;
                await using var registration = cancellationToken.UnsafeRegister(
                    static (source, token) => ((ScheduledRequest)source!).TrySetCanceled(token), request);
                var response = await request.Task;
                if (response.Kind != ClientResponseKind.Heavy)
                {
                    return CountIfFailed(response, writes);
                }

                // It keeps its place among the pending requests, so a full node does not refuse it now.
                cancellationToken.ThrowIfCancellationRequested();
                requester.Trace?.Add(CallWait.Queue, scheduler.FindQueueTime(request));
                left = RequestTimeouts.Left(deadline, timeProvider.GetElapsedTime(start));
                var heavy = request.Request with { Visits = response.Visits, DeadlineMilliseconds = (long)left.TotalMilliseconds };
                request = new ScheduledRequest(heavy, requester) { HasHadTurn = request.Visits > 0 };
            }
        }
        finally
        {
            if (request.Task.IsCanceled)
            {
                OnCancelled(request);
            }

            requester.Trace?.Add(CallWait.Queue, scheduler.FindQueueTime(request));
            credit.End(requester.Growth);
            Interlocked.Decrement(ref pendingCount);
            Interlocked.Add(ref watchCount, -watches);
            Interlocked.Add(ref writeCount, -writes);
        }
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
        node.Stop();
        var start = timeProvider.GetTimestamp();
        while (PendingCount > Volatile.Read(ref watchCount) && timeProvider.GetElapsedTime(start) < timeout)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(10), timeProvider, cancellationToken);
        }

        foreach (var request in scheduler.FindWaiting().Where(scheduler.TryWithdraw))
        {
            request.TrySetResult(Reject(request, ClientResponseKind.Unavailable, NodeGate.StoppingReason));
        }

        foreach (var id in pending.Keys)
        {
            Complete(new ClientResponse(id, ClientResponseKind.ResultUnknown, default, NodeGate.StoppingReason));
        }
    }

    private static ClientResponse Reject(ScheduledRequest request, ClientResponseKind kind, string reason) =>
        new(request.Request.RequestId, kind, default, reason);

    /// <returns>Whether the request was queued.</returns>
    private bool SendOrQueue(ScheduledRequest request, int count)
    {
        // The request was counted before this check: either the drain waits for it, or it is rejected here.
        if (node.FindRefusal() is { } reason)
        {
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
            // The lane of heavy writes pauses, so an earlier response counts there too.
            var since = request.Visits > 0 ? request.Since - RequestTimeouts.Maximum : request.Since;
            request.TrySetResult(request.Lane!.AnsweredAt > since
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
        var readyToSend = scheduler.Finish(request, response, out var pause);
        request.TrySetResult(response);
        if (pause is { } time)
        {
            StartPauseTimer(request.Lane!, time);
        }

        Send(readyToSend);
    }

    // Only one lane pauses, and only once at a time.
    private void StartPauseTimer(Lane lane, TimeSpan pause)
    {
        pauseTimer?.Dispose();
        pauseTimer = timeProvider.CreateTimer(_ => Send(scheduler.Resume(lane)), state: null, pause, Timeout.InfiniteTimeSpan);
    }

    private void Send(List<ScheduledRequest>? readyToSend)
    {
        if (readyToSend is null)
        {
            return;
        }

        for (var index = 0; index < readyToSend.Count; index++)
        {
            if (readyToSend[index] is var next && !TryPost(next))
            {
                var rejection = Reject(next, ClientResponseKind.Overloaded, InboxFullReason);
                readyToSend.AddRange(scheduler.Finish(next, rejection, out _) ?? []);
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
