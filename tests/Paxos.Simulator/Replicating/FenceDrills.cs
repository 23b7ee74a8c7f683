using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Simulator.Replicating;

/// <summary>Switches that are interrupted, refused or taken up again. Each begins with a healthy replica.</summary>
internal sealed class FenceDrills(ReplicaWorld world, ReplicaClients clients, ReplicaAdmin admin, StoreCluster replica)
{
    private const long TimeoutMilliseconds = 10_000;
    private const long RecoveryMilliseconds = 5_000;

    private readonly StoreCluster source = world.Judge.Owner;

    public void RunOne()
    {
        Action[] special = source.IsEtcd
            ? [DisarmUnseen, ReturnAfterDisarm, ChangeUsers, ReuseLease, MeetOtherFence, LoseFencedEtcd]
            : [PromoteLate, ForceSourceBack];
        var drill = world.Pick<Action>([Interrupt, Interrupt, Interrupt, Interrupt, Freeze, Obstruct, PromoteAfterUndo, .. special]);
        world.Note("drill", drill.Method.Name);
        drill();
        if (!world.Judge.IsSuspended)
        {
            admin.Settle();
        }
    }

    private static void Cut(StoreCluster cluster, bool isCut = true) => cluster.Nodes.ForEach(node => node.IsCutOff = isCut);

    private void Interrupt()
    {
        var promotes = world.Random.Chance(0.8);
        var stage = world.Pick(ReplicaStage.Checking, ReplicaStage.Fencing, ReplicaStage.Fencing, ReplicaStage.Fenced);
        admin.Fence(replica, new() { Promotes = promotes, TimeoutMilliseconds = TimeoutMilliseconds });
        StepUntil($"the stage {stage}", () => replica.State.Stage >= stage || !replica.State.IsReplica);
        world.Agenda.Run(world.Random.Next(0, world.Pick(0, 4 * world.LatencyMax)));
        var healedAt = world.Agenda.Now + Disturb(world.Pick(500, 5_000, 40_000));
        var stopsEtcd = source.IsEtcd && promotes && world.Random.Chance(0.6);
        long? deadline = null;
        while (replica.State.Stage >= ReplicaStage.Checking && (promotes || replica.State.Stage != ReplicaStage.Fenced))
        {
            // The nodes' clocks differ by up to 4 s.
            deadline ??= replica.State.Stage >= ReplicaStage.Fencing ? world.Agenda.Now + TimeoutMilliseconds + 4_000 : null;
            Expect(world.Agenda.Now < Math.Max(deadline ?? (healedAt + 60_000), healedAt) + RecoveryMilliseconds, "Y7: it is overdue");

            // As the status advises, an etcd is started again if it was stopped in vain.
            source.IsStopped = stopsEtcd && replica.State.Stage == ReplicaStage.Fenced && world.Agenda.Now < deadline;
            Write();
            world.Agenda.Run(source.AcceptsWrites ? 200 : 50);
        }

        Expect(!source.IsEtcd || stopsEtcd || replica.State.IsReplica, "Y5: a replica is promoted beside an etcd that runs");
        world.Judge.Owner.IsStopped = false;
        world.Agenda.Run(Math.Max(0, healedAt - world.Agenda.Now));
    }

    private long Disturb(long milliseconds)
    {
        var feeder = replica.Nodes.Find(node => node.Name == replica.State.Feeder) ?? replica.Nodes[0];
        var caller = world.Pick(replica, replica, source);
        world.Pick<Action>(() => feeder.Restart(milliseconds), () => feeder.Freeze(milliseconds), () => Cut(caller), () => Cut(caller))();
        world.Agenda.After(milliseconds, () => Cut(caller, isCut: false));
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
        source.IsFull = source.IsEtcd && world.Random.Chance(0.5);
        source.HasSilentMember = !source.IsFull;
        admin.Fence(replica);
        ExpectWrites(20_000, "a fence begins that the rehearsal must refuse");
        source.IsFull = false;
        admin.Fence(replica, new() { AllowsUnreachable = true });
        world.RunUntil("a fence despite the silence", 30, () => replica.State.Stage == ReplicaStage.Fenced);
        Cut(source, isCut: false);
    }

    // The judge notices two primaries.
    private void PromoteAfterUndo()
    {
        admin.FenceAndWait(replica);
        admin.Unfence(replica);
        StepUntil("the undo", () => source.AcceptsWrites);
        replica.Run(new PromoteReplica(replica.State.Term), asNode: true);
    }

    private void LoseFencedEtcd()
    {
        admin.Fence(replica, new() { Promotes = true, TimeoutMilliseconds = TimeoutMilliseconds });
        StepUntil("the fence", () => replica.State.Stage == ReplicaStage.Fenced);
        Cut(replica);
        world.Agenda.Run(2 * TimeoutMilliseconds);
        Expect(replica.State.Stage == ReplicaStage.Fenced, "Y8: etcd's silence decides a switchover");
        Cut(replica, isCut: false);
        world.Agenda.Run(RecoveryMilliseconds);
        Expect(source.AcceptsWrites, "Y7: an overdue fence outlasts the link's return");
    }

    private void MeetOtherFence()
    {
        admin.Fence(replica);
        StepUntil("the pause", () => replica.State.HoldsFence);
        source.Alarms.Add(~replica.Id);
        world.RunUntil("the end of the second fence", 10, () => replica.State.Stage == ReplicaStage.Streaming);
        source.Alarms.Remove(~replica.Id);
    }

    private void DisarmUnseen()
    {
        admin.FenceAndWait(replica);
        Cut(replica);
        world.Agenda.Run(1_000);
        source.Alarms.Clear();
        Write();
        clients.Read(replica);
        Expect(admin.Fence(replica).IsRefused, "Y8: a fence is confirmed without the source");
        source.IsStopped = true;
        world.Agenda.Run(PromotionPlans.FenceAgeMillisecondsMax + 5_000);
        Expect(admin.Promote(replica).IsRefused && !replica.Nodes[0].Health.IsHealthy, "Y8: an old fence passes for current");
        Expect(admin.Promote(replica, new(false, SourceRevision: source.Store.Revision)).IsRefused, "Y8: another revision is accepted");
        source.IsStopped = false;
        Cut(replica, isCut: false);
    }

    private void PromoteLate()
    {
        admin.FenceAndWait(replica);
        Cut(replica, world.Random.Chance(0.5));
        world.Agenda.Run(PromotionPlans.FenceAgeMillisecondsMax + 5_000);
        admin.Promote(replica, new(false, SourceRevision: replica.Nodes[0].IsCutOff ? source.Store.Revision : 0));
        world.RunUntil("the promotion after a long fence", 2, () => world.Judge.Owner == replica);
        Cut(replica, isCut: false);
    }

    private void ForceSourceBack()
    {
        admin.FenceAndWait(replica);
        world.Judge.IsSuspended = true;
        source.Run(new ForcePromotion(source.Store.Revision + ReplicaPlans.Bump), asNode: true);
        Expect(admin.Promote(replica).IsRefused, "Y8: a promotion does not ask a source that responds");
    }

    private void ReturnAfterDisarm()
    {
        var absence = world.Pick(1_000, 5_000, 60_000);
        admin.Fence(replica);
        StepUntil("the alarm", () => source.Alarms.Count > 0);
        replica.Nodes.ForEach(node => node.Restart(absence));
        source.Alarms.Clear();
        ExpectWrites(absence + 10_000, "Y7: a replica that returns fences its source again");
    }

    private void ChangeUsers()
    {
        admin.FenceAndWait(replica);
        var revision = replica.Store.Access.State.Revision;
        source.Run(new AddRoleOperation("late"));
        if (world.Random.Chance(0.5))
        {
            source.Refusal = ReplicaProblem.LoginRequired("etcd");
            world.RunUntil("the advice to log in", 10, () => replica.Nodes[0].Health.Condition == ReplicaCondition.SourceDenied);
            source.Refusal = null;
        }

        world.RunUntil("the end of a fence whose users have changed", 10, () => source.AcceptsWrites);
        world.RunUntil("the stop of the replica", 10, () => replica.Nodes[0].Health.Condition == ReplicaCondition.Diverged);
        ReplicaWorld.Expect(
            replica.Store.Access.State.Revision == revision, "access", () => "a change of a fenced etcd's users has reached the replica.");
    }

    // The judge compares the times at the promotion.
    private void ReuseLease()
    {
        const long first = 100;
        for (var id = first; id < first + (2 * world.Options.LeasesPerRound); id++)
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

        var reads = source.LeaseReads.GetValueOrDefault(replica.Id);
        world.RunUntil("the fence", 30, () => replica.State.Stage == ReplicaStage.Fenced);
        Expect(source.LeaseReads[replica.Id] - reads <= 1, "unchanged leases are read during the pause");
        admin.PromoteAndWait(replica);
    }

    private void Write()
    {
        if (source is { AcceptsWrites: true, IsStopped: false })
        {
            source.Run(clients.Put("drill"));
        }
    }

    private void StepUntil(string what, Func<bool> holds) => world.RunUntil(what, 30, holds, stepMilliseconds: 1);

    private void ExpectWrites(long milliseconds, string otherwise)
    {
        for (var end = world.Agenda.Now + milliseconds; world.Agenda.Now < end; world.Agenda.Run(10))
        {
            Expect(source.AcceptsWrites, otherwise);
        }
    }

    private void Expect(bool holds, string otherwise) => ReplicaWorld.Expect(holds, "replica-fence", () => $"{otherwise}: {replica}");
}
