using Paxos.Primitives.Encoding;
using Paxos.Protocol.Tests.Snapshots;
using Paxos.Replication;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>The history of promotions in the store of cluster 2, a standby of cluster 1 with the key a at revision 10.</summary>
[Trait("Rule", "Y9")]
public sealed class PromotionTests
{
    private const long Date = 1_800_000_000_000;

    private static readonly Promotion First = new(PromotionKind.Start, ClusterId: 1, Date) { Lineage = 1, Term = 1, FirstRevision = 3 };

    private readonly KeyValueStore store = new();

    public PromotionTests()
    {
        store.RaiseVersion(ClusterVersion.Newest);
        Run(new StartReplica("http://source:2379"));
        Feed(new BeginCopy(SourceId: 1, Revision: 10));
        Feed(new CopyKeys([new(Bytes("a"), Bytes("value"), 5, 5, 1) { Lease = 7 }]));
        Feed(new CopyLeases([new(7, 10)], IsFinal: false));
        Feed(new ChangeStage(ReplicaStage.Copying, 0, ReplicaStage.Streaming, 0, "", new()));
        Feed(new CopyHistory(default(PromotionHistory).With(First)));
    }

    private Promotion Last => store.Replica.History.Last!;

    [Theory]
    [InlineData(Date, Date)]
    [InlineData(0, 2)]
    public void A_term_is_from_the_clock_and_above_the_known_ones(long date, long term)
    {
        Force(PromotionKind.Failover, revision: 100, date);

        Assert.Equal((1UL, term, 10, 101), (Last.Lineage, Last.Term, Last.PreviousRevision, Last.FirstRevision));
        Assert.True(Last.Outranks(First));
    }

    [Fact]
    public void A_detachment_outranks_nobody_until_it_becomes_a_failover()
    {
        Force(PromotionKind.Detachment, revision: 100);
        Assert.Equal((true, false, false), (store.Replica.IsDetached, Last.Outranks(First), First.Outranks(Last)));

        Force(PromotionKind.Failover, revision: 200);

        Assert.Equal((false, true), (store.Replica.IsDetached, Last.Outranks(First)));
    }

    [Fact]
    public void A_cluster_that_yields_goes_back_to_its_sources_revisions()
    {
        Force(PromotionKind.Detachment, revision: 1_000);
        store.Apply(Put("exercise", "1"));
        Run(new SetPartnerWait(store.Replica.Sequence, Waits: true));
        var probe = new ProbeSource { Target = new("", 0, OwnId: 2), Result = new(1, Revision: 10, SourceKind.Paxos, "") };

        Run(ReplicaPlans.Reinitialize(Run(new ReadReplicaState()), probe, "west").Command!);
        var (manifest, chunks) = SnapshotSamples.Encode(SnapshotSamples.Source(new StateMachine(1, store, new SessionTable())));
        Feed(new BeginCopy(SourceId: 1, Revision: 10));

        Assert.Equal((10, 0, 1), (store.Revision, store.Current().ExportAll().Count(), store.Replica.Rewinds));
        Assert.Equal(KeyValueStore.FirstRevision, SnapshotSamples.Decode(manifest, chunks).Machine.Store.Revision);
    }

    [Fact]
    public void The_revisions_that_exist_only_here_leave_out_a_jump()
    {
        var source = new SourceProbe(1, 50, SourceKind.Paxos, "") { Replica = new() { History = store.Replica.History } };
        var old = new ReplicaResult(Revision: 14, 0, source.Replica, true, false, false);
        Force(PromotionKind.Failover, revision: 1_000);
        store.Apply(Put("b", "1"));

        Assert.Equal(1, ReplicaPlans.CountOwnRevisions(Run(new ReadReplicaState()), source));
        Assert.Equal(4, ReplicaPlans.CountOwnRevisions(old, source with { Replica = store.Replica }));
        Assert.Null(ReplicaPlans.CountOwnRevisions(old, source with { Replica = new() }));
    }

    [Fact]
    [Trait("Rule", "Y12")]
    public void A_waiting_primary_serves_only_serializable_reads_and_keeps_its_leases()
    {
        Force(PromotionKind.Failover, revision: 100);
        var asked = store.Replica.Sequence;
        Run(new SetPartnerWait(asked, Waits: true));
        store.PassTime(1_000_000);
        var read = new RangeOperation(Bytes("a"), default, 0, 0, 0);

        Assert.Equal(StoreError.ReplicaUnavailable, Assert.IsType<FailedResult>(store.Apply(Put("b", "1"))).Error);
        Assert.NotNull(ReplicaRules.FindLinearizableRefusal(store.Replica, read, isCaughtUp: true));
        Assert.False(Run(new SetPartnerWait(asked, Waits: false)).IsAccepted);
        Assert.True(Run(new SetPartnerWait(store.Replica.Sequence, Waits: false)).IsAccepted);
        store.PassTime(1_009_000);
        Assert.Equal(1, Assert.IsType<RangeResult>(store.Read(read)).Count);
    }

    [Fact]
    public void A_jump_keeps_the_term_and_counts_for_no_own_revisions()
    {
        var source = new SourceProbe(1, 10, SourceKind.Paxos, "") { Replica = new() { History = store.Replica.History } };
        Force(PromotionKind.Failover, revision: 100);
        var term = Last;

        Assert.False(Run(new RaiseRevision(store.Replica.Sequence - 1, 500, Date + 1)).IsAccepted);
        var raised = Run(new RaiseRevision(store.Replica.Sequence, 500, Date + 1));

        Assert.Equal((500, false, 0), (raised.Revision, Last.Outranks(term), ReplicaPlans.CountOwnRevisions(raised, source)));
    }

    // A learner of 0.8 beside this one must have the same state.
    [Fact]
    public void No_partner_is_recorded_below_its_cluster_version()
    {
        var older = new KeyValueStore();
        older.RaiseVersion(ClusterVersion.Previous);
        older.Apply(Put("a", "1"));
        ReplicaOperation[] commands =
        [
            new SetPartner(0, new("west", 2), First), new RaiseRevision(0, 50, Date),
            new DemoteSource(2, "west", 1) { IsFailover = true, SharedRevision = 2 },
            new ForcePromotion(100) { Promotion = new(PromotionKind.Failover, 1, Date) },
        ];

        var states = Array.ConvertAll(commands, it => Assert.IsType<ReplicaResult>(older.Apply(it)).State);

        Assert.Equal([0, 0, 1, 2], states.Select(it => it.Sequence));
        Assert.All(states, it => Assert.True(it is { Partner: null, SharedRevision: null }));
    }

    [Fact]
    public void The_revision_of_a_copy_is_not_watchable_also_after_a_promotion()
    {
        Feed(new ChangeStage(ReplicaStage.Streaming, 0, ReplicaStage.Fenced, 1, "", new()));

        Run(new PromoteReplica(1) { Promotion = new(PromotionKind.Switchover, 2, Date) });

        Assert.Equal(11, Assert.IsType<StatisticsResult>(store.Read(new StatisticsOperation())).CompactRevision);
    }

    [Fact]
    public void The_history_and_the_standbys_are_bounded()
    {
        Force(PromotionKind.Failover, revision: 100);
        for (var id = 1UL; id < 100; id++)
        {
            Run(new RecordStandby(Last, new("", id)));
        }

        var history = Enumerable.Range(0, 100).Aggregate(store.Replica.History, (sum, _) => sum.Promote(Last, 0, 1));

        Assert.Equal((KnownStandby.CountMax, PromotionHistory.CountMax), (store.Replica.Standbys.Count, history.Entries.Count));
    }

    [Theory]
    [InlineData(40, 1_767_225_601_000, 100_000)]
    [InlineData(200_000, 1_767_225_601_000, 1_000_200_000)]
    [InlineData(40, 0, 1_000_000_040)]
    [InlineData(40, 4_000_000_000_000, 1_000_000_040)]
    public void A_revision_jumps_by_the_clock_if_that_is_ahead_and_has_14_digits(long highest, long date, long expected) =>
        Assert.Equal(expected, RevisionJump.Above(highest, date));

    private void Force(PromotionKind kind, long revision, long date = Date) =>
        Assert.True(Run(new ForcePromotion(revision) { Promotion = new(kind, ClusterId: 2, date) }).IsAccepted);

    private void Feed(FeederCommand command) => Assert.True(Run(command with { Epoch = store.Replica.Epoch }).IsAccepted);

    private ReplicaResult Run(ReplicaOperation operation) =>
        Assert.IsType<ReplicaResult>(store.Apply(operation));
}
