using Paxos.Primitives.Scheduling;
using Paxos.Serving.FlowControl;

namespace Paxos.Simulator.Flow;

/// <summary>A connection to the <see cref="CrowdedNode"/>.</summary>
/// <param name="readMilliseconds">How long it takes to read a response; null if it never does.</param>
internal sealed class ModelCaller(ulong number, long? readMilliseconds)
{
    public ulong Number => number;

    public long? ReadMilliseconds => readMilliseconds;

    public ConnectionUsage Usage { get; set; }

    public long ResponseBytes { get; set; }
}

/// <summary>One call, from its admission to the end of its response.</summary>
internal sealed class ModelCall(ModelCaller caller, long bytes, long responseBytes) : RequestReservation(RequestClass.Bulk), ILaneRequest
{
    /// <summary>The memory of a streamed response.</summary>
    public const long StreamBytes = 240 << 10;

    public ModelCaller Caller => caller;

    public override ConnectionUsage Usage { get => caller.Usage; set => caller.Usage = value; }

    public ResponseReservation Response { get; } = new(caller.Number, responseBytes, StreamBytes);

    public FlowId Flow => new("", caller.Number);

    public long Bytes => bytes;

    public Lane? Lane { get; set; }

    FairQueue<ILaneRequest>.Place? ILaneRequest.Place { get; set; }

    public TimeSpan Since { get; set; }

    public TimeSpan? Queued { get; set; }

    /// <summary>What the model knows it to hold, apart from the product's accounts.</summary>
    public (long Request, long Response) Held { get; set; }

    /// <summary>Null while it runs.</summary>
    public string? Ending { get; set; }
}
