using Paxos.Primitives;
using Paxos.Primitives.Scheduling;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Work;

namespace Paxos.Simulator.Flow;

/// <summary>A write of a caller in <see cref="CostlyWrites"/>.</summary>
/// <param name="milliseconds">What it takes in the filled store.</param>
internal sealed class FlowWrite(ulong caller, RequestClass requestClass, Operation operation, double milliseconds = 0) : ILaneRequest
{
    public RequestClass Class => requestClass;

    public double Milliseconds => milliseconds;

    public ClientRequest Request { get; set; } = new(0, OperationCodec.Encode(operation), RequestKind.Write, 0)
    {
        Weighable = WorkLimits.MayBeHeavy(operation) ? operation : null,
    };

    /// <summary>Whether its caller has left.</summary>
    public bool IsAbandoned { get; set; }

    public Action? OnDone { get; set; }

    public FlowId Flow => new("", caller);

    public long Bytes => 128 + Request.Operation.Length;

    public long Visits => Request.Visits;

    public bool HasHadTurn { get; set; }

    public Lane? Lane { get; set; }

    public FairQueue<ILaneRequest>.Place? Place { get; set; }

    public TimeSpan Since { get; set; }

    public TimeSpan? Queued { get; set; }
}

/// <summary>The way of a write through a client node: its lanes, and the weighing in the client role.</summary>
/// <param name="apply">Proposes a write, and returns the milliseconds until its response arrives.</param>
internal sealed class WeighingNode(FlowRun run, CostlyStore store, bool hasLearner, long roundTrip, Func<FlowWrite, long> apply)
    : IWeighingHost
{
    private const long TickMilliseconds = 50;
    private const double LossChance = 0.002;

    private readonly RequestLanes lanes = new();
    private readonly Dictionary<ulong, FlowWrite> inFlight = [];
    private ulong lastId;

    /// <summary>How many client nodes it knows to have costly callers.</summary>
    public int CostlyNodes { get; set; }

    public bool IsIdle => inFlight.Count == 0 && !lanes.Waiting.Any();

    public Instant Now => new(run.Agenda.Now);

    public IStoreSizes? LocalStore => hasLearner ? store : null;

    public long RoundTrip => roundTrip;

    private WriteWeigher Weigher => field ??= new(this);

    public void TickUntil(long end)
    {
        Weigher.Tick();
        if (run.Agenda.Now < end)
        {
            run.Agenda.After(TickMilliseconds, () => TickUntil(end));
        }
    }

    public void Add(FlowWrite write)
    {
        write.Since = run.Now;
        if (lanes.Add(write, RequestKind.Write, write.Class, isAlone: true, isNodeFull: false) == Arrival.Sent)
        {
            Post(write);
        }
    }

    public void Ask(ulong id, ReadOnlyMemory<byte> question)
    {
        var writes = ((WeighOperation)OperationCodec.Decode(question)).Writes;
        var answer = new WeightsResult([.. writes.Select(write => WriteWork.Estimate(OperationCodec.Decode(write), store))], store.Totals);
        if (!run.Random.Chance(LossChance))
        {
            run.Agenda.After(roundTrip, () =>
            {
                Weigher.OnAnswer(id, OperationResultCodec.Encode(answer));
                Weigher.Flush();
            });
        }
    }

    public void Submit(ClientRequest write, Instant deadline) =>
        run.Agenda.After(apply(inFlight[write.RequestId]), () => Finish(write, isDone: true, Weigher.OnEnded(write, 0)).OnDone!());

    public void Refuse(ClientRequest write, ClientResponseKind kind, long visits) => run.Agenda.After(0, () =>
    {
        FlowRun.Expect(kind == ClientResponseKind.Heavy, "flow-progress", () => "a write was never weighed.");
        if (Finish(write, isDone: false, visits: 0) is { IsAbandoned: false } refused)
        {
            refused.HasHadTurn = refused.Visits > 0;
            refused.Request = refused.Request with { Visits = visits };
            Add(refused);
        }
    });

    private void Post(FlowWrite write)
    {
        inFlight.Add(++lastId, write);
        Weigher.Add(write.Request with { RequestId = lastId }, Now.Plus(10_000));
        run.Agenda.After(0, Weigher.Flush);
    }

    private FlowWrite Finish(ClientRequest request, bool isDone, long visits)
    {
        var write = inFlight[request.RequestId];
        var lane = write.Lane!;
        inFlight.Remove(request.RequestId);
        RequestLanes.Finish(write, isDone, run.Now, visits);
        if (RequestLanes.PauseAfter(write, visits, CostlyNodes, run.Now) is { } pause)
        {
            run.Agenda.After((long)pause.TotalMilliseconds, () =>
            {
                lane.IsPaused = false;
                PostDue(lane);
            });
        }

        PostDue(lane);
        return write;
    }

    private void PostDue(Lane lane)
    {
        while (RequestLanes.TakeDue(lane, run.Now) is FlowWrite next)
        {
            Post(next);
        }
    }
}
