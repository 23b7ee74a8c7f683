using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>The plans of the way back to etcd, and their commands in a store that has a key with a lease of 10 s.</summary>
public sealed class RetirementTests
{
    private const long Date = 1_800_000_000_000;
    private const long Lease = 7;

    private static readonly string[] Etcd = ["http://etcd:2379"];
    private static readonly Promotion First = new(PromotionKind.Start, ClusterId: 1, Date) { Lineage = 1, Term = 1 };

    private readonly KeyValueStore store = new();

    public RetirementTests()
    {
        store.RaiseVersion(ClusterVersion.Newest);
        store.Apply(new GrantLeaseOperation(Lease, 10));
        store.Apply(Put("lock", "mine") with { Lease = Lease });
    }

    private ReplicaResult Known => Run(new ReadReplicaState());

    [Fact]
    public void A_retired_store_changes_nothing_and_promises_nothing()
    {
        Retire();
        store.PassTime(60_000);

        Operation[] changes = [Put("a", "1"), Delete("lock"), new RenewLeaseOperation(Lease), new RevokeLeaseOperation(Lease)];
        var read = ReplicaRules.FindLinearizableRefusal(store.Replica, Range("lock"), isCaughtUp: true);
        Assert.All(
            changes.Select(it => store.Apply(it)).Append(read),
            result => Assert.Contains("was retired", Assert.IsType<FailedResult>(result).Message, StringComparison.Ordinal));
        var time = Assert.IsType<TimeToLiveResult>(store.Apply(new TimeToLiveOperation(Lease, HasKeys: false)));
        Assert.Equal((ClusterMode.Superseded, 2, 0, 10), (store.Replica.Mode, store.Revision, time.RemainingSeconds, time.GrantedSeconds));
    }

    [Fact]
    public void No_other_cluster_and_no_promotion_changes_a_retired_store()
    {
        Retire();
        var sequence = store.Replica.Sequence;

        Assert.All<ReplicaOperation>(
            [
                new SetPartner(sequence, new("west", 2), First), new RecordStandby(First, new("", 2)), new SetPartnerWait(sequence, true),
                new DemoteSource(2, "west", 9), new ResumeSource(2, 9), new ForcePromotion(99) { Promotion = First },
            ],
            command => Assert.False(Run(command).IsAccepted));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_undo_jumps_compacts_and_gives_every_lease_its_full_time(bool hasHistory)
    {
        Run(new SetPartner(0, Partner: null, hasHistory ? First : null));
        Retire();
        store.PassTime(60_000);

        Run(RetirementPlans.Undo(Known, Etcd, running: [], Date).Command!);

        var jump = RevisionJump.Above(2, Date);
        Assert.Equal((ClusterMode.Primary, jump, jump), (store.Replica.Mode, store.Revision, store.CompactRevision));
        Assert.Equal(hasHistory ? jump + 1 : null, store.Replica.History.Last?.FirstRevision);
        Assert.Equal(70_000, store.FirstLeaseEnd);
    }

    [Fact]
    public void A_late_or_repeated_command_is_void()
    {
        var retirement = Retire();
        var undo = RetirementPlans.Undo(Known, Etcd, running: [], Date).Command!;
        Run(undo);

        Assert.False(Run(retirement).IsAccepted);
        Retire();
        Assert.False(Run((EndRetirement)undo with { Revision = store.Revision + 9 }).IsAccepted);
        Assert.Equal(new(Command: null), RetirementPlans.Retire(Known, ClusterMode.Superseded));
    }

    [Fact]
    public void Only_an_upgraded_primary_without_a_standby_is_retired()
    {
        var older = Known with { Version = ClusterVersion.NumberedFields };
        var recordedByOlder = Known with { State = new() { Standbys = new([new("", 2)]) } };
        Assert.All(
            Enum.GetValues<ClusterMode>().Except([ClusterMode.Primary]),
            mode => Assert.True(RetirementPlans.Retire(Known, mode).IsRefused));
        Assert.True(RetirementPlans.Retire(older, ClusterMode.Primary).IsRefused);

        Run(new SetPartner(0, new("west", 2), First));

        Assert.All(
            [Known, recordedByOlder],
            known => Assert.Matches("replica forget", RetirementPlans.Retire(known, ClusterMode.Primary).Blocker));
        Assert.False(Run(new RetireStore(store.Replica.Sequence)).IsAccepted);
    }

    // The cluster version 0.8 records a standby without a URL if that standby has only called.
    [Theory]
    [InlineData(SourceKind.Etcd, "")]
    [InlineData(SourceKind.Etcd, "http://standby:1")]
    [InlineData(SourceKind.Paxos, "")]
    public void A_recorded_standby_blocks_the_retirement_whatever_the_cluster_has_copied(SourceKind kind, string standbyUrl)
    {
        var copied = new ReplicaState { Source = Etcd[0], SourceId = 5, Report = new() { Kind = kind } };
        var withStandby = copied with { Standbys = new([new(standbyUrl, 2)]) };

        Assert.False(RetirementPlans.Retire(Known with { State = copied }, ClusterMode.Primary).IsRefused);
        Assert.Matches("replica forget", RetirementPlans.Retire(Known with { State = withStandby }, ClusterMode.Primary).Blocker);
    }

    [Fact]
    public void The_undo_is_refused_unless_etcd_is_known_and_stopped()
    {
        Assert.Equal(new(Command: null), RetirementPlans.Undo(Known, urls: [], running: [], Date));
        Retire();

        Assert.Contains("--etcd-urls", RetirementPlans.Undo(Known, urls: [], running: [], Date).Blocker, StringComparison.Ordinal);
        Assert.Contains($"responds at {Etcd[0]}", RetirementPlans.Undo(Known, Etcd, running: Etcd, Date).Blocker, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(SourceKind.Etcd, "", "http://source:1")]
    [InlineData(SourceKind.Etcd, "http://named:1", "http://named:1")]
    [InlineData(SourceKind.Paxos, "", "")]
    public void A_former_source_stands_for_etcd_only_if_it_was_one(SourceKind kind, string named, string expected)
    {
        var state = new ReplicaState { Source = "http://source:1", SourceId = 5, Report = new() { Kind = kind } };

        Assert.Equal(expected, string.Join(',', RetirementPlans.FindEtcdUrls(state, named)));
    }

    private ReplicaOperation Retire()
    {
        var command = RetirementPlans.Retire(Known, ClusterMode.Primary).Command!;
        Assert.True(Run(command).IsAccepted);
        return command;
    }

    private ReplicaResult Run(ReplicaOperation operation) => Assert.IsType<ReplicaResult>(store.Apply(operation));
}
