using Paxos.Serving.FlowControl;
using Paxos.Store;

namespace Paxos.Simulator.Flow;

/// <summary>
/// A thousand callers send small requests that take long through a few client nodes. The same requests were cheap while the store was
/// empty. Applying takes time and is serial, so whatever the nodes let through delays everybody (rule S7). Each client node has a learner
/// of its own, and that of the other callers may be the slowest.
/// </summary>
internal sealed class CostlyWrites
{
    private const int Callers = 1_000;
    private const long EmptyMilliseconds = 500;
    private const long FloodMilliseconds = 12_000;
    private const long GossipMilliseconds = 2_000;

    private readonly FlowRun run;
    private readonly CostlyStore store;
    private readonly CostlyKind kind;
    private readonly WeighingNode[] nodes;
    private readonly long roundTrip;
    private readonly long deadline;
    private readonly double slowness;
    private readonly long floodStart;
    private readonly long floodEnd;
    private double appliedUntil;
    private double slowAppliedUntil;
    private double workMilliseconds;
    private int locks;

    public CostlyWrites(FlowRun run)
    {
        this.run = run;
        store = new(run, run.Agenda.Now + EmptyMilliseconds);
        kind = CostlyStore.Kinds[(int)run.Random.Next(0, CostlyStore.Kinds.Count - 1)];
        roundTrip = run.Random.Next(1, 20);
        deadline = run.Random.Chance(0.5) ? 10_000 : (2 * roundTrip) + run.Random.Next(20, 500);
        slowness = 1 + (run.Random.Next(0, 16) / 100.0);
        var hasLearners = run.Random.Chance(0.5);
        nodes = new WeighingNode[run.Random.Next(1, 4)];
        for (var index = 0; index < nodes.Length; index++)
        {
            var isSlow = index == 0;
            nodes[index] = new(run, store, hasLearners, roundTrip, write => Apply(write, isSlow));
        }

        // Callers that come early are queued with weights that become too low.
        floodStart = run.Agenda.Now + EmptyMilliseconds + (run.Random.Chance(0.5) ? CostlyStore.FillMilliseconds : run.Random.Next(0, 200));
        floodEnd = floodStart + FloodMilliseconds;
    }

    public void Run()
    {
        var spread = run.Random.Chance(0.5) ? 1 : 1_000;
        foreach (var node in nodes)
        {
            node.TickUntil(floodEnd + 2_000);
            node.Add(NewCostly(caller: 0, onDone: () => { }));
            run.Agenda.After(floodStart + GossipMilliseconds - run.Agenda.Now, () => node.CostlyNodes = nodes.Length);
        }

        for (var caller = 0UL; caller < Callers; caller++)
        {
            var number = caller;
            run.Agenda.After(floodStart - run.Agenda.Now + run.Random.Next(0, spread), () => Flood(number));
        }

        var puts = Repeat(() => new(Callers, RequestClass.Bulk, new PutOperation(new byte[1], default)));
        var renewals = Repeat(() => new(Callers + 1, RequestClass.Liveness, new RenewLeaseOperation(1)));
        var lockings = Repeat(() => new(Callers + 2, RequestClass.Bulk, CostlyStore.LockOf($"lock{++locks}/")));
        run.Agenda.Run(floodEnd + 2_000 - run.Agenda.Now);

        FlowRun.Expect(
            renewals.Max() < 2_000 && Slow(puts) < 500 && Slow(lockings) < 500 && lockings.Max() < 3_000,
            "flow-work",
            () => $"S7: beside {this}, a renewal took {renewals.Max()} ms, a lock {lockings.Max()} ms, "
                + $"every twentieth put {Slow(puts)} ms, and every twentieth lock {Slow(lockings)} ms.");
        FlowRun.Expect(
            slowAppliedUntil <= run.Agenda.Now && nodes.All(node => node.IsIdle),
            "flow-work",
            () => $"S7: 2 s after {this}, writes wait, or {slowAppliedUntil - run.Agenda.Now:0} ms of work remain.");

        // A heavy write is weighed and committed before the next one leaves, so two round trips may pass without work.
        var expected = FloodMilliseconds * kind.Milliseconds / (kind.Milliseconds + (2 * roundTrip));
        FlowRun.Expect(
            workMilliseconds >= expected / 2,
            "flow-progress",
            () => $"only {workMilliseconds:0} ms were spent on {this}, so the learner was idle while callers waited.");
    }

    public override string ToString() =>
        $"{kind.Name} ({nodes.Length} nodes, {(nodes[0].LocalStore is null ? "apart" : "combined")}, round trip {roundTrip} ms, "
        + $"deadline {deadline} ms)";

    private static long Slow(List<long> times) => times.Order().ElementAt(times.Count * 95 / 100);

    private FlowWrite NewCostly(ulong caller, Action onDone)
    {
        var requestClass = kind.Operation is RevokeLeaseOperation ? RequestClass.Liveness : RequestClass.Bulk;
        return new(caller, requestClass, kind.Operation, kind.Milliseconds) { OnDone = onDone };
    }

    // A caller that gives up leaves the queue, and tries again.
    private void Flood(ulong caller)
    {
        if (run.Agenda.Now >= floodEnd)
        {
            return;
        }

        FlowWrite write = null!;
        write = NewCostly(caller, End);
        nodes[caller % (ulong)nodes.Length].Add(write);
        run.Agenda.After(Math.Min(deadline, floodEnd - run.Agenda.Now), End);

        void End()
        {
            if (!write.IsAbandoned)
            {
                write.IsAbandoned = true;
                RequestLanes.TryWithdraw(write);
                run.Agenda.After(run.Random.Next(1, 2_000), () => Flood(caller));
            }
        }
    }

    // Returns the list that receives the latencies.
    private List<long> Repeat(Func<FlowWrite> create, List<long>? times = null)
    {
        times ??= [];
        var start = run.Agenda.Now;
        var write = create();
        write.OnDone = () =>
        {
            times.Add(run.Agenda.Now - start);
            if (run.Agenda.Now < floodEnd)
            {
                run.Agenda.After(50, () => Repeat(create, times));
            }
        };
        nodes[0].Add(write);
        return times;
    }

    private long Apply(FlowWrite write, bool isSlow)
    {
        var work = write.Milliseconds * store.Filled;
        workMilliseconds += work;
        appliedUntil = Math.Max(appliedUntil, run.Agenda.Now + roundTrip) + work;
        slowAppliedUntil = Math.Max(slowAppliedUntil, run.Agenda.Now + roundTrip) + (slowness * work);
        return (long)(isSlow ? slowAppliedUntil : appliedUntil) - run.Agenda.Now;
    }
}
