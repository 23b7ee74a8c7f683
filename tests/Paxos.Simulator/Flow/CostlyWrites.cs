using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Scheduling;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Work;

namespace Paxos.Simulator.Flow;

/// <summary>
/// Hundreds of callers send transactions of 50 ms through the lanes of a few client nodes. Applying takes time and is serial, so whatever
/// the lanes let through delays everybody (rule S7). Each client node has a learner of its own, and that of the other callers may be the
/// slowest.
/// </summary>
internal sealed class CostlyWrites(FlowRun run)
{
    private const long CostMilliseconds = 50;
    private const long FloodMilliseconds = 20_000;
    private const long GossipMilliseconds = 2_000;

    private readonly RequestLanes[] nodes = [.. Enumerable.Range(0, (int)run.Random.Next(1, 4)).Select(_ => new RequestLanes())];
    private readonly long roundTrip = run.Random.Next(1, 20);
    private readonly List<long> putTimes = [];
    private readonly long slowCostMilliseconds = CostMilliseconds + run.Random.Next(0, 8);
    private long appliedUntil;
    private long slowAppliedUntil;
    private long floodEnd;
    private long longestRenewal;
    private long longestLock;
    private int transactions;

    public void Run()
    {
        floodEnd = run.Agenda.Now + FloodMilliseconds;
        var deadline = run.Random.Chance(0.5) ? 10_000 : run.Random.Next(20, 500);
        var prefixes = run.Random.Chance(0.5) ? 1 : run.Random.Next(2, 9);
        for (var caller = 0UL; caller < 256; caller++)
        {
            var number = caller;
            run.Agenda.After(run.Random.Next(0, 1_000), () => Flood(number, $"q{number % (ulong)prefixes}/", deadline));
        }

        Repeat(() => new(1_000, RequestClass.Bulk, null, 0), time => putTimes.Add(time));
        Repeat(() => new(1_001, RequestClass.Liveness, null, 0), time => longestRenewal = Math.Max(longestRenewal, time));
        Repeat(() => new(1_002, RequestClass.Bulk, Enqueue("lock/"), 0), time => longestLock = Math.Max(longestLock, time));
        run.Agenda.Run(FloodMilliseconds + 2_000);

        var slowPut = putTimes.Order().ElementAt(putTimes.Count * 95 / 100);
        FlowRun.Expect(
            longestRenewal < 3_000 && slowPut < 500 && longestLock < 5_000,
            "flow-work",
            () => $"S7: a renewal took {longestRenewal} ms, a cheap lock {longestLock} ms, and every twentieth put {slowPut} ms.");
        FlowRun.Expect(
            slowAppliedUntil <= run.Agenda.Now && !nodes.Any(lanes => lanes.Waiting.Any()),
            "flow-work",
            () => $"S7: 2 s after the load, {slowAppliedUntil - run.Agenda.Now} ms of work remain.");
        FlowRun.Expect(
            transactions * CostMilliseconds >= FloodMilliseconds / 2,
            "flow-progress",
            () => $"only {transactions} costly transactions were applied, so the learner was idle while they waited.");
    }

    private static RangeWrite? Enqueue(string prefix)
    {
        var range = KeyRange.OfPrefix(System.Text.Encoding.UTF8.GetBytes(prefix));
        return RangeWrite.Of(new TransactionOperation([], [new RangeOperation(range.From, range.RangeEnd, 1, 0, 0)], []));
    }

    // A caller that gives up leaves the queue, and tries again.
    private void Flood(ulong caller, string prefix, long deadline)
    {
        if (run.Agenda.Now >= floodEnd)
        {
            return;
        }

        var write = new Write(caller, RequestClass.Bulk, Enqueue(prefix), CostMilliseconds);
        var isOver = false;
        Add(nodes[caller % (ulong)nodes.Length], write, End);
        run.Agenda.After(Math.Min(deadline, floodEnd - run.Agenda.Now), End);

        void End()
        {
            if (!isOver)
            {
                isOver = true;
                RequestLanes.TryWithdraw(write);
                run.Agenda.After(run.Random.Next(1, 500), () => Flood(caller, prefix, deadline));
            }
        }
    }

    private void Repeat(Func<Write> create, Action<long> record)
    {
        var start = run.Agenda.Now;
        Add(nodes[0], create(), () =>
        {
            record(run.Agenda.Now - start);
            if (run.Agenda.Now < floodEnd)
            {
                run.Agenda.After(50, () => Repeat(create, record));
            }
        });
    }

    private void Add(RequestLanes lanes, Write write, Action onDone)
    {
        write.OnDone = onDone;
        write.Since = run.Now;
        if (lanes.Add(write, RequestKind.Write, write.Class, isAlone: true, isNodeFull: false) == Arrival.Sent)
        {
            Send(lanes, write);
        }
    }

    private void Send(RequestLanes lanes, Write write)
    {
        var isCostly = write.Milliseconds > 0;
        appliedUntil = Math.Max(appliedUntil, run.Agenda.Now + roundTrip) + write.Milliseconds;
        slowAppliedUntil = Math.Max(slowAppliedUntil, run.Agenda.Now + roundTrip) + (isCostly ? slowCostMilliseconds : 0);
        transactions += isCostly ? 1 : 0;
        run.Agenda.After((lanes == nodes[0] ? slowAppliedUntil : appliedUntil) - run.Agenda.Now, () => Finish(lanes, write));
    }

    private void Finish(RequestLanes lanes, Write write)
    {
        write.RangeWrite?.Visits = write.Milliseconds * WorkBudget.UsualVisits;
        RequestLanes.Finish(write, isDone: true, run.Now);
        var hasGossiped = run.Agenda.Now >= floodEnd - FloodMilliseconds + GossipMilliseconds;
        if (RequestLanes.PauseAfter(write, hasGossiped ? nodes.Length : 0, run.Now) is { } pause)
        {
            run.Agenda.After((long)pause.TotalMilliseconds, () =>
            {
                write.Lane!.IsPaused = false;
                SendDue(lanes, write.Lane);
            });
        }

        SendDue(lanes, write.Lane!);
        write.OnDone!();
    }

    private void SendDue(RequestLanes lanes, Lane lane)
    {
        while (RequestLanes.TakeDue(lane, run.Now) is Write next)
        {
            Send(lanes, next);
        }
    }

    private sealed record Write(ulong Caller, RequestClass Class, RangeWrite? RangeWrite, long Milliseconds) : ILaneRequest
    {
        public FlowId Flow => new("", Caller);

        public long Bytes => 200;

        public Lane? Lane { get; set; }

        public FairQueue<ILaneRequest>.Place? Place { get; set; }

        public TimeSpan Since { get; set; }

        public TimeSpan? Queued { get; set; }

        public Action? OnDone { get; set; }

        RangeWrite? ILaneRequest.RangeWrite => RangeWrite;
    }
}
