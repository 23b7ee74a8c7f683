using System.Text;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Simulator.Applications;
using Paxos.Simulator.Faults;
using Paxos.Simulator.Features;
using Paxos.Store;

namespace Paxos.Simulator.Running;

/// <summary>
/// A cluster with the default timings that moves large values over thin links, while a lease is renewed. The links must carry little more
/// than is needed (rule Q8), and heartbeats must stay on time (rule Q9).
/// </summary>
internal sealed class ThinRun : Simulation
{
    private const long Lease = 1;
    private const long LeaseSeconds = 5;
    private const long DeadlineMilliseconds = 300_000;
    private const double OverheadMax = 1.2;

    private readonly ThinLinks links;
    private readonly List<PutOperation> puts = [];
    private int waiting;
    private bool isUndisturbed = true;

    public ThinRun(Scenario scenario)
        : base(scenario with { Features = scenario.Seed % 3 == 0 ? Feature.ValueFiles : Feature.None }, WithRealSizes)
    {
        Book = new RequestBook(World) { HasUrgentWrites = true };
        World.SegmentBytes = 4 << 20;
        World.DrawsCaches = false;
        links = World.Network.ThinLinks = new ThinLinks(World)
        {
            BytesPerMillisecond = World.Random.Next(500, 2_000),
            OneWayMilliseconds = World.Random.Chance(0.5) ? 0 : World.Random.Next(1, 20),
            LimitsSenders = World.Random.Chance(0.3),
        };
    }

    public override RequestBook Book { get; }

    private List<SimulatedProcess> Clients => [.. World.Processes.Where(process => process.IsUp && process.Plan.Has(Role.Client))];

    private long StoredBytes => puts.Sum(put => put.Value.Length);

    public override void Run()
    {
        Phase($"forming: {World.Topology}; {links.BytesPerMillisecond} bytes a ms, {links.OneWayMilliseconds} ms, {links.LimitsSenders}");
        World.StartAll();
        World.Agenda.Run(4_000);
        Send(DrawClient(), new GrantLeaseOperation(Lease, LeaseSeconds), RequestKind.Write);
        AwaitResponses();
        Renew();
        var elections = World.Counters.LeaderChanges;
        Judge("puts", Put);
        Judge("reads", Read);
        if (World.Counters.LeaderChanges > elections)
        {
            throw new ViolationException("stability", "Q9: large values have cost the leader its leadership");
        }

        isUndisturbed = false;
        Action[] endings = [CatchUp, CatchUp, PutAroundCutLink, LoseConnections, KillLeader];
        endings[World.Random.Next(0, endings.Length - 1)]();
    }

    private static ClusterPlan WithRealSizes(ClusterPlan plan) => plan with
    {
        Options = plan.Options with
        {
            SnapshotChunkBytes = 1 << 20,
            Values = new() { SeparationThresholdBytes = 1, FileBytes = 4 << 20 },
        },
    };

    /// <param name="begin">Starts the work, and returns the bytes that it needs.</param>
    private void Judge(string work, Func<long> begin)
    {
        Phase(work);
        var before = links.CarriedBytes;
        var began = World.Agenda.Now;
        var snapshots = World.Counters.SnapshotsFetched;
        var needed = begin();
        AwaitResponses();

        // These clusters trim every few slots, so a learner may find that the log after its snapshot is gone, and need a newer one.
        needed += Math.Max(0, World.Counters.SnapshotsFetched - snapshots - 1) * StoredBytes;
        var carried = links.CarriedBytes - before;
        var took = World.Agenda.Now - began;
        Phase($"{work}: {carried} bytes for {needed} in {took} ms; heartbeats within {links.HeartbeatDelayMax} ms");
        World.Counters.ThinBytes += carried;
        if (carried > needed * OverheadMax)
        {
            throw new ViolationException("thin-bytes", $"Q8: the links carried {carried} bytes for {work} that need {needed}");
        }

        // Before it has measured its rate, each of the connections that share a bottleneck sends its initial window.
        if (links.HeartbeatDelayMax > Math.Max(200, 250_000 / links.BytesPerMillisecond))
        {
            throw new ViolationException("thin-heartbeats", $"Q9: a heartbeat waited {links.HeartbeatDelayMax} ms behind {work}");
        }

        if (took > 6_000 + (needed * OverheadMax / links.BytesPerMillisecond))
        {
            throw new ViolationException("progress", $"Q9: {work} of {needed} bytes took {took} ms, so the links were partly idle");
        }
    }

    // Unlike a real node, a simulated one that votes and learns is sent each batch for both roles.
    private long Put()
    {
        var leader = Leaders.Single();
        var copies = World.Topology.Acceptors.Concat(World.Topology.NamesOf(Role.Learner)).Count(name => name != leader.Name);
        var count = World.Random.Chance(0.7) ? World.Random.Next(2, 4) : World.Random.Next(10, 60);
        var needed = 0L;
        for (var index = 0; index < count; index++)
        {
            var value = new byte[World.Random.Next(1_000_000, 2_000_000) / count];
            new Random(puts.Count).NextBytes(value);
            puts.Add(new PutOperation(Encoding.UTF8.GetBytes($"large{puts.Count}"), value));
            var client = DrawClient();
            Send(client, puts[^1], RequestKind.Write);
            var hops = World.Network.IsCut(client.Index, leader.Index) ? 2L : 1L;
            needed += value.Length * (copies + (client == leader ? 0 : hops));
        }

        return needed;
    }

    private long Read()
    {
        var client = DrawClient();
        foreach (var put in puts)
        {
            Send(client, new RangeOperation(put.Key, default, 0, 0, 0), RequestKind.LinearizableRead, result =>
                result is RangeResult { KeyValues: [var pair] } && pair.Value.Span.SequenceEqual(put.Value.Span));
        }

        return ((Client)client.NodeOf(Role.Client)!).LearnerName == client.Name ? 0 : StoredBytes;
    }

    private void CatchUp()
    {
        World.Agenda.Run(3_000);
        var process = World.Processes.Except(Leaders).Last(process => process.Plan.Has(Role.Learner));
        process.Crash();
        World.Counters.ThinCatchUps += new DiskDamage(World, Plan.Faults, crash: _ => { }).TryLoseLearner(process) ? 1 : 0;
        process.Start();
        Judge("a catch-up", () => StoredBytes);
    }

    private void PutAroundCutLink()
    {
        foreach (var client in Clients.Where(process => !process.Plan.Has(Role.Learner)))
        {
            World.Network.Sever(client.Index, Leaders.Single().Index);
        }

        World.Agenda.Run(3_000);
        Judge("further puts", Put);
    }

    // Nobody is told, so what was lost must be found by the timeouts that the links have extended.
    private void LoseConnections()
    {
        Phase("connections are lost");
        Put();
        World.Agenda.Run(World.Random.Next(10, 2_000));
        links.Disconnect(World.Random.Chance(0.5) ? Leaders.Single() : DrawClient());
        AwaitResponses();
        Read();
        AwaitResponses();
    }

    private void KillLeader()
    {
        Phase("the leader is killed");
        Put();
        World.Agenda.Run(World.Random.Next(10, 3_000));
        var (leader, elections) = (Leaders.Single(), World.Counters.LeaderChanges);
        leader.Crash();
        leader.Start();
        AwaitResponses();

        // Two proposers may happen to campaign at the same moment, but then the higher ballot stays.
        if (World.Counters.LeaderChanges - elections is > 2 and var count)
        {
            throw new ViolationException("stability", $"Q9: promises with large votes have cost {count} elections");
        }
    }

    private void Renew()
    {
        if (!isUndisturbed)
        {
            return;
        }

        Book.Send(DrawClient(), null, new RenewLeaseOperation(Lease), RequestKind.Write, DeadlineMilliseconds, entry =>
        {
            if (isUndisturbed && entry.Result is not LeaseResult { TimeToLiveSeconds: > 0 })
            {
                throw new ViolationException("lease-kept", $"Q9: a lease that is renewed has ended behind large values: {entry}");
            }

            World.Agenda.After(LeaseSeconds * 1_000 / 3, Renew);
        });
    }

    private SimulatedProcess DrawClient() => Clients[(int)World.Random.Next(0, Clients.Count - 1)];

    private void Send(SimulatedProcess client, Operation operation, RequestKind kind, Func<OperationResult, bool>? isRight = null)
    {
        waiting++;
        Book.Send(client, null, operation, kind, DeadlineMilliseconds, entry =>
        {
            waiting--;
            if (client.IsUp && (entry.Result is null or FailedResult || isRight?.Invoke(entry.Result) == false))
            {
                throw new ViolationException("progress", $"Q1: {entry} has no result, or a wrong one");
            }
        });
    }

    private void AwaitResponses() => RunUntil(
        "progress",
        DeadlineMilliseconds / 2,
        () => waiting == 0 && LearnersHaveEverything() && World.Learners().All(it => it.Store.Values.MissingCount == 0) && links.IsDrained,
        () => $"{Book.DescribeOutstanding()} waits, and {DescribeLearners()}");
}
