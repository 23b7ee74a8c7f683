using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>
/// What can befall a healthy replica. Each must show as the right condition on every node, block a switch, and end when its cause is
/// removed or its advice is followed.
/// </summary>
internal sealed class ReplicaBadDays(Region region, ReplicaJudge judge, ReplicaClients clients, ReplicaAdmin admin, ClusterSite replica)
{
    private readonly Site source = judge.Owner;

    public Action[] All =>
        [RefuseCalls, CutOffFeeder, LoseFeeder, Restore, Replace, LoseChange, Fill, WriteTooLarge, DisarmFence, RestartAll];

    public void LoseSource()
    {
        source.IsStopped = true;
        Write(3);
        Await(ReplicaCondition.SourceUnreachable);
        judge.IsSuspended = true;
        admin.Promote(replica, new(IsForced: true));
        region.RunUntil("the forced promotion", 2, () => replica.AcceptsWrites);
        var isBumped = replica.Store.CompactRevision > source.Store.Revision;
        ReplicaJudge.Require(isBumped, "replica-promotion", () => "a forced promotion reuses revisions of the source.");
    }

    private void RefuseCalls()
    {
        source.Refusal = new(region.Pick(ReplicaCondition.SourceUnreachable, ReplicaCondition.SourceDenied), "refused");
        Write(3);
        region.Agenda.Run(30_000);
        Await(source.Refusal.Condition);
        var lag = replica.Nodes.Min(node => node.Feeder.Health.LagMilliseconds);
        ReplicaJudge.Require(lag > 20_000, "replica-status", () => $"the lag is {lag} ms after 30 s without the source.");
        source.Refusal = null;
    }

    private void RestartAll()
    {
        replica.Nodes.ForEach(node => node.Restart(afterMilliseconds: 60_000));
        region.Agenda.Run(30_000);
        source.IsStopped = true;
        region.Agenda.Run(30_000);
        for (var look = 0; look < 50; look++)
        {
            region.Agenda.Run(200);
            var isHealthy = replica.Nodes.Exists(node => node.Feeder.Health.Condition == ReplicaCondition.Streaming);
            ReplicaJudge.Require(!isHealthy, "replica-status", () => "a report from before a long outage passes for current.");
        }

        source.IsStopped = false;
    }

    private void CutOffFeeder() => WithoutFeeder(node => node.IsCutOff = true);

    private void LoseFeeder() => WithoutFeeder(node => node.Restart(afterMilliseconds: 1_000_000));

    private void WithoutFeeder(Action<ClientNode> disable)
    {
        var node = replica.Nodes.Single(it => it.Process.Name == replica.State.Feeder);
        disable(node);
        Write(3);
        region.RunUntil("another feeder", 20, () => replica.Nodes.Count == 1 || replica.Store.Revision == source.Store.Revision);
        node.IsCutOff = false;
        node.Restart(0);

        // Its last report, that the source is unreachable, may still be on its way to the log.
        region.Agenda.Run(region.CommandMilliseconds);
    }

    // The restored source stays behind the replica, or passes it with the same versions and other values.
    private void Restore()
    {
        Write(1);
        var backup = source.CopyStore();
        Write(4);
        admin.Settle();
        judge.IsSuspended = true;
        source.RollBack(backup);
        Write(region.Pick(0, 8));
        AwaitUnchanged(ReplicaCondition.SourceRestored, ReplicaCondition.Diverged);
    }

    private void Replace()
    {
        source.Id = region.Random.NextBits();
        Write(3);
        AwaitUnchanged(ReplicaCondition.SourceReplaced);
    }

    // As etcd before 3.5.18 could, the watch loses a change: a whole revision, or one key of it, which may never change again.
    private void LoseChange()
    {
        source.Run(new TransactionOperation([], [clients.Put("x1"), clients.Put("x2")], []));
        admin.Settle();
        Write(1);
        judge.IsSuspended = true;
        source.LossyRevision = source.Store.Revision + 1;
        var lost = region.Pick<Operation>(new DeleteRangeOperation(ReplicaClients.Bytes("x1"), default), clients.Put("x1"));
        var isWhole = region.Random.Chance(0.3);
        source.Run(isWhole ? lost : new TransactionOperation([], [lost, clients.Put("x2")], []));

        // In a chain, the creation of a key whose deletion was lost cannot be told from a key that etcd has changed twice in a revision.
        var isAmbiguous = !isWhole && lost is DeleteRangeOperation && source.State.SourceId != 0;
        var isChangedAgain = region.Random.Chance(0.4) && !isAmbiguous;
        source.Run(clients.Put(isChangedAgain ? "x1" : "x3"));
        if (region.Random.Chance(0.5))
        {
            admin.Fence(replica);
        }

        Await(ReplicaCondition.Diverged);
        var revisionMax = source.LossyRevision - (isWhole ? 1 : 0);
        var hasStopped = replica.Store.Revision <= revisionMax || !(isWhole || isChangedAgain);
        ReplicaJudge.Require(hasStopped, "replica-history", () => "Y3: a revision is applied that does not fit.");
        region.RunUntil("writes at the source", 10, () => source.AcceptsWrites);
        source.LossyRevision = 0;
    }

    private void Fill()
    {
        replica.Run(new AlarmOperation(1, AlarmKind.StoreFull, IsRaised: true));
        Write(3);
        Await(ReplicaCondition.NoSpace);
        ReplaceFailingFeeder();
        replica.Run(new AlarmOperation(1, AlarmKind.StoreFull, IsRaised: false));
    }

    private void WriteTooLarge()
    {
        Write(3);
        source.Run(clients.Put("large") with { Value = new byte[region.Feeders.EntryBytesMax] });
        var lastGood = source.Store.Revision - 1;
        Await(ReplicaCondition.TooLarge);
        ReplicaJudge.Require(replica.Store.Revision == lastGood, "replica-history", () => $"{replica} lacks the good revision {lastGood}.");
        if (region.Random.Chance(0.5))
        {
            Write(1);
            admin.Reinitialize(replica);
            region.RunUntil("a copy with the large value", 60, () => replica.Store.Revision > lastGood);
            Await(ReplicaCondition.TooLarge);
        }

        var logged = replica.LoggedEntries;
        region.Agenda.Run(25_000);
        ReplicaJudge.Require(replica.LoggedEntries == logged, "replica-history", () => $"retries fill the log of {replica}");
        ReplaceFailingFeeder();
        if (region.Random.Chance(0.5))
        {
            Write(region.Pick(1, 3));
            source.Run(clients.Put("large"));
            admin.Reinitialize(replica);
            region.RunUntil("a copy without the large value", 60, () => replica.Store.Revision == source.Store.Revision);
        }

        foreach (var node in region.Sites.Values.SelectMany(site => site.Nodes))
        {
            node.Restart(0, it => it with { EntryBytesMax = 2 * it.EntryBytesMax });
        }
    }

    // This checks the report, because the lag alone would keep the status unhealthy.
    private void ReplaceFailingFeeder()
    {
        replica.Nodes.Single(it => it.Process.Name == replica.State.Feeder).Restart(region.Pick(0, 10_000));
        for (var look = 0; look < 2_000; look++)
        {
            region.Agenda.Run(10);
            ReplicaJudge.Require(replica.State.Report.Problem is not null, "replica-status", () => "a new feeder hides a lasting problem.");
        }
    }

    private void DisarmFence()
    {
        admin.FenceAndWait(replica);
        if (source is EtcdSite etcd)
        {
            etcd.Alarms.Clear();
            region.RunUntil("the end of a disarmed fence", 10, () => !replica.State.HoldsFence);
        }
    }

    private void Write(int count)
    {
        for (var index = 0; index < count; index++)
        {
            source.Run(clients.Put("day"));
        }
    }

    private void AwaitUnchanged(params ReplicaCondition[] conditions)
    {
        var before = StoreContent.Keys(replica.Store);
        Await(conditions);
        ReplicaJudge.Require(before == StoreContent.Keys(replica.Store), "replica-history", () => $"{replica} has lost its good data.");
    }

    private void Await(params ReplicaCondition[] conditions)
    {
        region.RunUntil($"the condition {conditions[0]}", 60, IsShown);
        for (var second = 0; second < 8; second++)
        {
            region.Agenda.Run(1_000);
            var isBlocked = admin.Fence(replica).IsRefused && admin.Promote(replica).IsRefused;
            ReplicaJudge.Require(
                IsShown() && isBlocked, "replica-status", () => $"{conditions[0]} does not last, or blocks nothing: {replica}");
        }

        bool IsShown() => replica.Nodes.TrueForAll(node => conditions.Contains(node.Feeder.Health.Condition));
    }
}
