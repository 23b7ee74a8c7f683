using Paxos.Node.Metering;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Scheduling;

namespace Paxos.Node.ClientApi.Scheduling;

/// <summary>A request from its arrival to its response. Its handler continues on the thread pool, and delays no role.</summary>
internal sealed class ScheduledRequest(ClientRequest request, Requester requester)
    : TaskCompletionSource<ClientResponse>(TaskCreationOptions.RunContinuationsAsynchronously)
{
    /// <summary>When its turn has come, with what is left of its deadline.</summary>
    public ClientRequest Request { get; set; } = request;

    public Requester Requester { get; } = requester;

    /// <summary>Null for a kind that takes no turns.</summary>
    public Lane? Lane { get; set; }

    public FairQueue<ScheduledRequest>.Place? Place { get; set; }

    public long Bytes { get; set; }

    /// <summary>When it began to wait, and later when it was sent.</summary>
    public TimeSpan Since { get; set; }

    /// <summary>How long it waited for its turn; null while that has not come.</summary>
    public TimeSpan? Queued { get; set; } = TimeSpan.Zero;
}

/// <summary>The requests of one kind and class: those under way, and those that wait for their turn.</summary>
internal sealed class Lane(FastestAnswer fastest)
{
    public FairQueue<ScheduledRequest> Waiting { get; } = new();

    public InFlightWindow Window { get; } = new(fastest);

    public TimeSpan AnsweredAt { get; set; } = TimeSpan.MinValue;
}

/// <summary>What becomes of a request that arrives.</summary>
internal enum Arrival
{
    Sent,
    Waits,
    Refused,
}

/// <summary>
/// Decides when a request goes to the client role, which numbers writes and serves everything in order. Each kind has lanes of its own,
/// because reads go on while writes wait for a disk, and serializable reads without a quorum. May be used from any thread.
/// </summary>
internal sealed class RequestScheduler(TimeProvider timeProvider)
{
    /// <summary>Requests that may wait in each lane but those for bulk, even when the node has no room for others.</summary>
    public const int ReservedPlaces = 1_024;

    // So that empty requests count too.
    private const int OverheadBytes = 128;
    private const int LightBytesMax = 4 << 10;
    private const int Classes = (int)RequestClass.Liveness + 1;

    private readonly Lock gate = new();
    private readonly Lane[] lanes =
    [
        .. Enumerable.Range(0, (int)RequestKind.SerializableRead)
            .SelectMany(_ => Enumerable.Repeat(new FastestAnswer(), Classes), (_, ofKind) => new Lane(ofKind)),
    ];

    private readonly long startedAt = timeProvider.GetTimestamp();
    private readonly RecentMinimum writeTime = new();
    private TimeSpan writeSampledAt;

    /// <summary>How long the cluster has recently needed for a write, without the wait for its turn.</summary>
    public TimeSpan WriteTime => writeTime.Value;

    private TimeSpan Now => timeProvider.GetElapsedTime(startedAt);

    /// <param name="isNodeFull">Whether only the reserved places are left.</param>
    public Arrival Add(ScheduledRequest added, bool isNodeFull)
    {
        // Watches wait for changes, not for the node.
        var (kind, (connection, _, given)) = (added.Request.Kind, added.Requester);
        if (kind > RequestKind.SerializableRead)
        {
            return isNodeFull ? Arrival.Refused : Arrival.Sent;
        }

        added.Bytes = OverheadBytes + added.Request.Operation.Length + (kind == RequestKind.Write ? 0 : connection?.LastReadBytes ?? 0);
        added.Since = Now;
        lock (gate)
        {
            var isLight = given == RequestClass.Bulk && connection is { Requests: 0 } && added.Bytes <= LightBytesMax;
            var own = isLight ? RequestClass.Light : given;
            var lane = lanes[(((int)kind - 1) * Classes) + (int)own];
            if (isNodeFull && (own == RequestClass.Bulk || lane.Waiting.Count >= ReservedPlaces))
            {
                return Arrival.Refused;
            }

            added.Lane = lane;
            connection?.Requests += 1;
            if (lane.Waiting.Count == 0 && lane.Window.HasRoom)
            {
                lane.Window.Add(added.Bytes);
                return Arrival.Sent;
            }

            added.Queued = null;
            added.Place = lane.Waiting.Enqueue(added.Requester.Flow, added, added.Bytes);
            return Arrival.Waits;
        }
    }

    /// <summary>Takes a request out of its queue; false if it does not wait.</summary>
    public bool TryWithdraw(ScheduledRequest request)
    {
        lock (gate)
        {
            if (request.Place is not { } place || !request.Lane!.Waiting.Remove(place))
            {
                return false;
            }

            request.Requester.Connection?.Requests -= 1;
            return true;
        }
    }

    /// <summary>A request that was sent is over.</summary>
    /// <returns>Those whose turn has come, which the caller must send; null for none.</returns>
    public List<ScheduledRequest>? Finish(ScheduledRequest request, ClientResponse response)
    {
        if (request.Lane is not { } lane)
        {
            return null;
        }

        var (now, connection) = (Now, request.Requester.Connection);
        lock (gate)
        {
            connection?.Requests -= 1;
            lane.Window.Remove(request.Bytes);
            if (response.Kind == ClientResponseKind.Done)
            {
                lane.AnsweredAt = now;
                lane.Window.OnAnswer(request.Bytes, request.Since, now, isHeldBack: lane.Waiting.Count > 0);
                if (request.Request.Kind != RequestKind.Write)
                {
                    connection?.LastReadBytes = response.Result.Length;
                }
                else if (request.Since >= writeSampledAt)
                {
                    // Writes that were under way together count once, because they may all have waited for the same election.
                    writeSampledAt = now;
                    writeTime.Add(now - request.Since);
                }
            }

            return TakeDue(lane, now);
        }
    }

    /// <summary>How long a request has waited for its turn, also if that never came.</summary>
    public TimeSpan FindQueueTime(ScheduledRequest request) => request.Queued ?? (Now - request.Since);

    /// <summary>Every request that waits.</summary>
    public IReadOnlyList<ScheduledRequest> FindWaiting()
    {
        lock (gate)
        {
            return [.. lanes.SelectMany(lane => lane.Waiting.Items())];
        }
    }

    private static List<ScheduledRequest>? TakeDue(Lane lane, TimeSpan now)
    {
        List<ScheduledRequest>? due = null;
        while (lane.Waiting.Count > 0 && lane.Window.HasRoom)
        {
            var next = lane.Waiting.Dequeue();
            next.Queued = now - next.Since;
            var left = next.Request.DeadlineMilliseconds - (long)(now - next.Since).TotalMilliseconds;
            (next.Request, next.Since) = (next.Request with { DeadlineMilliseconds = Math.Max(1, left) }, now);
            lane.Window.Add(next.Bytes);
            (due ??= []).Add(next);
        }

        return due;
    }
}
