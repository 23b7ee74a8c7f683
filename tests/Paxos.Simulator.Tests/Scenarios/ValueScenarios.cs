using Paxos.Consensus.Gossip;
using Paxos.Consensus.Log;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>Learners that keep large values in files. The simulated files check rules W1 and W2 at each step.</summary>
public sealed class ValueScenarios : IDisposable
{
    private const int Keys = 40;

    private readonly ScenarioCluster cluster = ScenarioCluster.Running(
        Topology.Apart(proposers: 1, acceptors: 3, learners: 2, clients: 1),
        options: new ProtocolOptions
        {
            SnapshotSlots = 10,
            LogSlotsMax = 4,
            ChunkBytesMax = 2_000,
            SweepMilliseconds = 100,
            Values = new() { SeparationThresholdBytes = 0, FileBytes = 3_000, ReleaseMilliseconds = 200 },
        });

    public ValueScenarios()
    {
        WriteAll();
        cluster.RunUntil(() => cluster.Node<Acceptor>("acceptor1").TrimmedTo > new Slot(20), "the acceptors trim");
    }

    private Learner Source => cluster.Node<Learner>("learner1");

    private Learner Emptied => cluster.Node<Learner>("learner2");

    public void Dispose() => cluster.Dispose();

    [Fact]
    [Trait("Rule", "W1")]
    public void W1_A_learner_with_the_index_alone_counts_for_nothing_and_goes_on_after_a_restart()
    {
        var responses = 0;
        cluster.Lose(envelope => envelope.Message is ValuesResponse && ++responses > 3);
        EmptyLearner();
        var trimmed = cluster.Node<Acceptor>("acceptor1").TrimmedTo;
        WriteAll(first: Keys);
        cluster.Run(3_000);
        var missing = Emptied.Store.Values.MissingCount;

        Assert.InRange(missing, 1, Keys - 5);
        Assert.Contains($"fetches {missing} of", Emptied.NotReadyReason, StringComparison.Ordinal);
        Assert.Equal((trimmed, Slot.None), (cluster.Node<Acceptor>("acceptor1").TrimmedTo, Emptied.IntactSnapshotAt));
        cluster.World.Find("learner2")!.Crash();
        cluster.World.StartAll();
        Assert.Equal(missing, Emptied.Store.Values.MissingCount);

        cluster.Heal();
        cluster.RunUntil(() => cluster.Node<Acceptor>("acceptor1").TrimmedTo > trimmed, "they trim with two copies again");
        AssertEqualLearners();
    }

    [Fact]
    public void A_batch_that_needs_a_value_which_the_others_have_compacted_is_passed_by_a_newer_snapshot()
    {
        cluster.Lose(envelope => envelope.Message is ValuesRequest);
        EmptyLearner();
        cluster.Do(new PutOperation(Key(0), new byte[700]) { ReturnsPrevious = true });
        cluster.Do(new CompactOperation(Source.Store.Revision));
        Assert.True(Emptied.AppliedTo < Source.AppliedTo);

        cluster.Heal();

        cluster.RunUntil(() => Emptied.NotReadyReason.Length == 0 && Emptied.AppliedTo == Source.AppliedTo, "it has caught up");
        AssertEqualLearners();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_learner_that_has_not_reached_a_compaction_does_not_call_its_values_lost(bool batchNeedsValue)
    {
        cluster.Lose(envelope => envelope.Message is ValuesRequest);
        EmptyLearner();
        cluster.Lose(envelope => envelope.Message is ValuesRequest || HelpsToCatchUp(envelope));
        cluster.Do(new PutOperation(Key(0), new byte[700]) { ReturnsPrevious = true });
        cluster.Do(new CompactOperation(Source.Store.Revision));
        cluster.Lose(HelpsToCatchUp);
        GossipProgress();

        cluster.Run(10_000);

        Assert.Equal((1, false), (Emptied.Store.Values.MissingCount, Emptied.Values.AreMissingLost));
        cluster.Heal();
        cluster.RunUntil(() => Emptied.NotReadyReason.Length == 0 && Emptied.AppliedTo == Source.AppliedTo, "it has caught up");
        AssertEqualLearners();

        bool HelpsToCatchUp(Envelope envelope) =>
            envelope.To == Emptied.Id && (batchNeedsValue ? envelope.Message is OfferResponse : envelope.Message is not ValuesResponse);
    }

    [Fact]
    public void Values_that_the_others_lack_too_count_as_lost_while_writes_go_on()
    {
        cluster.Lose(envelope => envelope.Message is ValuesRequest);
        EmptyLearner();

        for (var number = Keys; number < Keys + 60; number++)
        {
            cluster.Do(new PutOperation(Key(number), new byte[1]));
            GossipProgress();
            foreach (var request in cluster.Sent.Select(envelope => envelope.Message).OfType<ValuesRequest>().ToList())
            {
                cluster.Deliver(Source.Id, Emptied.Id, new ValuesResponse(request.Nonce, []));
            }

            cluster.Run(100);
        }

        Assert.True(Emptied.Values.AreMissingLost);
    }

    [Fact]
    [Trait("Rule", "W2")]
    public void W2_A_quiet_store_frees_the_files_of_compacted_values_once_no_reader_needs_them()
    {
        var files = cluster.World.Find("learner1")!.Values;
        var before = files.Bytes;
        using var salvaged = Source.Salvage()!;
        cluster.Do(new DeleteRangeOperation(Key(0), Key(Keys - 1)));
        cluster.Do(new CompactOperation(Source.Store.Revision));
        cluster.Run(5_000);

        Assert.Equal(Keys, salvaged.ReadStore().Export().Count(version => version.Value.Length == 700));
        salvaged.Dispose();
        cluster.RunUntil(() => files.Bytes < before / 4, "the files are deleted");
    }

    [Fact]
    public void A_salvaged_state_keeps_its_quotas_when_it_applies_a_vote()
    {
        cluster.Do(new SetQuotaOperation(new(Key(0), 1 << 20)));
        cluster.Run(1_000);
        using var salvaged = Source.Salvage()!;
        cluster.Do(new PutOperation(Key(1), new byte[1]));
        cluster.Run(1_000);

        cluster.Node<Acceptor>("acceptor1").ReadVotes(salvaged.AppliedTo.Next, votes => Assert.True(salvaged.Apply([votes!])));

        Assert.Equal(Source.AppliedTo, salvaged.AppliedTo);
        Assert.Equal(1 << 20, Assert.Single(salvaged.ReadStore().Metadata.Quotas).BytesMax);
        Assert.Equal(Source.Store.Revision, salvaged.ReadStore().Revision);
    }

    [Fact]
    [Trait("Rule", "W2")]
    public void W2_A_snapshot_keeps_its_files_although_a_start_cannot_use_it()
    {
        var victim = cluster.World.Find("learner2")!;
        var before = victim.Values.Bytes;
        victim.Crash();
        victim.DiskOf(Role.Learner).Wipe();
        cluster.World.Checkers.Wiped(new NodeId("learner2", Role.Learner));
        cluster.Lose(envelope => envelope.Message is OfferRequest);

        victim.Start();
        cluster.Run(2_000);

        Assert.Null(Emptied.Snapshot);
        Assert.InRange(victim.Values.Bytes, before - 3_700, before);
    }

    [Fact]
    public void Replaced_values_leave_a_cache_that_has_room_for_them_and_a_start_loads_only_the_present_ones()
    {
        using var roomy = ScenarioCluster.Running(
            Topology.Apart(proposers: 1, acceptors: 1, learners: 1, clients: 1),
            options: new() { SnapshotSlots = 10, TrimCopies = 1, Values = new() { SeparationThresholdBytes = 0, ReplacedBytes = 7_000 } });
        roomy.World.DrawsCaches = false;
        roomy.World.Find("learner1")!.Crash();
        roomy.World.StartAll();
        for (var number = 0; number < 100; number++)
        {
            roomy.Do(new PutOperation(Key(number % 5), Enumerable.Repeat((byte)number, 700).ToArray()));
        }

        roomy.Run(2_000);
        Assert.InRange(roomy.Node<Learner>("learner1").Store.Values.CachedBytes, 5 * 700, (5 * 700) + 7_000);
        var first = (RangeResult)roomy.Node<Learner>("learner1").Store.Read(new RangeOperation(Key(1), default, 0, Revision: 6, 0));
        Assert.Equal(Enumerable.Repeat((byte)1, 700), first.KeyValues[0].Value.ToArray());

        roomy.World.Find("learner1")!.Crash();
        roomy.World.StartAll();
        roomy.Run(2_000);
        Assert.InRange(roomy.Node<Learner>("learner1").Store.Values.CachedBytes, 5 * 700, (5 * 700) + 7_000);
    }

    [Fact]
    public void A_whole_snapshot_that_is_under_way_is_given_up_when_values_begin_to_leave_the_memory()
    {
        using var slow = ScenarioCluster.Running(
            Topology.Apart(proposers: 1, acceptors: 1, learners: 1, clients: 1),
            options: new()
            {
                SnapshotSlots = 30,
                SnapshotItemsPerTickMax = 1,
                TrimCopies = 1,
                Values = new() { SeparationThresholdBytes = 0 },
            });
        var learner = slow.Node<Learner>("learner1");
        learner.MayProposeValueSeparation = false;
        for (var number = 0; learner.SnapshotState != "Writing"; number++)
        {
            slow.Do(new PutOperation(Key(number), new byte[700]));
        }

        learner.MayProposeValueSeparation = true;

        slow.RunUntil(() => learner.Snapshot is not null, "it has a snapshot");
        Assert.Single(slow.World.Find("learner1")!.Snapshots.Addresses);
    }

    private static byte[] Key(int number) => [(byte)'k', (byte)number];

    private void WriteAll(int first = 0)
    {
        foreach (var number in Enumerable.Range(first, Keys))
        {
            cluster.Do(new PutOperation(Key(number), Enumerable.Repeat((byte)number, 700).ToArray()));
        }
    }

    // A node's status reporter does this, and scenarios have none.
    private void GossipProgress() =>
        cluster.World.Find("learner1")!.Membership!.SetHints(MemberHints.None with { Applied = Source.AppliedTo });

    private void EmptyLearner()
    {
        var victim = cluster.World.Find("learner2")!;
        victim.Crash();
        victim.DiskOf(Role.Learner).Wipe();
        victim.Snapshots.Wipe();
        victim.Values.Wipe();
        cluster.World.Checkers.Wiped(new NodeId("learner2", Role.Learner));
        victim.Start();
        cluster.RunUntil(() => Emptied.Snapshot is not null && Emptied.AppliedTo == Source.AppliedTo, "it has the index");
    }

    private void AssertEqualLearners()
    {
        cluster.RunUntil(() => Emptied.AppliedTo == Source.AppliedTo, "both have applied the same");
        Assert.Equal(Source.Store.Digest(), Emptied.Store.Digest());
    }
}
