using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Watching;
using Paxos.Store;

namespace Paxos.Simulator.Watching;

/// <summary>A client node around the real hub. Its queries fail, overtake each other, and move between learners.</summary>
internal sealed class WatchNode : IWatchHost
{
    private readonly WatchWorld world;
    private readonly WatchHub hub;
    private readonly string name;
    private readonly HashSet<CreateWatch> watches = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<Instant> ticks = [];
    private WatchedLearner learner;
    private long largestResult;
    private int mostWatches;
    private int lagging;
    private int queries;

    public WatchNode(WatchWorld world, string name)
    {
        this.world = world;
        this.name = name;
        hub = new WatchHub(this, world.Limits, world.Random);
        learner = world.Pick([.. world.Learners]);
    }

    public bool KnowsUsers { get; private set; }

    public long MillisecondsWithoutLeader => 0;

    public bool IsStreamingMemoryShort => false;

    /// <summary>Whether it has taken a revision from a learner alone, so that a watch may have begun in the past.</summary>
    public bool MayBeStale { get; private set; }

    public bool IsIdle => hub.HeldBytes == 0 && hub.NextTick is null && watches.Count == 0 && lagging == 0 && queries == 0;

    public bool CanStream(long revision) => learner.CanStream(revision);

    /// <summary>Runs one step of the hub, and checks its memory.</summary>
    public void Step(Action<WatchHub> step)
    {
        step(hub);
        if (hub.NextTick is { } next && ticks.Add(next))
        {
            world.Agenda.After(Math.Max(0, next.Since(world.Now)), () =>
            {
                ticks.Remove(next);
                Step(_ => hub.Tick(world.Now));
            });
        }

        // The feed and each read may pass the limit by one result with its encoding, and each watch has its stream's guarantee.
        var limits = world.Limits;
        var excess = ((limits.CatchUpReadsMax + 1) * Math.Max(limits.ResultBytes, 2 * largestResult))
            + (2 * mostWatches * limits.GuaranteedBytes);
        WatchWorld.Expect(
            hub.HeldBytes <= limits.CapacityBytes + excess, "watch-memory", () => $"{name} holds {hub.HeldBytes} bytes with {limits}");
    }

    public void OnSubmitted(CreateWatch watch)
    {
        watches.Add(watch);
        mostWatches = Math.Max(mostWatches, watches.Count);
    }

    public void Send(WatchQuery query)
    {
        var isOver = false;
        queries++;
        MayBeStale |= query is { Operation: StatisticsOperation, Kind: RequestKind.SerializableRead };
        learner = world.Random.Chance(learner.IsPaused ? 0.5 : 0.05) ? world.Pick([.. world.Learners]) : learner;
        world.Agenda.After(query.TimeoutMilliseconds, () => End(null));
        world.Later(() => learner.Serve(query, result => world.Later(() => End(world.Random.Chance(world.LossRate) ? null : result))));

        void End(OperationResult? result)
        {
            if (!isOver)
            {
                isOver = true;
                queries--;
                OnResult(query, result);
            }
        }
    }

    public void Signal(WatchSession session, SessionSignal signal) => ((WatchClient)session.Owner).OnSignal(session, signal);

    public void OnLagging(CreateWatch watch, bool isLagging) => lagging += isLagging ? 1 : -1;

    public void OnEnded(CreateWatch watch) =>
        WatchWorld.Expect(watches.Remove(watch), "watch-memory", () => $"{name} gives the memory of watch {watch.Id} back twice");

    private void OnResult(WatchQuery query, OperationResult? result)
    {
        KnowsUsers |= result is AccessResult { State.IsEnabled: true };
        if (result is ChangesResult changes)
        {
            largestResult = Math.Max(largestResult, changes.Changes.Sum(change => change.Bytes));
            world.Note(name, $"{query.Kind} brings {changes.Changes.Count} changes before {changes.Next}.{changes.NextOrder}");
        }

        Step(_ => hub.OnResult(query, result, world.Now));
    }

    public override string ToString() => $"{name}: {hub.HeldBytes} bytes, {watches.Count} watches, {lagging} lagging, {queries} queries";
}
