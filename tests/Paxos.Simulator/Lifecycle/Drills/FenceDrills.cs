using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>Switches that are interrupted, refused or taken up again. Each begins with a healthy replica.</summary>
internal sealed class FenceDrills(Region region, ReplicaJudge judge, ReplicaClients clients, ReplicaAdmin admin, ClusterSite replica)
{
    private const long TimeoutMilliseconds = 10_000;
    private const long RecoveryMilliseconds = 5_000;

    private readonly Site source = judge.Owner;

    public Action[] All =>
    [
        Interrupt, Interrupt, Interrupt, Interrupt, Freeze, Obstruct, PromoteAfterUndo,
        .. source is EtcdSite
            ? new Action[] { DisarmUnseen, ReturnAfterDisarm, ChangeUsers, ReuseLease, MeetOtherFence, LoseFencedEtcd, ChangeUnseen }
            : [PromoteLate, ForceSourceBack, PromoteLate, ForceSourceBack, Interrupt, Interrupt, RepeatOldUndo],
        LoseLinkWhileFencing,
    ];

    private EtcdSite Etcd => (EtcdSite)source;

    private static void Cut(Site site, bool isCut = true) => site.Nodes.ForEach(node => node.IsCutOff = isCut);

    private void Interrupt()
    {
        var promotes = region.Random.Chance(0.8);
        var stage = region.Pick(ReplicaStage.Checking, ReplicaStage.Fencing, ReplicaStage.Fencing, ReplicaStage.Fenced);
        admin.Fence(replica, new() { Promotes = promotes, TimeoutMilliseconds = TimeoutMilliseconds });
        StepUntil($"the stage {stage}", () => replica.State.Stage >= stage || !replica.State.IsReplica);
        region.Agenda.Run(region.Random.Next(0, region.Pick(0, 4 * region.LatencyMax)));
        var healedAt = region.Agenda.Now + Disturb(region.Pick(500, 5_000, 40_000));
        var stopsEtcd = source is EtcdSite && promotes && region.Random.Chance(0.6);
        long? deadline = null;
        while (replica.State.Stage >= ReplicaStage.Checking && (promotes || replica.State.Stage != ReplicaStage.Fenced))
        {
            // The nodes' clocks differ by up to 4 s.
            deadline ??= replica.State.Stage >= ReplicaStage.Fencing ? region.Agenda.Now + TimeoutMilliseconds + 4_000 : null;
            Expect(region.Agenda.Now < Math.Max(deadline ?? (healedAt + 60_000), healedAt) + RecoveryMilliseconds, "Y7: it is overdue");

            // As the status advises, an etcd is started again if it was stopped in vain.
            source.IsStopped = stopsEtcd && replica.State.Stage == ReplicaStage.Fenced && region.Agenda.Now < deadline;
            Write();
            region.Agenda.Run(source.AcceptsWrites ? 200 : 50);
        }

        Expect(source is not EtcdSite || stopsEtcd || replica.State.IsReplica, "Y5: a replica is promoted beside an etcd that runs");
        judge.Owner.IsStopped = false;
        region.Agenda.Run(Math.Max(0, healedAt - region.Agenda.Now));
    }

    private long Disturb(long milliseconds)
    {
        var feeder = replica.Nodes.Find(node => node.Process.Name == replica.State.Feeder) ?? replica.Nodes[0];
        var caller = region.Pick<Site>(replica, replica, source);
        region.Pick<Action>(() => feeder.Restart(milliseconds), () => feeder.Freeze(milliseconds), () => Cut(caller), () => Cut(caller))();
        region.Agenda.After(milliseconds, () => Cut(caller, isCut: false));
        return milliseconds;
    }

    private void Freeze()
    {
        admin.Fence(replica);
        StepUntil("the checks", () => replica.State.Stage == ReplicaStage.Checking);
        replica.Nodes.ForEach(node => node.Freeze(60_000));
        ExpectWrites(80_000, "a request of long ago fences the source");
    }

    private void Obstruct()
    {
        Cut(source);
        var etcd = source as EtcdSite;
        etcd?.IsFull = region.Random.Chance(0.5);
        etcd?.HasSilentMember = !etcd.IsFull;
        admin.Fence(replica);
        ExpectWrites(20_000, "a fence begins that the rehearsal must refuse");
        etcd?.IsFull = false;
        admin.Fence(replica, new() { AllowsUnreachable = true });
        region.RunUntil("a fence despite the silence", 30, () => replica.State.Stage == ReplicaStage.Fenced);
        Cut(source, isCut: false);
    }

    // The judge notices two primaries.
    private void PromoteAfterUndo()
    {
        admin.FenceAndWait(replica);
        admin.Unfence(replica);
        StepUntil("the undo", () => source.AcceptsWrites);
        replica.Run(new PromoteReplica(replica.State.Term));
    }

    private void RepeatOldUndo()
    {
        admin.FenceAndWait(replica);
        var undo = new ResumeSource(replica.Id, replica.State.Term);
        admin.Settle();
        admin.FenceAndWait(replica);
        source.Run(undo);
        Expect(!source.AcceptsWrites, "Y5: the undo of an earlier fence lifts this one");
    }

    private void LoseLinkWhileFencing()
    {
        admin.Fence(replica, new() { TimeoutMilliseconds = TimeoutMilliseconds });
        StepUntil("the pause", () => replica.State.HoldsFence);
        Cut(replica);
        region.Agenda.Run(2 * TimeoutMilliseconds);
        Expect(replica.State.Stage != ReplicaStage.Fencing, "Y7: an incomplete fence outlasts its deadline");
        Cut(replica, isCut: false);
    }

    // No poll shows a lease's new time or, at etcd 3.4, a new password. The judge compares both at the promotion.
    private void ChangeUnseen()
    {
        const long lease = 100;
        source.Run(new GrantLeaseOperation(lease, 3_600));
        source.Run(new AddUserOperation("unseen", ReplicaClients.Bytes("old")));
        admin.Settle();
        source.Run(new RevokeLeaseOperation(lease));
        source.Run(new GrantLeaseOperation(lease, 7_200));
        source.Run(new ChangePasswordOperation("unseen", ReplicaClients.Bytes("new")));
        admin.FenceAndWait(replica);
        admin.PromoteAndWait(replica);
    }

    private void LoseFencedEtcd()
    {
        admin.Fence(replica, new() { Promotes = true, TimeoutMilliseconds = TimeoutMilliseconds });
        StepUntil("the fence", () => replica.State.Stage == ReplicaStage.Fenced);
        Cut(replica);
        region.Agenda.Run(2 * TimeoutMilliseconds);
        Expect(replica.State.Stage == ReplicaStage.Fenced, "Y8: etcd's silence decides a switchover");
        Cut(replica, isCut: false);
        region.Agenda.Run(RecoveryMilliseconds);
        Expect(source.AcceptsWrites, "Y7: an overdue fence outlasts the link's return");
    }

    private void MeetOtherFence()
    {
        admin.Fence(replica);
        StepUntil("the pause", () => replica.State.HoldsFence);
        Etcd.Alarms.Add(~replica.Id);
        region.RunUntil("the end of the second fence", 10, () => replica.State.Stage == ReplicaStage.Streaming);
        Etcd.Alarms.Remove(~replica.Id);
    }

    private void DisarmUnseen()
    {
        admin.FenceAndWait(replica);
        Cut(replica);
        region.Agenda.Run(1_000);
        Etcd.Alarms.Clear();
        Write();
        clients.Read(replica);
        Expect(admin.Fence(replica).IsRefused, "Y8: a fence is confirmed without the source");
        source.IsStopped = true;
        region.Agenda.Run(PromotionPlans.FenceAgeMillisecondsMax + 5_000);
        Expect(admin.Promote(replica).IsRefused && !replica.Nodes[0].Feeder.Health.IsHealthy, "Y8: an old fence passes for current");
        Expect(admin.Promote(replica, new(false, SourceRevision: source.Store.Revision)).IsRefused, "Y8: another revision is accepted");
        source.IsStopped = false;
        Cut(replica, isCut: false);
    }

    private void PromoteLate()
    {
        admin.FenceAndWait(replica);
        Cut(replica, region.Random.Chance(0.5));
        region.Agenda.Run(PromotionPlans.FenceAgeMillisecondsMax + 5_000);
        admin.Promote(replica, new(false, SourceRevision: replica.Nodes[0].IsCutOff ? source.Store.Revision : 0));
        region.RunUntil("the promotion after a long fence", 2, () => judge.Owner == replica);
        Cut(replica, isCut: false);
    }

    private void ForceSourceBack()
    {
        admin.FenceAndWait(replica);
        judge.IsSuspended = true;
        source.Run(new ForcePromotion(source.Store.Revision + ReplicaPlans.Bump));
        Expect(admin.Promote(replica).IsRefused, "Y8: a promotion does not ask a source that responds");
    }

    private void ReturnAfterDisarm()
    {
        var absence = region.Pick(1_000, 5_000, 60_000);
        admin.Fence(replica);
        StepUntil("the alarm", () => Etcd.Alarms.Count > 0);
        replica.Nodes.ForEach(node => node.Restart(absence));
        Etcd.Alarms.Clear();
        ExpectWrites(absence + 10_000, "Y7: a replica that returns fences its source again");
    }

    private void ChangeUsers()
    {
        admin.FenceAndWait(replica);
        var revision = replica.Store.Access.State.Revision;
        source.Run(new AddRoleOperation("late"));
        if (region.Random.Chance(0.5))
        {
            source.Refusal = ReplicaProblem.LoginRequired("etcd");
            region.RunUntil("the advice to log in", 10, () => replica.Nodes[0].Feeder.Health.Condition == ReplicaCondition.SourceDenied);
            source.Refusal = null;
        }

        region.RunUntil("the end of a fence whose users have changed", 10, () => source.AcceptsWrites);
        region.RunUntil("the stop of the replica", 10, () => replica.Nodes[0].Feeder.Health.Condition == ReplicaCondition.Diverged);

        // A replica that locks itself raises the revision too.
        var isKept = !replica.Store.Access.Roles.ContainsKey("late")
            && replica.Store.Access.State.Revision <= revision + (replica.State.IsLocked ? 1 : 0);
        ReplicaJudge.Require(isKept, "access", () => "a change of a fenced etcd's users has reached the replica.");
    }

    // The judge compares the times at the promotion.
    private void ReuseLease()
    {
        const long first = 100;
        for (var id = first; id < first + (2 * region.Feeders.LeasesPerRound); id++)
        {
            source.Run(new GrantLeaseOperation(id, 3_600));
        }

        admin.Fence(replica);
        StepUntil("the pause", () => replica.State.HoldsFence);
        if (source.AcceptsWrites)
        {
            source.Run(new RevokeLeaseOperation(first));
            source.Run(new GrantLeaseOperation(first, 7_200));
            source.Run(clients.Put("reused") with { Lease = first });
        }

        var reads = Etcd.LeaseReads.GetValueOrDefault(replica.Id);
        region.RunUntil("the fence", 30, () => replica.State.Stage == ReplicaStage.Fenced);
        Expect(Etcd.LeaseReads[replica.Id] - reads <= 1, "unchanged leases are read during the pause");
        admin.PromoteAndWait(replica);
    }

    private void Write()
    {
        if (source is { AcceptsWrites: true, IsStopped: false })
        {
            source.Run(clients.Put("drill"));
        }
    }

    private void StepUntil(string what, Func<bool> holds) => region.RunUntil(what, 30, holds, stepMilliseconds: 1);

    private void ExpectWrites(long milliseconds, string otherwise)
    {
        for (var end = region.Agenda.Now + milliseconds; region.Agenda.Now < end; region.Agenda.Run(10))
        {
            Expect(source.AcceptsWrites, otherwise);
        }
    }

    private void Expect(bool holds, string otherwise) => ReplicaJudge.Require(holds, "replica-fence", () => $"{otherwise}: {replica}");
}
