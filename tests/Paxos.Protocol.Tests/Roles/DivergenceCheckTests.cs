using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;
using Paxos.Testing.Roles;
using static Paxos.Testing.Roles.RoleFixture;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Learners compare their states.</summary>
[Trait("Rule", "T4")]
public sealed class DivergenceCheckTests : LearnerSnapshotFixture
{
    // Two learners cannot tell which of them is right, so both stop.
    [Fact]
    public void Two_learners_with_unequal_hashes_at_one_slot_stop()
    {
        var learner = Ready();
        Apply(learner, 3);
        learner.Receive(Peer, new StateReport(Disks[1], At(3), new ChainHash(666), 1, default));
        Now += 1_000;

        var effects = Tick(learner);
        Apply(learner, 4);
        learner.Receive(ClientNode, new Query(1, RequestKind.SerializableRead, default));

        Assert.Contains("learner2 has the chain hash", Assert.Single(effects.Events.OfType<Diverged>()).Reason, StringComparison.Ordinal);
        Assert.StartsWith("learner2 has the chain hash", learner.NotReadyReason, StringComparison.Ordinal);
        Assert.Equal(At(3), learner.AppliedTo);
        Assert.Empty(learner.Sent<QueryResponse>());
    }

    [Fact]
    public void Two_learners_with_unequal_snapshots_of_one_slot_stop()
    {
        var learner = Ready();
        Apply(learner, 10);
        var id = MakeDurable(learner);
        learner.Receive(Peer, new StateReport(
            Disks[1], At(10), learner.Hash, SnapshotManifest.OldestFormat, id with { Hash = new SnapshotHash(1, 1) }));
        Now += 1_000;

        Assert.Single(Tick(learner).Events.OfType<Diverged>());
    }

    // After a restart it would otherwise serve data that may be wrong until it has compared its state again.
    [Fact]
    public void Diverged_learner_stays_stopped_after_a_restart_until_the_other_ones_disk_is_emptied()
    {
        var learner = Ready();
        Apply(learner, 3);
        learner.Receive(Peer, new StateReport(Disks[1], At(3), new ChainHash(666), 1, default));
        Now += 1_000;
        var records = Tick(learner).Records;

        var restarted = Unadopted();
        restarted.Recover(new IdentityRecord(DiskState.Active, new DiskId(7, 7), RoleFixture.Three));
        records.OfType<DivergedRecord>().ToList().ForEach(restarted.Recover);
        Adopt(restarted);
        restarted.Receive(ClientNode, new Query(1, RequestKind.SerializableRead, default));
        Assert.Empty(restarted.Sent<QueryResponse>());
        Assert.StartsWith("learner2", restarted.NotReadyReason, StringComparison.Ordinal);

        restarted.Receive(Peer, new StateReport(Disks[1], At(3), new ChainHash(666), 1, default));
        Assert.NotEmpty(restarted.DivergedReason);
        restarted.Receive(Peer, new StateReport(Disks[2], Slot.None, ChainHash.Empty, 1, default));

        Assert.Empty(restarted.DivergedReason);
        var last = Assert.Single(restarted.TakeEffects().Records.OfType<DivergedRecord>());
        Assert.Empty(last.Reason);
    }

    [Fact]
    public void Unequal_snapshots_are_found_after_a_restart()
    {
        var (manifest, chunks) = Made(10);
        var learner = Unadopted();
        learner.Recover(new IdentityRecord(DiskState.Active, new DiskId(7, 7), RoleFixture.Three));
        Recover(learner, manifest, chunks);
        Adopt(learner);

        learner.Receive(Peer, new StateReport(
            Disks[1], At(10), manifest.ChainHash, SnapshotManifest.OldestFormat, manifest.Id with { Hash = new SnapshotHash(1, 1) }));
        Now += 1_000;

        Assert.Single(Tick(learner).Events.OfType<Diverged>());
    }

    // Schedule Live8: one learner's wrong hash must not stop the others.
    [Fact]
    public void Learner_that_a_third_one_agrees_with_continues()
    {
        var learner = Ready(Peer, Third);
        Apply(learner, 3);
        learner.Receive(Peer, new StateReport(Disks[1], At(3), new ChainHash(666), 1, default));
        learner.Receive(Third, new StateReport(Disks[2], At(3), learner.Hash, 1, default));
        for (var round = 0; round < 10; round++)
        {
            Now += 1_000;
            Tick(learner);
        }

        Assert.Empty(learner.DivergedReason);
    }

    // Under load a learner keeps the hashes of less than a second.
    [Fact]
    public void Agreement_counts_although_its_slot_is_forgotten_by_the_next_round()
    {
        var learner = Ready(Peer, Third);
        Apply(learner, 3);
        for (var round = 0; round < 5; round++)
        {
            learner.Receive(Third, new StateReport(Disks[2], learner.AppliedTo, learner.Hash, 1, default));
            Apply(learner, learner.AppliedTo.Number + (ulong)new ProtocolOptions().LogSlotsMax + 1);
            learner.Receive(Peer, new StateReport(Disks[1], learner.AppliedTo, new ChainHash(666), 1, default));
            Now += 1_000;
            Tick(learner);
        }

        Assert.Empty(learner.DivergedReason);
    }

    // During an upgrade snapshots of two formats differ in every byte.
    [Fact]
    public void Snapshots_of_another_format_are_not_compared()
    {
        var learner = Ready();
        Apply(learner, 10);
        var id = MakeDurable(learner);
        learner.Receive(Peer, new StateReport(Disks[1], At(10), learner.Hash, 1, id with { Hash = new SnapshotHash(1, 1) }));
        Now += 1_000;

        Assert.Empty(Tick(learner).Events.OfType<Diverged>());
    }
}
