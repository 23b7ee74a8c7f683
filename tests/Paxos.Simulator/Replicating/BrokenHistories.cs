using Paxos.Protocol.Encoding;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>
/// Bad days on which the source's history has a gap, a fork or an odd revision. The replica must heal where that is safe, and keep its data
/// where it is not.
/// </summary>
internal sealed class BrokenHistories(ReplicaWorld world, ReplicaClients clients, ReplicaAdmin admin, StoreCluster replica)
{
    private readonly StoreCluster source = world.Judge.Owner;

    private bool IsStaging => replica.State.Fault is not null && replica.Store.Current().Metadata.StagedChanges.Count > 1;

    public Action Draw() => world.Pick<Action>(
        Heal, Heal, LackRoom, Bump, RestoreAndCompact, RestoreBehindHeartbeat, RestoreLongAgo, RestoreWithinRevision, FollowInChain,
        LoseKeysAndCompact);

    private void Heal()
    {
        source.Run(new AddRoleOperation("gap"));
        source.Run(new DeleteRangeOperation(ReplicaClients.Bytes("a"), ReplicaClients.Bytes("b3")));
        CompactPast();
        if (NeedsConsent(replica))
        {
            AwaitUnchanged(ReplicaCondition.SourceCompacted);
            RequestResync();
        }

        Step("a staged difference", () => IsStaging);
        var feeder = replica.Nodes.Single(it => it.Name == replica.State.Feeder);
        world.Pick<Action>(() => feeder.Restart(world.Pick(0, 10_000)), CompactPast, () => Write("meanwhile"))();
        Step("the resynchronization", () => replica.State.Fault is null);
        ReplicaWorld.Expect(replica.Store.Access.Roles.ContainsKey("gap"), "replica-resync", () => "Y11: newer keys have older users.");
        AwaitNewFeeder();
    }

    private void LackRoom()
    {
        SetCapacity(new(new(LimitKind.Memory, "learner", replica.Store.IndexBytes + 300), null, 1));
        CompactPast();
        world.RunUntil("the fault", 60, () => replica.State.Fault is not null);
        RequestResync();
        AwaitUnchanged(ReplicaCondition.NoSpace);
        ReplicaWorld.Expect(!IsStaging, "replica-resync", () => "a difference that does not fit stays in memory.");
        SetCapacity(StoreCapacity.Unknown);
        RequestResync();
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
        var heartbeats = world.Pick(0, 20);
        Write("owner");
        Fork(() => WriteBefore(heartbeats));
        WriteBefore(heartbeats);
        CompactPast(writes: 12);
        world.RunUntil("the fault", 60, () => replica.State.Fault is not null);
        RequestResync();
        AwaitUnchanged(ReplicaCondition.SourceRestored);
    }

    // Keys that were created after the backup look like deleted ones.
    private void LoseKeysAndCompact()
    {
        if (world.Options.ResyncsWithoutProof)
        {
            return;
        }

        Fork(() => Write("only-copy"));
        CompactPast(writes: 12);
        AwaitUnchanged(ReplicaCondition.SourceCompacted, ReplicaCondition.SourceRestored);
    }

    private void RestoreBehindHeartbeat()
    {
        Fork(() =>
        {
            // Changed users start a check of their own, which would protect a lease that is lost with them.
            source.Run(world.Pick<Operation>(new AddRoleOperation("lost"), new GrantLeaseOperation(99, 6_000)));
            WriteBefore(heartbeats: 1);
        });
        source.KeyReadMilliseconds = 3_000;
        WriteBefore(heartbeats: 2);
        var before = StoreContent.All(replica.Store, isExact: true);
        AwaitUnchanged(ReplicaCondition.SourceRestored);
        var isKept = before == StoreContent.All(replica.Store, isExact: true);
        ReplicaWorld.Expect(isKept, "replica-history", () => "Y10: users or leases are taken from a restored source.");
    }

    // So many keys have changed alike that only the comparison finds the fork.
    private void RestoreLongAgo()
    {
        replica.Nodes.ForEach(node => node.Reconfigure(it => it with { ComparisonPauseMilliseconds = 600_000 }));
        Fork(() => WriteBefore(heartbeats: 20));
        WriteBefore(heartbeats: 20);
        world.RunUntil("a comparison after the break", 12, () => replica.State.Fault is not null);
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

    private void FollowInChain()
    {
        var last = new StoreCluster(world, "d");
        last.Nodes.Add(new FeederNode(world, last, world.Options with { Name = "d1", Source = replica.Name }));
        world.Clusters.Add(last);
        last.Nodes[0].Restart(0);
        admin.Settle();
        for (var round = 0; round < 6 && source.IsEtcd; round++)
        {
            source.ChangeTwice([.. Enumerable.Range(0, 4).Select(index => (ReplicaClients.Bytes($"a{index}"), world.Random.Chance(0.5)))]);
        }

        Write("chain");
        admin.Settle();
        CompactPast();
        world.RunUntil("the fault", 60, () => replica.State.Fault is not null || replica.Store.Revision == source.Store.Revision);
        RequestResync();
        if (NeedsConsent(last))
        {
            world.RunUntil("the fault", 120, () => last.State.Fault is not null || last.Store.Revision == source.Store.Revision);
            RequestResync(last);
        }

        world.RunUntil("a healed chain", 120, () => last.Store.Revision == source.Store.Revision);
        last.Nodes[0].Restart(afterMilliseconds: int.MaxValue);
        world.Clusters.Remove(last);
    }

    // The replica gets the writes, and the source returns without them.
    private void Fork(Action write)
    {
        var backup = source.Clone();
        write();
        admin.Settle();
        world.Judge.IsSuspended = true;
        source.IsStopped = true;
        world.Agenda.Run(5_000 + (3 * world.SyncMilliseconds));
        source.Store = backup;
        source.Incarnation++;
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
            source.Run(clients.Put($"c{index}") with { Lease = world.Pick(0, 98) });
        }

        source.Run(new CompactOperation(source.Store.Revision - world.Pick(0, 2)));
    }

    private void SetCapacity(StoreCapacity capacity) => replica.Nodes.ForEach(node => node.SetCapacity(capacity));

    // The initial cluster version cannot record the proof that the source has kept its disks.
    private bool NeedsConsent(StoreCluster cluster) => !world.Options.ResyncsWithoutProof
        && (world.At(cluster.State.Source).IsEtcd || cluster.Store.Version == ClusterVersion.Initial);

    private void RequestResync() => RequestResync(replica);

    private void RequestResync(StoreCluster cluster)
    {
        if (world.Pick([.. cluster.Nodes]).PlanResync().Command is { } command)
        {
            cluster.Run(command, asNode: true);
        }
    }

    // A resynchronization ends the feeder's epoch, and the next claim would interrupt a fence.
    private void AwaitNewFeeder()
    {
        var epoch = replica.State.Epoch;
        Step("the next feeder", () => replica.State.Epoch > epoch);
    }

    // It looks between any two commands of the feeder.
    private void Step(string what, Func<bool> holds) =>
        world.RunUntil(what, 120, holds, stepMilliseconds: 1 + (world.SyncMilliseconds / 2));

    private void AwaitUnchanged(params ReplicaCondition[] conditions)
    {
        var before = StoreContent.Keys(replica.Store);
        world.RunUntil($"the condition {conditions[0]}", 60, IsShown);
        world.Agenda.Run(20_000);
        ReplicaWorld.Expect(
            IsShown() && before == StoreContent.Keys(replica.Store), "replica-resync", () => $"Y11: {replica} has not kept its data.");

        bool IsShown() => replica.Nodes.TrueForAll(node => conditions.Contains(node.Health.Condition));
    }
}
