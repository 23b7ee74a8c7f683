using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;
using Paxos.Store.Capacity;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>
/// Bad days on which the source's history has a gap, a fork or an odd revision. The replica must heal where that is safe, and keep its data
/// where it is not.
/// </summary>
internal sealed class BrokenHistories(Region region, ReplicaJudge judge, ReplicaClients clients, ReplicaAdmin admin, ClusterSite replica)
{
    private readonly Site source = judge.Owner;

    private bool IsStaging => replica.State.Fault is not null && replica.Store.Current().Metadata.StagedChanges.Count > 1;

    public Action[] All =>
    [
        Heal, Heal, LackRoom, Bump, RestoreAndCompact, RestoreBehindHeartbeat, RestoreLongAgo, RestoreWithinRevision, LoseKeysAndCompact,
    ];

    private void Heal()
    {
        source.Run(new AddRoleOperation("gap"));
        source.Run(new DeleteRangeOperation(ReplicaClients.Bytes("a"), ReplicaClients.Bytes("b3")));
        CompactPast();
        if (NeedsConsent(replica))
        {
            AwaitUnchanged(ReplicaCondition.SourceCompacted);
            admin.RequestResync(replica);
        }

        Step("a staged difference", () => IsStaging);
        var feeder = replica.Nodes.Single(it => it.Process.Name == replica.State.Feeder);
        region.Pick<Action>(() => feeder.Restart(region.Pick(0, 10_000)), CompactPast, () => Write("meanwhile"))();
        Step("the resynchronization", () => replica.State.Fault is null);
        ReplicaJudge.Require(replica.Store.Access.Roles.ContainsKey("gap"), "replica-resync", () => "Y11: newer keys have older users.");
        AwaitNewFeeder();
    }

    private void LackRoom()
    {
        SetCapacity(new(new(LimitKind.Memory, "learner", replica.Store.IndexBytes + 300), null, 1));
        CompactPast();
        region.RunUntil("the fault", 60, () => replica.State.Fault is not null);
        admin.RequestResync(replica);
        AwaitUnchanged(ReplicaCondition.NoSpace);
        ReplicaJudge.Require(!IsStaging, "replica-resync", () => "a difference that does not fit stays in memory.");
        SetCapacity(StoreCapacity.Unknown);
        admin.RequestResync(replica);
        Step("the resynchronization", () => replica.State.Fault is null);
        AwaitNewFeeder();
    }

    // As after a forced promotion, the source lacks a new key. That looks like its deletion.
    private void Bump()
    {
        Fork(() => Write("lost"));
        source.Run(new AdvanceOperation(source.Store.Revision + ReplicaPlans.Bump));
        AwaitUnchanged(ReplicaCondition.SourceCompacted, ReplicaCondition.SourceRestored);
    }

    private void RestoreAndCompact()
    {
        var heartbeats = region.Pick(0, 20);
        Write("owner");
        Fork(() => WriteBefore(heartbeats));
        WriteBefore(heartbeats);
        CompactPast(writes: 12);
        region.RunUntil("the fault", 60, () => replica.State.Fault is not null);
        admin.RequestResync(replica);
        AwaitUnchanged(ReplicaCondition.SourceRestored);
    }

    // Keys that were created after the backup look like deleted ones.
    private void LoseKeysAndCompact()
    {
        if (region.Feeders.ResyncsWithoutProof)
        {
            return;
        }

        Fork(() => Write("only-copy"));

        // A key that stayed at the lost revision would show the fork.
        Write("passing");
        source.Run(new DeleteRangeOperation(ReplicaClients.Bytes("passing"), default));
        CompactPast(writes: 12);
        AwaitUnchanged(ReplicaCondition.SourceCompacted, ReplicaCondition.SourceRestored);
    }

    private void RestoreBehindHeartbeat()
    {
        Fork(() =>
        {
            // Changed users start a check of their own, which would protect a lease that is lost with them.
            source.Run(region.Pick<Operation>(new AddRoleOperation("lost"), new GrantLeaseOperation(99, 6_000)));
            WriteBefore(heartbeats: 1);
        });
        source.KeyReadMilliseconds = 3_000;
        WriteBefore(heartbeats: 2);
        var before = StoreContent.All(replica.Store, isExact: true);
        AwaitUnchanged(ReplicaCondition.SourceRestored);
        var isKept = before == StoreContent.All(replica.Store, isExact: true);
        ReplicaJudge.Require(isKept, "replica-history", () => "Y10: users or leases are taken from a restored source.");
    }

    // So many keys have changed alike that only the comparison finds the fork.
    private void RestoreLongAgo()
    {
        replica.Nodes.ForEach(node => node.Restart(0, it => it with { ComparisonPauseMilliseconds = 600_000 }));
        Fork(() => WriteBefore(heartbeats: 20));
        WriteBefore(heartbeats: 20);
        region.RunUntil("a comparison after the break", 12, () => replica.State.Fault is not null);
    }

    // One value differs among more keys than are checked, and is overwritten. So only the last revision itself shows the fork.
    private void RestoreWithinRevision()
    {
        // Of a revision that takes several commands, the store compares only the last part.
        source.KeepsRevisionsWhole = true;
        Fork(WriteMany);
        WriteMany();
        Write("many20");

        // A comparison that is under way may notice it first.
        AwaitUnchanged(ReplicaCondition.SourceRestored, ReplicaCondition.Diverged);

        void WriteMany() => source.Run(new TransactionOperation([], [.. Enumerable.Range(0, 41).Select(Put)], []));

        Operation Put(int index) =>
            index == 20 ? clients.Put("many20") : new PutOperation(ReplicaClients.Bytes($"many{index:00}"), default);
    }

    // The replica gets the writes, and the source returns without them.
    private void Fork(Action write)
    {
        var backup = source.CopyStore();
        write();
        admin.Settle();
        judge.IsSuspended = true;
        source.IsStopped = true;
        region.Agenda.Run(5_000 + (3 * region.CommandMilliseconds));
        source.RollBack(backup);
        source.IsStopped = false;
    }

    private void Write(string key) => source.Run(clients.Put(key));

    private void WriteBefore(int heartbeats)
    {
        Write("owner");
        for (var index = 0; index < heartbeats; index++)
        {
            source.Run(new PutOperation(ReplicaClients.Bytes($"heartbeat{index}"), ReplicaClients.Bytes("alive")));
        }
    }

    private void CompactPast() => CompactPast(writes: 6);

    private void CompactPast(int writes)
    {
        source.Run(new GrantLeaseOperation(98, 6_000));
        for (var index = 0; index < writes; index++)
        {
            source.Run(clients.Put($"c{index}") with { Lease = region.Pick(0, 98) });
        }

        source.Run(new CompactOperation(source.Store.Revision - region.Pick(0, 2)));
    }

    private void SetCapacity(StoreCapacity capacity) => replica.Nodes.ForEach(node => node.Feeder.Capacity = capacity);

    private bool NeedsConsent(ClusterSite cluster) => !region.Feeders.ResyncsWithoutProof && region.At(cluster.State.Source) is EtcdSite;

    // A resynchronization ends the feeder's epoch, and the next claim would interrupt a fence.
    private void AwaitNewFeeder()
    {
        var epoch = replica.State.Epoch;
        Step("the next feeder", () => replica.State.Epoch > epoch);
    }

    // It looks between any two commands of the feeder.
    private void Step(string what, Func<bool> holds) =>
        region.RunUntil(what, 120, holds, stepMilliseconds: 1 + (region.CommandMilliseconds / 2));

    private void AwaitUnchanged(params ReplicaCondition[] conditions)
    {
        var before = StoreContent.Keys(replica.Store);
        region.RunUntil($"the condition {conditions[0]}", 60, IsShown);
        region.Agenda.Run(20_000);
        ReplicaJudge.Require(
            IsShown() && before == StoreContent.Keys(replica.Store), "replica-resync", () => $"Y11: {replica} has not kept its data.");

        bool IsShown() => replica.Nodes.TrueForAll(node => conditions.Contains(node.Feeder.Health.Condition));
    }
}
