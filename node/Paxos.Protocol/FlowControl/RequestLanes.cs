using Paxos.Protocol.Messages;
using Paxos.Protocol.Scheduling;

namespace Paxos.Protocol.FlowControl;

/// <summary>A request in <see cref="RequestLanes"/>, which keep their state in it so that they allocate nothing for most.</summary>
public interface ILaneRequest
{
    /// <summary>Whose share it takes.</summary>
    public FlowId Flow { get; }

    /// <summary>Its weight.</summary>
    public long Bytes { get; }

    /// <summary>Null until it is added.</summary>
    public Lane? Lane { get; set; }

    /// <summary>Null unless it has had to wait.</summary>
    public FairQueue<ILaneRequest>.Place? Place { get; set; }

    /// <summary>When it began to wait, and later when it was sent.</summary>
    public TimeSpan Since { get; set; }

    /// <summary>How long it was queued; null while it is.</summary>
    public TimeSpan? Queued { get; set; }
}

/// <summary>The requests of one kind and class: those under way, and those that wait.</summary>
public sealed class Lane(FastestAnswer fastest)
{
    /// <summary>When a request was last done.</summary>
    public TimeSpan AnsweredAt { get; internal set; } = TimeSpan.MinValue;

    internal FairQueue<ILaneRequest> Waiting { get; } = new();

    internal InFlightWindow Window { get; } = new(fastest);
}

/// <summary>What becomes of a request that arrives.</summary>
public enum Arrival
{
    /// <summary>It may be sent now.</summary>
    Sent,

    /// <summary>It is queued.</summary>
    Waits,

    /// <summary>Too many wait.</summary>
    Refused,
}

/// <summary>
/// Decides when a request goes to the client role, which numbers writes and serves everything in order. Each kind has lanes of its own,
/// because reads go on while writes wait for a disk, and serializable reads without a quorum.
/// </summary>
public sealed class RequestLanes
{
    /// <summary>Requests that may wait in each lane but those for bulk, even when the node takes no others.</summary>
    public const int ReservedPlaces = 1_024;

    private const int LightBytesMax = 4 << 10;
    private const int Classes = (int)RequestClass.Liveness + 1;

    private readonly Lane[] lanes =
    [
        .. Enumerable.Range(0, (int)RequestKind.SerializableRead)
            .SelectMany(_ => Enumerable.Repeat(new FastestAnswer(), Classes), (_, ofKind) => new Lane(ofKind)),
    ];

    /// <summary>Every request that waits.</summary>
    public IEnumerable<ILaneRequest> Waiting => lanes.SelectMany(lane => lane.Waiting.Items());

    /// <summary>Takes a request out of its queue; false if it does not wait.</summary>
    public static bool TryWithdraw(ILaneRequest request) => request.Place is { } place && request.Lane!.Waiting.Remove(place);

    /// <summary>A request that was sent is over. Others may be <see cref="TakeDue">due</see> now.</summary>
    public static void Finish(ILaneRequest request, bool isDone, TimeSpan now)
    {
        var lane = request.Lane!;
        lane.Window.Remove(request.Bytes);
        if (isDone)
        {
            lane.AnsweredAt = now;
            lane.Window.OnAnswer(request.Bytes, request.Since, now, isHeldBack: lane.Waiting.Count > 0);
        }
    }

    /// <summary>The next request that the caller must send; null for none.</summary>
    public static ILaneRequest? TakeDue(Lane lane, TimeSpan now)
    {
        if (lane.Waiting.Count == 0 || !lane.Window.HasRoom)
        {
            return null;
        }

        var next = lane.Waiting.Dequeue();
        next.Queued = now - next.Since;
        next.Since = now;
        lane.Window.Add(next.Bytes);
        return next;
    }

    /// <summary>Takes a write or a read whose <see cref="ILaneRequest.Since"/> is now.</summary>
    /// <param name="isAlone">Whether its connection has no other request.</param>
    /// <param name="isNodeFull">Whether only the reserved places are left.</param>
    public Arrival Add(ILaneRequest added, RequestKind kind, RequestClass given, bool isAlone, bool isNodeFull)
    {
        var own = given == RequestClass.Bulk && isAlone && added.Bytes <= LightBytesMax ? RequestClass.Light : given;
        var lane = lanes[(((int)kind - 1) * Classes) + (int)own];
        if (isNodeFull && (own == RequestClass.Bulk || lane.Waiting.Count >= ReservedPlaces))
        {
            return Arrival.Refused;
        }

        added.Lane = lane;
        if (lane.Waiting.Count == 0 && lane.Window.HasRoom)
        {
            lane.Window.Add(added.Bytes);
            return Arrival.Sent;
        }

        added.Queued = null;
        added.Place = lane.Waiting.Enqueue(added.Flow, added, added.Bytes);
        return Arrival.Waits;
    }
}
