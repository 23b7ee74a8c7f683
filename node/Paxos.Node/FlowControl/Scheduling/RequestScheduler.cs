using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives.Scheduling;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;

namespace Paxos.Node.FlowControl.Scheduling;

/// <summary>
/// A client request's queueing state, and the task for its response. Continuations run on the thread pool, so that they never delay the
/// event loop.
/// </summary>
internal sealed class ScheduledRequest(ClientRequest request, Requester requester)
    : TaskCompletionSource<ClientResponse>(TaskCreationOptions.RunContinuationsAsynchronously), ILaneRequest
{
    /// <summary>The request. Its deadline is reduced by the time spent in the queue.</summary>
    public ClientRequest Request { get; set; } = request;

    public Requester Requester { get; } = requester;

    /// <summary>The user and connection whose fair share the request uses.</summary>
    public FlowId Flow => Requester.Flow;

    /// <summary>The queue for this kind of request; null for kinds that bypass fair queueing.</summary>
    public Lane? Lane { get; set; }

    /// <summary>The request's entry in the fair queue.</summary>
    public FairQueue<ILaneRequest>.Place? Place { get; set; }

    /// <summary>The request's cost in fair queueing: its size and, for a read, the expected size of the response.</summary>
    public long Bytes { get; set; }

    public TimeSpan Since { get; set; }

    /// <summary>The time spent in the queue; null until a queued request is sent.</summary>
    public TimeSpan? Queued { get; set; } = TimeSpan.Zero;

    public long Visits => Request.Visits;

    public bool HasHadTurn { get; init; }

    /// <summary>Deducts the time in the queue from the deadline of a request that is about to be sent.</summary>
    public void AdjustDeadline()
    {
        var left = Math.Max(1, Request.DeadlineMilliseconds - (long)Queued!.Value.TotalMilliseconds);
        var overtime = Math.Max(0, WorkLimits.FindPatienceMilliseconds(Visits) - left);
        if (left != Request.DeadlineMilliseconds || overtime > 0)
        {
            Request = Request with { DeadlineMilliseconds = left, OvertimeMilliseconds = overtime };
        }
    }
}

/// <summary>
/// Limits the requests that this node has in flight to the cluster, and queues the rest fairly between users and connections. Each request
/// kind (write, linearizable or serializable read) and priority class has its own queue, called a lane. <see cref="RequestLanes"/> makes
/// the decisions; this class adds locking and a clock, and measures write latency.
/// </summary>
internal sealed class RequestScheduler(TimeProvider timeProvider)
{
    // So that empty requests count too.
    private const int RequestOverheadBytes = 128;

    private readonly Lock gate = new();
    private readonly RequestLanes lanes = new();
    private readonly long startedAt = timeProvider.GetTimestamp();
    private readonly RecentMinimum writeTime = new();
    private TimeSpan writeSampledAt;

    public CostlyCallers CostlyCallers { get; } = new(timeProvider);

    /// <summary>How long the cluster has recently needed for a write, excluding queueing.</summary>
    public TimeSpan WriteTime => writeTime.Value;

    private TimeSpan Now => timeProvider.GetElapsedTime(startedAt);

    /// <summary>Decides whether a new request is sent at once, queued or refused.</summary>
    /// <param name="isNodeFull">Whether only the capacity reserved for urgent requests is left.</param>
    public Arrival Add(ScheduledRequest scheduled, bool isNodeFull)
    {
        // Watches are long polls, so they bypass the queue.
        var kind = scheduled.Request.Kind;
        var (connection, _, requestClass) = scheduled.Requester;
        if (kind > RequestKind.SerializableRead)
        {
            return isNodeFull ? Arrival.Refused : Arrival.Sent;
        }

        scheduled.Bytes =
            RequestOverheadBytes + scheduled.Request.Operation.Length + (kind == RequestKind.Write ? 0 : connection?.LastReadBytes ?? 0);
        scheduled.Since = Now;
        lock (gate)
        {
            var arrival = lanes.Add(scheduled, kind, requestClass, isAlone: connection is { Requests: 0 }, isNodeFull);
            connection?.Requests += arrival == Arrival.Refused ? 0 : 1;
            if (arrival == Arrival.Sent)
            {
                scheduled.AdjustDeadline();
            }

            return arrival;
        }
    }

    /// <summary>Removes a request from its queue; false if it is not queued.</summary>
    public bool TryWithdraw(ScheduledRequest request)
    {
        lock (gate)
        {
            if (!RequestLanes.TryWithdraw(request))
            {
                return false;
            }

            request.Requester.Connection?.Requests -= 1;
            return true;
        }
    }

    /// <summary>Completes a request that was sent.</summary>
    /// <param name="pause">If its lane pauses, the time after which the caller must <see cref="Resume"/> it.</param>
    /// <returns>The requests dequeued as a result, which the caller must send; null for none.</returns>
    public List<ScheduledRequest>? Finish(ScheduledRequest request, ClientResponse response, out TimeSpan? pause)
    {
        pause = null;
        if (request.Lane is not { } lane)
        {
            return null;
        }

        var now = Now;
        var connection = request.Requester.Connection;
        var isDone = response.Kind == ClientResponseKind.Done;
        var visits = isDone ? response.Visits : 0;
        lock (gate)
        {
            connection?.Requests -= 1;
            RequestLanes.Finish(request, isDone, now, visits);
            if (isDone)
            {
                if (request.Request.Kind != RequestKind.Write)
                {
                    connection?.LastReadBytes = response.Result.Length;
                }
                else if (request.Since >= writeSampledAt)
                {
                    // Writes that were in flight together count once, because they may all have waited for the same election.
                    writeSampledAt = now;
                    writeTime.Add(now - request.Since);
                }
            }

            pause = RequestLanes.PauseAfter(request, visits, CostlyCallers.NodeCount, now);
            if (lane.Pacer is { WasCostly: true })
            {
                CostlyCallers.Observe(request.Requester, now - request.Since, othersWait: lane.Waiting.Count > 0);
            }

            return TakeDue(lane, now);
        }
    }

    /// <summary>Ends a lane's pause, and returns the same as <see cref="Finish"/>.</summary>
    public List<ScheduledRequest>? Resume(Lane lane)
    {
        lock (gate)
        {
            lane.IsPaused = false;
            return TakeDue(lane, Now);
        }
    }

    /// <summary>How long a request was queued, even if it was never sent.</summary>
    public TimeSpan FindQueueTime(ScheduledRequest request) => request.Queued ?? (Now - request.Since);

    /// <summary>Every request that waits.</summary>
    public IReadOnlyList<ScheduledRequest> FindWaiting()
    {
        lock (gate)
        {
            return [.. lanes.Waiting.Cast<ScheduledRequest>()];
        }
    }

    private static List<ScheduledRequest>? TakeDue(Lane lane, TimeSpan now)
    {
        List<ScheduledRequest>? dequeued = null;
        while (RequestLanes.TakeDue(lane, now) is ScheduledRequest next)
        {
            next.AdjustDeadline();
            (dequeued ??= []).Add(next);
        }

        return dequeued;
    }
}
