using Paxos.Primitives.Scheduling;
using Paxos.Serving.Messages;

namespace Paxos.Serving.FlowControl;

/// <summary>A request in <see cref="RequestLanes"/>. Its queueing state is stored here, so that most requests need no allocation.</summary>
public interface ILaneRequest
{
    /// <summary>The flow that it is charged to in fair queueing.</summary>
    public FlowId Flow { get; }

    /// <summary>Its cost in fair queueing.</summary>
    public long Bytes { get; }

    /// <summary>Its lane; null until it is added.</summary>
    public Lane? Lane { get; set; }

    /// <summary>Its queue entry; null if it was never queued.</summary>
    public FairQueue<ILaneRequest>.Place? Place { get; set; }

    /// <summary>When it started to wait, and later when it was sent.</summary>
    public TimeSpan Since { get; set; }

    /// <summary>How long it was queued; null while it is.</summary>
    public TimeSpan? Queued { get; set; }

    /// <summary>The work of a write that was found heavy; 0 for any other request.</summary>
    public long Visits => 0;

    /// <summary>Whether it has had its turn among the heavy writes, and was then found heavier.</summary>
    public bool HasHadTurn => false;
}

/// <summary>
/// The queued and in-flight requests of one kind (write or type of read) and one priority class. An adaptive window limits the bytes in
/// flight, using the lowest observed latency (<paramref name="fastest"/>) as its baseline.
/// </summary>
public sealed class Lane(FastestAnswer fastest)
{
    /// <summary>When a request last completed.</summary>
    public TimeSpan AnsweredAt { get; internal set; } = TimeSpan.MinValue;

    public FairQueue<ILaneRequest> Waiting { get; } = new();

    internal InFlightWindow Window { get; } = new(fastest);

    /// <summary>Null unless this is the lane of heavy writes.</summary>
    public WorkPacer? Pacer { get; init; }

    /// <summary>Whether it sends nothing, so that learners can catch up. See <see cref="RequestLanes.PauseAfter"/>.</summary>
    public bool IsPaused { get; set; }

    // The few requests that a window always admits would be too many if they were costly.
    internal bool HasCapacity => Pacer is null ? Window.HasCapacity : Window.IsBelowLimit && !IsPaused;

    internal static long SizeOf(ILaneRequest request, long visits) => request.Bytes + (WorkLimits.BytesPerVisit * visits);

    // A costly write fills a window of any size, so it does not matter how much heavier it has become in the queue.
    internal static long WindowSizeOf(ILaneRequest request) =>
        request.Visits >= WorkLimits.CostlyVisits ? InFlightWindow.BytesMax : SizeOf(request, request.Visits);

    internal void Send(ILaneRequest request) => Window.Add(WindowSizeOf(request));
}

/// <summary>The admission decision for a new request.</summary>
public enum Arrival
{
    /// <summary>It may be sent now.</summary>
    Sent,

    /// <summary>It is queued.</summary>
    Waits,

    /// <summary>The queue is full.</summary>
    Refused,
}

/// <summary>
/// Queues API requests fairly before they reach the client role, the part of the node that sends them to the cluster in order. <c>Add</c>
/// lets a request pass or queues it; after each <c>Finish</c>, <c>TakeDue</c> yields those that may follow. Each kind of request and each
/// priority class has its own queue ("lane"), because reads continue while writes wait for a disk, and serializable reads continue without
/// a quorum. Heavy writes (see <see cref="WorkLimits"/>) share one more lane, which also counts their work (rule S7 in protocol.md).
/// </summary>
public sealed class RequestLanes
{
    /// <summary>The queue length guaranteed to each non-bulk lane, even when the node refuses other requests.</summary>
    public const int ReservedPlaces = 1_024;

    private const int LightBytesMax = 4 << 10;
    private const int ClassCount = (int)RequestClass.Liveness + 1;

    // A write that has grown goes first. Behind the others, whose weights are as stale, it would wait until all were weighed again.
    private static readonly FlowId Reweighed = new(string.Empty, ulong.MaxValue);

    // One lane per class for each of the kinds 1 to 3: write, linearizable read and serializable read. The last is for heavy writes.
    private readonly Lane[] lanes = CreateLanes();

    /// <summary>Every request that waits.</summary>
    public IEnumerable<ILaneRequest> Waiting => lanes.SelectMany(lane => lane.Waiting.Items());

    /// <summary>Takes a request out of its queue; false if it does not wait.</summary>
    public static bool TryWithdraw(ILaneRequest request) => request.Place is { } place && request.Lane!.Waiting.Remove(place);

    /// <summary>
    /// Records that a sent request has finished, successfully if <paramref name="isDone"/>. Call <see cref="TakeDue"/> next.
    /// </summary>
    /// <param name="visits">The work of a heavy write when it was submitted, which may be less than it was queued with.</param>
    public static void Finish(ILaneRequest request, bool isDone, TimeSpan now, long visits = 0)
    {
        var lane = request.Lane!;
        lane.Window.Remove(Lane.WindowSizeOf(request));
        if (isDone)
        {
            lane.AnsweredAt = now;

            // Costly writes earn no larger window, because the latency of their own work would pass for distance.
            var isHeldBack = lane.Waiting.Count > 0 && visits < WorkLimits.CostlyVisits;
            lane.Window.OnAnswer(Lane.SizeOf(request, visits), request.Since, now, isHeldBack);
        }
    }

    /// <summary>Dequeues the next request to send; null if the queue is empty or the in-flight window is full.</summary>
    public static ILaneRequest? TakeDue(Lane lane, TimeSpan now)
    {
        if (lane.Waiting.Count == 0 || !lane.HasCapacity)
        {
            return null;
        }

        var next = lane.Waiting.Dequeue();
        next.Queued = now - next.Since;
        next.Since = now;
        lane.Send(next);
        return next;
    }

    /// <summary>Admits a write or a read. Its <see cref="ILaneRequest.Since"/> must be the current time.</summary>
    /// <param name="isAlone">Whether its connection has no other request.</param>
    /// <param name="isNodeFull">Whether only the capacity reserved for urgent requests is left.</param>
    public Arrival Add(ILaneRequest added, RequestKind kind, RequestClass given, bool isAlone, bool isNodeFull)
    {
        var effectiveClass = given == RequestClass.Bulk && isAlone && added.Bytes <= LightBytesMax ? RequestClass.Light : given;
        var lane = added.Visits == 0 ? lanes[(((int)kind - 1) * ClassCount) + (int)effectiveClass] : lanes[^1];
        if (isNodeFull && (effectiveClass == RequestClass.Bulk || lane.Waiting.Count >= ReservedPlaces))
        {
            return Arrival.Refused;
        }

        added.Lane = lane;
        if (lane.Waiting.Count == 0 && lane.HasCapacity)
        {
            lane.Send(added);
            return Arrival.Sent;
        }

        added.Queued = null;
        added.Place = added.HasHadTurn
            ? lane.Waiting.Enqueue(Reweighed, added, bytes: 1)
            : lane.Waiting.Enqueue(added.Flow, added, Lane.SizeOf(added, added.Visits));
        return Arrival.Waits;
    }

    /// <summary>Pauses the lane of a heavy write that has just finished, if its <see cref="WorkPacer"/> asks for that.</summary>
    /// <param name="costlyNodes">How many client nodes are known to have costly callers.</param>
    /// <returns>The time after which the caller must end the pause; null if none has begun.</returns>
    public static TimeSpan? PauseAfter(ILaneRequest request, long visits, int costlyNodes, TimeSpan now)
    {
        var lane = request.Lane!;
        var pause = lane.Pacer?.OnDone(visits, request.Since, now, othersWait: lane.Waiting.Count > 0, costlyNodes);
        if (pause is null || lane.IsPaused)
        {
            return null;
        }

        lane.IsPaused = true;
        return pause;
    }

    private static Lane[] CreateLanes()
    {
        FastestAnswer[] kinds = [new(), new(), new()];
        var byClass = kinds.SelectMany(fastest => Enumerable.Repeat(fastest, ClassCount), (_, fastest) => new Lane(fastest));
        return [.. byClass, new(kinds[0]) { Pacer = new() }];
    }
}
