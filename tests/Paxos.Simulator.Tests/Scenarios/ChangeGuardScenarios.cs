using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Serving.Roles;
using static Paxos.Simulator.Tests.Scenarios.ChangingCluster;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>Which changes a leader refuses, and which it makes without being asked.</summary>
public sealed class ChangeGuardScenarios
{
    [Theory]
    [InlineData("", "", ChangeRule.ValidNames, "leaves 0")]
    [InlineData("acceptor1,spare1,spare1", "", ChangeRule.ValidNames, "spare1 is named more than once")]
    [InlineData(First, "spare1", ChangeRule.ValidNames, "spare1 cannot be")]
    [InlineData("acceptor3,acceptor2,acceptor1", "", ChangeRule.ChangesSomething, "already")]
    [InlineData("acceptor1,acceptor2,nobody", "", ChangeRule.BlankDisk, "no acceptor named nobody")]
    [InlineData("acceptor1,acceptor2,learner1", "", ChangeRule.BlankDisk, "no acceptor named learner1")]
    [InlineData(First, "acceptor1", ChangeRule.BlankDisk, "acceptor1 still votes")]
    [InlineData("acceptor1,acceptor3", "", ChangeRule.KeepsQuorum, "Bring acceptor3 back")]
    [InlineData(First + ",spare1,spare2", "", ChangeRule.HealthyToGrow, "Bring acceptor3 back")]
    public void A_refusal_names_the_rule_and_the_node_and_nothing_is_proposed(string names, string replaced, ChangeRule rule, string words)
    {
        using var cluster = Start();
        cluster.Stop("acceptor3");
        cluster.Run(600);
        var slot = cluster.Leader()!.NextSlot;

        var refusal = cluster.Ask(names, replaced);

        Assert.Equal(rule, refusal?.Rule);
        Assert.Contains(words, refusal!.Sentence, StringComparison.Ordinal);
        Assert.Equal(slot, cluster.Leader()!.NextSlot);
    }

    [Fact]
    public void A_dry_run_proposes_nothing()
    {
        using var cluster = Start();

        Assert.Null(cluster.Ask(Spares, isDryRun: true));

        Assert.Equal(ChangePhase.Complete, cluster.Report()!.Phase);
    }

    [Fact]
    public void A_request_is_not_carried_out_twice_and_a_disk_that_left_does_not_return()
    {
        using var cluster = Start();
        var request = new AcceptorChangeRequest(1, 0, ["acceptor1", "acceptor2", "spare1"], []);
        Assert.Null(cluster.Ask(request));
        Assert.Equal(ChangeRule.OneAtATime, cluster.Ask(request)?.Rule);
        cluster.RunTo(1, ChangePhase.Complete);

        Assert.Equal(ChangeRule.NewestEpoch, cluster.Ask(request)?.Rule);
        Assert.Contains("of acceptor3 has been used", cluster.Ask(First)?.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void Two_blank_disks_of_five_take_their_places_in_one_change_when_the_time_is_over()
    {
        using var cluster = Start(acceptors: 5, replaceAfter: 3_000);
        cluster.ExchangeDisk("acceptor2");
        cluster.ExchangeDisk("acceptor4");

        cluster.Run(2_800);
        Assert.Contains("acceptor2, acceptor4: in 1 s", cluster.Report()!.WaitsFor, StringComparison.Ordinal);
        cluster.Run(1_000);

        Assert.Equal(1u, cluster.Report()!.Newest.Epoch);
        cluster.Stop("acceptor1,acceptor3");
        cluster.Store("second");
    }

    [Theory]
    [InlineData(0, "", "replace-after-seconds is 0")]
    [InlineData(1_000, "acceptor5", "bring acceptor5 back")]
    public void A_blank_disk_waits_for_a_person_where_that_is_set_or_another_member_is_missing(int after, string stopped, string words)
    {
        using var cluster = Start(acceptors: 5, replaceAfter: after);
        cluster.Stop(stopped);
        cluster.ExchangeDisk("acceptor2");

        cluster.Run(4_000);

        Assert.Equal(0u, cluster.Report()!.Newest.Epoch);
        Assert.Contains(words, cluster.Report()!.WaitsFor, StringComparison.Ordinal);
    }

    [Fact]
    public void A_disk_that_is_mounted_late_keeps_its_place()
    {
        using var cluster = Start(replaceAfter: 3_000);
        cluster.ExchangeDisk("acceptor2");
        cluster.Run(2_500);
        cluster.ExchangeDisk("acceptor2");

        cluster.Run(4_000);

        Assert.Equal(0u, cluster.Report()!.Newest.Epoch);
        Assert.Empty(cluster.Node<Acceptor>("acceptor2").NotReadyReason);
    }

    [Fact]
    public void A_rescue_adds_the_votes_that_no_learner_has_to_a_copy_of_its_state()
    {
        using var cluster = Start();
        cluster.Lose(envelope => envelope.Message is Learn);
        cluster.Write("second");
        cluster.Run(1_500);
        var learner = cluster.Node<Learner>("learner1");
        var acceptor = cluster.Node<Acceptor>("acceptor1");
        var state = learner.Salvage()!;

        var pages = new List<IReadOnlyList<Vote>>();
        acceptor.ReadVotes(state.AppliedTo.Plus(2), page => pages.Add(page!));
        acceptor.ReadVotes(state.AppliedTo.Next, page => pages.Add(page!));
        Assert.False(state.Apply([pages[0]]));
        Assert.True(state.Apply([[], pages[1]]));

        // The client node has sent the write several times.
        Assert.True(state.AppliedTo > learner.AppliedTo.Next);
        Assert.Equal((2, 1), (state.ReadStore().KeyCount, learner.Store.KeyCount));
    }
}
