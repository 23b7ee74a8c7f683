using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>East is the primary of term 1, and has recorded west.</summary>
public sealed class PairRulesTests
{
    private const ulong East = 1;
    private const ulong West = 2;
    private const ulong Other = 3;
    private const long Date = 1_800_000_000_000;

    private static readonly PromotionHistory First =
        default(PromotionHistory).With(new(PromotionKind.Start, East, Date) { Lineage = East, Term = 1, FirstRevision = 1 });

    private static readonly PromotionHistory Second = First.With(
        new(PromotionKind.Failover, West, Date) { Lineage = East, Term = 2, PreviousRevision = 30, FirstRevision = 31 });

    private static readonly ReplicaState Primary = new() { Sequence = 7, History = First, Partner = new("west", West) };
    private static readonly ReplicaState Waiting = Primary with { AwaitsPartner = true };
    private static readonly ReplicaState Promoted = new() { Sequence = 9, History = Second, SourceId = East, Partner = new("east", East) };

    private static readonly ReplicaState Standby = new()
    {
        Sequence = 9,
        Stage = ReplicaStage.Streaming,
        SourceId = East,
        History = First,
        Report = new() { Kind = SourceKind.Paxos },
    };

    private static readonly ReplicaState Superseded = Standby with { IsDemotedByFailover = true };

    private static readonly SourceProbe Etcd = new(Other, 40, SourceKind.Etcd, "url");

    // The setting, the kind of the former source, and whether a partner may be at one of the URLs.
    public static TheoryData<string, SourceKind, bool> Settings => new()
    {
        { "", SourceKind.Paxos, false },
        { "http://one", SourceKind.Paxos, true },
        { "http://one", SourceKind.Etcd, false },
        { "http://two/,http://one", SourceKind.Etcd, false },
        { "http://west", SourceKind.Etcd, true },
        { "http://one,http://west", SourceKind.Etcd, true },
    };

    [Fact]
    [Trait("Rule", "Y13")]
    public void A_standby_is_recorded_with_the_first_term_before_it_may_copy()
    {
        var blank = At(East, ReplicaState.Initial, revision: 1);

        var record = Assert.IsType<SetPartner>(PairRules.Decide(blank, At(West, Standby with { History = default }), Date));

        Assert.Equal((new("west", West), 1, East), (record.Partner, record.Term!.Term, record.Term.Lineage));
        Assert.False(PairRules.MayCopy(blank, West));
        Assert.True(PairRules.MayCopy(At(East, Primary), West));
    }

    [Theory]
    [Trait("Rule", "Y13")]
    [InlineData("west", true, true)]
    [InlineData("west", false, false)]
    [InlineData("north", true, false)]
    public void Only_a_new_cluster_of_the_same_name_takes_the_place_of_a_standby(string name, bool isNew, bool isRecorded)
    {
        var other = At(Other, Standby) with { Name = name, IsNew = isNew };

        Assert.Equal(isRecorded, PairRules.Decide(At(East, Waiting), other, Date) is SetPartner);
        Assert.Equal(isRecorded, PairRules.FindRefusal(At(East, Waiting), other) is null);
    }

    [Fact]
    [Trait("Rule", "Y13")]
    public void A_replica_is_a_source_only_for_the_cluster_that_it_follows()
    {
        Assert.Contains("itself a replica", PairRules.FindRefusal(At(West, Standby), At(Other, Standby)), StringComparison.Ordinal);
        Assert.Null(PairRules.FindRefusal(At(West, Standby), At(East, Standby with { SourceId = West })));
    }

    [Theory]
    [Trait("Rule", "Y9")]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void The_higher_term_wins_whichever_cluster_waits(bool eastWaits, bool westWaits)
    {
        var east = At(East, Primary with { AwaitsPartner = eastWaits });
        var west = At(West, Promoted with { AwaitsPartner = westWaits });

        var demotion = Assert.IsType<DemoteSource>(PairRules.Decide(east, west, Date));

        Assert.Equal((West, 30), (demotion.SuccessorId, demotion.SharedRevision));
        Assert.Equal((1, 2), (demotion.Supersession!.EndedTerm, demotion.Supersession.KnownTerm));
        Assert.Null(PairRules.Decide(west, east, Date));
    }

    // Version 0.8 has let a cluster of the higher term give way, and the other one is in production.
    [Fact]
    [Trait("Rule", "Y9")]
    public void A_superseded_cluster_stops_nobody() =>
        Assert.Null(PairRules.Decide(At(East, Primary), At(West, Superseded with { History = Second }, revision: 35), Date));

    [Fact]
    [Trait("Rule", "Y9")]
    public void The_winner_jumps_above_the_revisions_of_the_loser()
    {
        var loser = At(West, Superseded, revision: long.MaxValue >> 12);

        Assert.True(Assert.IsType<RaiseRevision>(PairRules.Decide(At(East, Primary), loser, Date)).Revision > loser.Revision + 1);
    }

    [Fact]
    [Trait("Rule", "Y12")]
    public void Only_the_partner_ends_a_wait_and_only_while_it_follows()
    {
        var east = At(East, Waiting);

        Assert.Equal(new SetPartnerWait(Waiting.Sequence, Waits: false), PairRules.Decide(east, At(West, Standby), Date));
        Assert.Null(PairRules.Decide(east, At(West, Standby with { SourceId = Other }), Date));
        Assert.Null(PairRules.Decide(east, At(Other, Standby), Date));
        Assert.Null(PairRules.Decide(east, At(Other, ReplicaState.Initial), Date));
    }

    [Theory]
    [Trait("Rule", "Y12")]
    [MemberData(nameof(Settings))]
    public void A_record_of_the_last_release_makes_those_clusters_wait_that_did(string setting, SourceKind former, bool isPaired)
    {
        var state = PromotedFrom(former) with { Standbys = new([new("", West)]) };

        Assert.Equal(isPaired, PairRules.IsPaired(state, setting));
    }

    [Theory]
    [Trait("Rule", "Y12")]
    [MemberData(nameof(Settings))]
    public void A_promoted_cluster_without_a_record_asks_before_it_writes(string setting, SourceKind former, bool asks)
    {
        var state = PromotedFrom(former);

        Assert.Equal((false, asks), (PairRules.IsPaired(state, setting), PairRules.MustAskFirst(state, setting)));
    }

    [Fact]
    [Trait("Rule", "Y14")]
    public void A_restored_cluster_yields_to_a_primary_and_stops_none()
    {
        Assert.True(PairRules.MustYield(Read(ReplicaState.Initial), [At(West, Promoted)]));
        Assert.False(PairRules.MustYield(Read(ReplicaState.Initial), [At(West, Standby), Etcd]));
        Assert.False(PairRules.MustYield(Read(Promoted), [At(Other, ReplicaState.Initial)]));
    }

    [Fact]
    [Trait("Rule", "Y14")]
    public void An_exercise_of_the_last_release_is_no_primary_and_no_source()
    {
        var exercise = new ReplicaState { History = First.Promote(new(PromotionKind.Detachment, West, Date), 0, East), SourceId = East };

        Assert.True(PairRules.MustYield(Read(exercise), []));
        Assert.Equal(ClusterMode.AwaitingPartner, ModeRules.ModeOf(Read(exercise), hasSetting: true));
        Assert.NotNull(PairRules.FindRefusal(At(West, exercise) with { Version = ClusterVersion.Previous }, At(Other, Standby)));
        Assert.Null(PairRules.Decide(At(East, Primary), At(West, exercise), Date));
    }

    [Fact]
    [Trait("Rule", "Y14")]
    public void Force_is_refused_while_the_other_cluster_responds_unless_that_follows_this_one()
    {
        Assert.Contains("replica switchover", Force(Standby, new() { Result = At(East, Primary) }).Blocker, StringComparison.Ordinal);
        Assert.True(Force(Standby, new() { Result = At(East, Waiting) }).IsRefused);
        Assert.True(Force(Standby, new() { Failure = ReplicaProblem.LoginRequired("east") }).IsRefused);
        Assert.True(Force(Superseded, new() { Failure = new(ReplicaCondition.SourceUnreachable, "no URL") }).IsRefused);
        Assert.False(Force(Standby, new() { Failure = new(ReplicaCondition.SourceUnreachable, "silent") }).IsRefused);
        Assert.False(Force(Standby, new() { Result = At(East, Standby with { SourceId = West }) }).IsRefused);
        Assert.False(Force(Standby with { Report = new() }, new() { Result = Etcd }).IsRefused);
    }

    [Fact]
    [Trait("Rule", "Y9")]
    public void Forgetting_begins_a_term_above_that_of_an_earlier_failover()
    {
        var evidence = new SourceEvidence(Probe: null, [], 0) { OwnId = East, Date = Date };

        var command = Assert.IsType<SetPartner>(PromotionPlans.Forget(Read(Waiting), partnerId: 0, evidence).Command);

        Assert.True(command is { Partner: null, Term: { } term } && term.Outranks(Second.Last!));
        Assert.Null(PromotionPlans.Forget(Read(Waiting), partnerId: Other, evidence).Command);
        Assert.True(PromotionPlans.Forget(Read(Waiting), 0, evidence with { Probe = new() { Result = At(West, Promoted) } }).IsRefused);
    }

    [Fact]
    [Trait("Rule", "Y13")]
    public void A_new_copy_is_refused_before_it_discards_anything_if_the_source_would_refuse_it()
    {
        var probe = new ProbeSource { Target = new("", 0, OwnId: Other), Result = At(East, Primary, revision: 99) };

        Assert.True(ReplicaPlans.Reinitialize(Read(Standby), probe, "north").IsRefused);
        Assert.IsType<ReinitializeReplica>(ReplicaPlans.Reinitialize(Read(Standby), probe, "west").Command);
    }

    private static ReplicaPlan Force(ReplicaState state, ProbeSource probe) =>
        PromotionPlans.Promote(Read(state), new(IsForced: true), new(probe, [], 0) { OwnId = West, Date = Date });

    private static ReplicaResult Read(ReplicaState state, long revision = 40) =>
        new(revision, Keys: 7, state, true, false, false) { Version = ClusterVersion.Newest };

    private static ReplicaState PromotedFrom(SourceKind kind) =>
        Primary with { Partner = null, Source = "http://one,http://two", SourceId = Other, Report = new() { Kind = kind } };

    private static SourceProbe At(ulong id, ReplicaState state, long revision = 40) =>
        SourceProbe.Of(id, "url", Read(state, revision)) with { Name = id switch { East => "east", West => "west", _ => "other" } };
}
