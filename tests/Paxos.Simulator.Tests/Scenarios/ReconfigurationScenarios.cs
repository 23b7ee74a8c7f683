using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving.Roles;
using static Paxos.Simulator.Tests.Scenarios.ChangingCluster;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>The schedules that break a change of the acceptors if one of its rules is left out. All checkers watch them.</summary>
public sealed class ReconfigurationScenarios : IDisposable
{
    private readonly ScenarioCluster cluster = Start();

    public void Dispose() => cluster.Dispose();

    [Fact]
    public void No_request_is_rejected_or_repeated_for_the_switch()
    {
        var sentBefore = cluster.Sent.Count;
        cluster.Hold(envelope => envelope.Message is Promise);
        cluster.Ask(Spares);
        cluster.RunUntil(() => cluster.Held.Count == 6, "phase 1 is under way");
        var write = cluster.Write("second");
        var read = cluster.ReadAll();
        cluster.Run(10);

        cluster.Release(_ => true);
        cluster.Run(25);

        Assert.True(cluster.IsDone(write) && cluster.IsDone(read));
        Assert.DoesNotContain(cluster.Sent.Skip(sentBefore), envelope => envelope.Message is Rejected);
    }

    [Fact]
    [Trait("Rule", "E1")]
    public void Of_two_chosen_changes_from_one_epoch_the_first_wins()
    {
        // The first leader's change stands behind two slots without votes, and only acceptor3 has it.
        var first = cluster.Leader()!.Id.Name;
        var slot = cluster.Leader()!.NextSlot.Plus(2);
        cluster.Lose(envelope => envelope.Message is Accept accept && (accept.First != slot || envelope.To.Name != "acceptor3"));
        foreach (var nonce in new ulong[] { 1, 2 })
        {
            cluster.Deliver(new("client1", Role.Client), new(first, Role.Proposer), new Submit([new OpenSession(nonce)]));
            cluster.Run(5);
        }

        Assert.Null(cluster.Ask(Spares));
        cluster.Run(20);
        cluster.Stop(first);
        cluster.Lose(envelope =>
            envelope.Message is Promise promise && envelope.From.Name == (promise.Ballot.Epoch == 0 ? "acceptor3" : "acceptor1"));
        cluster.AwaitBlank("spare1");

        cluster.Change("acceptor2,acceptor3,spare1");

        Assert.Equal(1, cluster.World.Counters.ChangesThatLost);
        Assert.Equal("acceptor2,acceptor3,spare1", cluster.Node<Learner>("learner1").Configuration!.Names());
    }

    [Fact]
    [Trait("Rule", "E1")]
    public void A_change_that_was_only_proposed_leaves_nothing_behind()
    {
        cluster.Lose(envelope => envelope.Message is Accept);
        Assert.Null(cluster.Ask(Spares));
        cluster.Run(400);
        cluster.Stop(cluster.Leader()!.Id.Name);
        cluster.Heal();

        cluster.Store("second");

        Assert.Equal(First, cluster.Report()!.Newest.Names());
        Assert.True(cluster.Node<Acceptor>("spare1").Disk.IsForeign);
    }

    [Fact]
    [Trait("Rule", "E2")]
    public void A_replaced_disk_that_comes_back_says_so_and_is_not_counted()
    {
        cluster.ExchangeDisk("acceptor3");
        cluster.AwaitBlank("acceptor3");
        cluster.Change(First, replaced: "acceptor3");
        cluster.ExchangeDisk("acceptor3");
        cluster.RunUntil(() => cluster.Node<Acceptor>("acceptor3").Disk is { IsRemoved: true, MayVote: true }, "it knows");
        cluster.Stop("acceptor2");

        var write = cluster.Write("second");
        cluster.Run(3_000);

        Assert.False(cluster.IsDone(write));
        Assert.Contains("was removed", cluster.Node<Acceptor>("acceptor3").NotReadyReason, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Rule", "E2")]
    [InlineData(0)]
    [InlineData(1)]
    public void A_leader_that_slept_confirms_no_read_with_the_removed_acceptors(int epoch)
    {
        if (epoch == 1)
        {
            cluster.Change(Spares);
        }

        var sleeper = cluster.Leader()!;
        cluster.World.Find(sleeper.Id.Name)!.FreezeClock(60_000);
        cluster.Lose(envelope => envelope.From == sleeper.Id || envelope.To.Name == sleeper.Id.Name);
        cluster.Store("second");
        if (epoch == 0)
        {
            cluster.AwaitBlank("spare3");
            cluster.Change(Spares);
        }

        cluster.Lose(envelope => envelope.To.Name == sleeper.Id.Name && !First.Contains(envelope.From.Name, StringComparison.Ordinal));
        Assert.Equal(ProposerActivity.Leading, sleeper.Activity);
        cluster.Deliver(new("learner1", Role.Learner), sleeper.Id, new ReadIndexRequest(77));
        cluster.Run(500);

        Assert.DoesNotContain(cluster.Sent, envelope => envelope.Message is ReadIndexResponse { Nonce: 77 });
    }

    [Fact]
    [Trait("Rule", "E3")]
    public void The_switch_waits_for_the_old_set_and_keeps_what_that_has_chosen()
    {
        cluster.Ask("acceptor2,acceptor3,spare1");
        cluster.RunTo(1, ChangePhase.Decided);
        var slot = cluster.Leader()!.NextSlot;
        cluster.Lose(envelope => envelope is { Message: Accept { Ballot.Epoch: 0 }, To.Name: "acceptor3" }
            or { Message: Accepted { Ballot.Epoch: 0 } });
        cluster.Hold(envelope => envelope is { Message: Promise, From.Name: "acceptor1" or "acceptor2" });
        cluster.Write("second");
        cluster.RunUntil(() => cluster.Held.Count > 2, "acceptor3 and spare1 alone have promised");
        Assert.Empty(cluster.Leaders());
        Assert.NotNull(cluster.World.Checkers.Log.Find(slot));

        cluster.Release(envelope => envelope.From.Name == "acceptor1");
        cluster.RunTo(1, ChangePhase.Complete);

        Assert.Equal(["first", "second"], cluster.Values());
    }

    [Fact]
    [Trait("Rule", "E4")]
    public void After_a_leader_that_died_before_the_start_the_next_one_needs_both_sets()
    {
        cluster.Lose(envelope => envelope is { Message: Accept { Ballot.Epoch: 1 }, To.Name: not "spare1" });
        cluster.Ask(Spares);
        cluster.RunUntil(() => cluster.Node<Acceptor>("spare1").VoteCount > 0, "the start has one vote");
        cluster.Stop($"{cluster.Leader()!.Id.Name},acceptor1,acceptor2");
        cluster.Heal();

        cluster.Run(5_000);
        Assert.Empty(cluster.Leaders());

        cluster.World.Find("acceptor1")!.Start();
        cluster.RunTo(1, ChangePhase.Complete);
    }

    [Fact]
    [Trait("Rule", "E4")]
    public void The_epoch_starts_behind_an_open_slot_and_all_that_follows_it()
    {
        cluster.Ask(Spares);
        cluster.RunTo(1, ChangePhase.Decided);
        var open = cluster.Leader()!.NextSlot;
        cluster.World.Network.Gap = (cluster.Leader()!.HighestBallot, open);
        cluster.Write("second");
        cluster.Run(3);
        cluster.Write("third");

        cluster.RunTo(1, ChangePhase.Complete);

        Assert.True(cluster.World.Checkers.Log.Find(open)!.IsNoop);
        Assert.IsType<EpochStarted>(Assert.Single(cluster.World.Checkers.Log.Find(open.Plus(2))!.Commands));
    }

    [Theory]
    [Trait("Rule", "E5")]
    [InlineData(ChangePhase.Decided, nameof(JournalPositionResponse))]
    [InlineData(ChangePhase.Switched, nameof(Accepted))]
    [InlineData(ChangePhase.Started, nameof(SnapshotStatusResponse))]
    [InlineData(ChangePhase.Started, nameof(Trim))]
    public void Until_a_change_is_complete_the_old_disks_are_needed_and_no_other_change_is_taken(ChangePhase phase, string lost)
    {
        cluster.Ask(Spares);
        cluster.RunTo(1, ChangePhase.Decided);
        cluster.Lose(envelope => envelope.Message.GetType().Name == lost);
        cluster.Run(1_500);

        Assert.Equal(phase, cluster.Report()!.Phase);
        Assert.Equal(6, cluster.Report()!.Disks.Count(disk => disk.IsNeeded));
        Assert.Equal(ChangeRule.OneAtATime, cluster.Ask("spare1")?.Rule);

        cluster.Heal();
        cluster.RunTo(1, ChangePhase.Complete);
        Assert.Equal(Spares, string.Join(',', cluster.Report()!.Disks.Where(disk => disk.IsNeeded).Select(disk => disk.Name)));
    }

    [Fact]
    [Trait("Rule", "E6")]
    public void All_nodes_stop_when_one_old_acceptor_has_promised_the_next_epoch()
    {
        cluster.Lose(envelope => envelope is { Message: Prepare, To.Name: not "acceptor1" });
        cluster.Ask(Spares);
        cluster.RunUntil(() => cluster.Sent[^1].Message is Promise { Ballot.Epoch: 1 }, "acceptor1 has promised");
        cluster.Stop(string.Join(',', cluster.World.Processes.Select(process => process.Name)));
        cluster.Heal();

        cluster.World.StartAll();

        Assert.Equal(Spares, cluster.Node<Acceptor>("acceptor1").Configuration!.Names());
        cluster.RunTo(1, ChangePhase.Complete);
        Assert.Equal(["first"], cluster.Values());
    }

    [Theory]
    [Trait("Rule", "L5")]
    [InlineData(ChangePhase.Decided)]
    [InlineData(ChangePhase.Started)]
    public void Learners_that_lose_their_logs_during_a_change_find_every_slot_in_the_votes(ChangePhase phase)
    {
        var learners = cluster.World.Processes.Where(process => process.Plan.Has(Role.Learner)).ToList();
        learners.ForEach(learner => learner.Snapshots.IsFull = true);
        cluster.Ask(Spares);
        cluster.Stop(phase == ChangePhase.Decided ? Spares : "");
        cluster.RunTo(1, phase);
        cluster.Store("second");

        // With another leader no single vote is certain.
        cluster.Stop($"learner1,learner2,{cluster.Leader()!.Id.Name}");
        learners.ForEach(learner => learner.DiskOf(Role.Learner).Wipe());
        learners.ForEach(learner => learner.Start());

        Assert.Equal(["first", "second"], cluster.Values());
    }

    [Fact]
    [Trait("Rule", "K3")]
    public void A_disk_that_is_put_back_is_found_by_an_acceptor_that_joined_without_hearing_it()
    {
        var disk = cluster.World.Find("acceptor1")!.DiskOf(Role.Acceptor);
        disk.KeepCopy();
        cluster.Store("second");
        cluster.Run(1_000);
        cluster.Stop("acceptor1");
        cluster.Change("acceptor1,acceptor3,spare1");
        cluster.Stop("acceptor2,acceptor3,spare1");
        Assert.True(disk.TryPutBack(ulong.MaxValue));
        cluster.World.Checkers.Wiped(disk.Role);

        cluster.World.Find("spare1")!.Start();
        cluster.World.Find("acceptor1")!.Start();

        cluster.RunUntil(() => cluster.Node<Acceptor>("acceptor1").Disk.QuarantineReason.Length > 0, "acceptor1 is quarantined");
        Assert.Contains("spare1 saw", cluster.Node<Acceptor>("acceptor1").NotReadyReason, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Rule", "K3")]
    public void A_member_that_is_put_back_to_its_blank_state_does_not_join_again()
    {
        var disk = cluster.World.Find("spare1")!.DiskOf(Role.Acceptor);
        disk.KeepCopy();
        cluster.Change("acceptor1,acceptor2,spare1");
        cluster.Run(1_000);
        cluster.Stop("spare1");
        Assert.True(disk.TryPutBack(ulong.MaxValue));
        cluster.World.Checkers.Wiped(disk.Role);

        cluster.World.StartAll();

        cluster.RunUntil(() => cluster.Node<Acceptor>("spare1").Disk.QuarantineReason.Length > 0, "spare1 is quarantined");
    }

    [Fact]
    public void Nodes_with_the_first_settings_find_the_cluster_through_one_acceptor_that_slept_through_two_changes()
    {
        cluster.Stop("acceptor1");
        cluster.Change("acceptor2,spare1,spare2");
        cluster.AwaitBlank("spare3");
        cluster.Change(Spares);
        cluster.Stop("acceptor2,acceptor3,proposer1,proposer2,client1");
        cluster.World.Faults = cluster.World.Faults with { FirstSettings = true };

        Array.ForEach(["acceptor1", "proposer1", "client1"], name => cluster.World.Find(name)!.Start());

        Assert.Equal(["first"], cluster.Values());
        Assert.True(cluster.Node<Acceptor>("acceptor1").Disk.IsRemoved);
    }
}
