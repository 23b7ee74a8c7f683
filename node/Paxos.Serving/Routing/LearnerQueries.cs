using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Serving.Routing;

/// <summary>The reads and watches that are pending at the learner. They are resent after a timeout, and when the learner changes.</summary>
internal sealed class LearnerQueries(ServingNode node, ClientRoutes routes)
{
    private readonly Queue<PendingRequest> sendQueue = new();
    private readonly SortedDictionary<ulong, PendingRequest> reads = [];
    private readonly ResendTimer readTimer = new(node);

    // Watches are numerous and long-lived, so their timers (resend or deadline) are sorted, and a tick visits only the expired ones.
    private readonly SortedDictionary<ulong, PendingRequest> watches = [];
    private readonly SortedSet<(Instant At, ulong RequestId)> watchTimers = [];

    public int ReadCount => reads.Count;

    public long ReadBytes { get; private set; }

    public int WatchCount => watches.Count;

    public void AddRead(ClientRequest request, Instant deadline)
    {
        var read = new PendingRequest(request, deadline) { Number = readTimer.NextNumber() };
        reads.Add(request.RequestId, read);
        ReadBytes += request.Operation.Length;
        QueueForSend(read);
    }

    public void AddWatch(ClientRequest request, Instant deadline)
    {
        if (watches.Count >= node.Options.WatchesMax)
        {
            routes.Fail(request, ClientResponseKind.Overloaded, $"{watches.Count} watches are pending at {node.Context.Name}");
            return;
        }

        var watch = new PendingRequest(request, deadline);
        watches.Add(request.RequestId, watch);
        SetTimer(watch, deadline);
        QueueForSend(watch);
    }

    /// <summary>Handles the result of a read or a watch.</summary>
    public void Complete(ulong requestId, QueryResponse response)
    {
        var read = RemoveRead(requestId);
        if (read is not null)
        {
            readTimer.OnResponse(read);
        }

        if ((read ?? RemoveWatch(requestId)) is { } query)
        {
            routes.Complete(query.Request, response.Changes is null ? response.Result : default, response.Changes);
        }
    }

    /// <summary>Fails the requests whose deadline has passed, and resends watches that were sent long ago.</summary>
    public void Expire()
    {
        ExpireReads();
        while (watchTimers.Count > 0 && node.Now.HasReached(watchTimers.Min.At))
        {
            var watch = watches[watchTimers.Min.RequestId];
            if (node.Now.HasReached(watch.Deadline))
            {
                RemoveWatch(watch.Request.RequestId);
                routes.Fail(watch.Request, ClientResponseKind.Unavailable, routes.TimeOutReason);
            }
            else
            {
                SetTimer(watch, watch.Deadline);
                QueueForSend(watch);
            }
        }
    }

    public void ResendLate()
    {
        if (reads.Count == 0)
        {
            return;
        }

        foreach (var read in reads.Values.Where(read => readTimer.IsLate(read, routes.Learner, routes.Learner)))
        {
            QueueForSend(read);
        }
    }

    public void ResendAll()
    {
        foreach (var query in reads.Values.Concat(watches.Values))
        {
            QueueForSend(query);
        }
    }

    public void Flush()
    {
        while (routes.Learner.Length > 0 && sendQueue.TryDequeue(out var query))
        {
            query.IsDue = false;
            if (watches.ContainsKey(query.Request.RequestId))
            {
                // The learner ends the watch a little before the deadline, so that its response arrives in time.
                SetTimer(query, node.Now.Plus(node.Options.WatchResendMilliseconds));
                var margin = 2 * (node.Options.ResendMilliseconds + node.Membership.RoundTripTo(routes.Learner));
                var wait = query.Deadline.Since(node.Now) - margin;
                routes.Query(routes.Learner, query.Request, RequestKind.Watch, Math.Max(wait, 0));
            }
            else if (reads.ContainsKey(query.Request.RequestId))
            {
                readTimer.OnSent(query);
                routes.Query(routes.Learner, query.Request, query.Request.Kind);
            }
        }
    }

    private void ExpireReads()
    {
        if (reads.Count == 0)
        {
            return;
        }

        foreach (var requestId in reads.Where(read => node.Now.HasReached(read.Value.Deadline)).Select(read => read.Key).ToArray())
        {
            routes.Fail(RemoveRead(requestId)!.Request, ClientResponseKind.Unavailable, routes.TimeOutReason);
        }
    }

    private void QueueForSend(PendingRequest query)
    {
        if (!query.IsDue)
        {
            query.IsDue = true;
            sendQueue.Enqueue(query);
        }
    }

    private void SetTimer(PendingRequest watch, Instant fireAt)
    {
        watchTimers.Remove((watch.SendAt, watch.Request.RequestId));
        watch.SendAt = fireAt.HasReached(watch.Deadline) ? watch.Deadline : fireAt;
        watchTimers.Add((watch.SendAt, watch.Request.RequestId));
    }

    private PendingRequest? RemoveRead(ulong requestId)
    {
        if (reads.Remove(requestId, out var read))
        {
            ReadBytes -= read.Request.Operation.Length;
        }

        return read;
    }

    private PendingRequest? RemoveWatch(ulong requestId)
    {
        if (watches.Remove(requestId, out var watch))
        {
            watchTimers.Remove((watch.SendAt, requestId));
        }

        return watch;
    }
}
