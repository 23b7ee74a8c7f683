using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Store.Capacity;

namespace Paxos.Simulator.Flow;

/// <summary>Client nodes fill a store to one of its limits, and then keys are deleted. The store is only its size.</summary>
internal sealed class FillingStore
{
    private const long WriteBytesMax = 4 << 20;
    private const long CallTimeout = 7_000;
    private const int TickMilliseconds = 50;

    private readonly FlowRun run;
    private readonly LimitKind kind;
    private readonly long limit;
    private readonly bool isSlow;
    private readonly List<ModelClient> clients;
    private readonly WriteControl learner = new();
    private int writers;
    private bool isOver;

    public FillingStore(FlowRun run)
    {
        this.run = run;
        kind = (LimitKind)run.Random.Next((int)LimitKind.Quota, (int)LimitKind.LearnerDisk);
        limit = run.Random.Next(160, 256) << 20;
        isSlow = run.Random.Chance(0.4);
        clients = [.. Enumerable.Range(1, (int)run.Random.Next(1, 3)).Select(number => new ModelClient($"client{number}", this, run))];
    }

    public StoreSize Size { get; private set; }

    public long ReadTime => isSlow ? run.Random.Next(400, 800) : run.Random.Next(1, 60);

    public long WriteTime => isSlow ? run.Random.Next(1_400, 3_000) : run.Random.Next(2, 100);

    private ModelClient AnyClient => clients[(int)run.Random.Next(0, clients.Count - 1)];

    private IEnumerable<WriteVerdict> Verdicts => clients.Select(client => client.Control.Verdict).Append(learner.Verdict);

    private CapacityReport LearnerReport => new("learner1", RoleSet.Of(Role.Learner))
    {
        Memory = new(LimitKind.Memory, "learner1", LimitOf(LimitKind.Memory), "memory-mebibytes"),
        DiskBytes = LimitOf(LimitKind.LearnerDisk),
        HasAlarm = Size.HasAlarm,
    };

    // Each other node may still have the credit that it got in an empty store.
    private long ExcessMax => kind == LimitKind.Quota
        ? (clients.Count - 1) * limit / clients.Count
        : (limit / 16) + ((clients.Count - 1) * limit / 4 / clients.Count) + WriteBytesMax;

    public override string ToString() => $"{clients.Count} client nodes, {kind} of {limit >> 20} MiB, {(isSlow ? "slow" : "fast")}";

    public void Run()
    {
        foreach (var client in clients)
        {
            client.Control.Credit.SetLimits(LimitOf(LimitKind.Quota), StoreCapacity.Unknown);
            client.Control.Observe(client.Own, [], [], 0);
        }

        WriteBurst();
        for (var count = run.Random.Next(4, 60); writers < count; writers++)
        {
            WriteUntilRefused(AnyClient);
        }

        run.RunUntil("flow-progress", "every writer is refused", seconds: 600, () => writers == 0);
        FlowRun.Expect(Size.Bytes > limit - WriteBytesMax, "flow-refusal", () => $"writes are refused at {Size.Bytes} of {limit} bytes.");
        run.Agenda.Run(7_000);
        var refusal = WriteOnce();
        FlowRun.Expect(
            refusal?.Limit == kind && Verdicts.All(verdict => verdict == refusal),
            "flow-verdict",
            () => $"S2: at the limit {kind} the refusal is {refusal}, and the nodes say {string.Join(", ", Verdicts)}.");

        run.Agenda.Run(run.Random.Next(0, 2_000));
        Size = new(limit / 10 * 9);
        FlowRun.Expect(WriteOnce() == WriteVerdict.Taken, "flow-refusal", () => "S3: a write after the deletion is not taken.");
        run.RunUntil("flow-verdict", "no node names a limit", seconds: 10, () => Verdicts.All(verdict => verdict == WriteVerdict.Taken));
        isOver = true;
    }

    public StoreSize RaiseAlarm() => Size = Size with { HasAlarm = true };

    public bool TryApply(long bytes)
    {
        if (!Size.HasAlarm)
        {
            Size = new(Size.Bytes + bytes, Size.SeparatedBytes + (kind == LimitKind.Memory ? 0 : bytes / 2));
            run.Counters.Chosen++;
        }

        FlowRun.Expect(Size.Bytes <= limit + ExcessMax, "flow-limit", () => $"S1: the store has {Size.Bytes} of {limit} bytes.");
        return !Size.HasAlarm;
    }

    private long LimitOf(LimitKind other) => other == kind ? limit : 16 * limit;

    private void WriteBurst()
    {
        const int Puts = 48;
        var client = AnyClient;
        var taken = 0;
        client.Check(run.Random.Next(1, 10_000), fails: run.Random.Chance(0.5));
        Tick();
        run.Agenda.Run(run.Random.Next(0, 2_000));
        for (var put = 0; put < Puts; put++)
        {
            client.Write(64 << 10, timeout: 0, verdict => taken += verdict == WriteVerdict.Taken ? 1 : 0);
        }

        run.RunUntil("flow-refusal", "S3: a burst into an empty store waits for no check", seconds: 4, () => taken == Puts);
        run.Agenda.Run(10_000);
    }

    private void WriteUntilRefused(ModelClient client)
    {
        var timeout = run.Random.Chance(0.2) ? run.Random.Next(1, 500) : CallTimeout;
        client.Write(run.Random.Next(1, WriteBytesMax), timeout, verdict =>
        {
            if (verdict is { RefusesAll: true })
            {
                writers--;
                return;
            }

            WriteUntilRefused(client);
        });
    }

    private WriteVerdict? WriteOnce()
    {
        var verdicts = new List<WriteVerdict?>();
        AnyClient.Write(1_000, CallTimeout, verdicts.Add);
        run.RunUntil("flow-progress", "a lone write ends", seconds: 11, () => verdicts.Count > 0);
        return verdicts[0];
    }

    private void Tick()
    {
        if (isOver)
        {
            return;
        }

        if (run.Agenda.Now % 1_000 == 0)
        {
            CapacityReport[] reports = [LearnerReport, .. clients.Select(client => client.Control.Report)];
            foreach (var (control, own) in clients.Select(client => (client.Control, client.Own)).Append((learner, LearnerReport)))
            {
                run.Agenda.After(run.Random.Next(1, 999), () => control.Observe(own, [.. reports.Where(it => it.Node != own.Node)], [], 0));
            }
        }

        clients.ForEach(client => client.Tick());
        run.Agenda.After(TickMilliseconds, Tick);
    }
}
