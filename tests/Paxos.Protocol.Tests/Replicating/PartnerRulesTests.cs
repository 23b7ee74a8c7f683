using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>What cluster 1, a primary of term 5, concludes from its partners.</summary>
public sealed class PartnerRulesTests
{
    private static readonly ReplicaState Own = InTerm(5);

    // A standby is URL=ID, or only an id if it has only called. A probe is URL=ID, or only a URL if that is silent.
    [Theory]
    [Trait("Rule", "Y12")]
    [InlineData("", "w1", null)]
    [InlineData("=2", "w1", "w1")]
    [InlineData("=2", "w1 w2=2", null)]
    [InlineData("=2 w1=2 w2=2", "w1 w2=9", null)]
    [InlineData("=2 =3 w1=2 n1=3", "w1=2 n1", "n1")]
    [InlineData("=2 =3 w1=2", "w1=2 n1", "n1")]
    [InlineData("=2 =3 w1=2 w2=2", "w1=2 w2", null)]
    [InlineData("=2 w1=0", "w1", null)]
    [InlineData("=2", "former", null)]
    [InlineData("=7", "former", "former")]
    [InlineData("=2 former=2", "former", "former")]
    public void A_primary_waits_for_each_silent_url_that_may_be_a_standbys(string standbys, string probes, string? awaited)
    {
        var known = Split(standbys).Select(it => new KnownStandby(it.Url, it.Id!.Value));
        var own = Own with { Source = "former", SourceId = 7, Standbys = new(known) };
        var asked = Split(probes).Select(it => new ProbeSource
        {
            Target = new(it.Url, 0, 1),
            Failure = it.Id is null ? new(ReplicaCondition.SourceUnreachable, "") : null,
            Result = new(it.Id ?? 0, 1, SourceKind.Paxos, it.Url),
        });

        Assert.Equal(awaited, PartnerRules.FindSilentStandby(own, [.. asked])?.Target.Urls);
    }

    [Theory]
    [Trait("Rule", "Y9")]
    [InlineData("primary", 6, false, true)]
    [InlineData("standby", 6, false, true)]
    [InlineData("superseded", 6, false, true)]
    [InlineData("yielded", 6, false, false)]
    [InlineData("waiting", 6, false, false)]
    [InlineData("stranger", 6, true, false)]
    [InlineData("primary", 4, false, false)]
    [InlineData("primary", 4, true, true)]
    [InlineData("waiting", 4, true, false)]
    [InlineData("standby", 5, true, false)]
    public void A_primary_stops_for_a_higher_term_and_at_its_start_for_any_that_writes(string role, long term, bool isStarting, bool stops)
    {
        var standby = InTerm(term) with { Stage = ReplicaStage.Streaming, SourceId = 3 };
        var other = role switch
        {
            "standby" => standby,
            "superseded" => standby with { IsDemotedByFailover = true },
            "yielded" => standby with { IsDemotedByFailover = true, SourceId = 1 },
            "waiting" => InTerm(term) with { AwaitsPartner = true },
            "stranger" => InTerm(term, lineage: 2),
            _ => InTerm(term),
        };

        Assert.Equal(stops, PartnerRules.FindDemotion(At(Own), ownId: 1, Probe(other), isStarting, date: 0) is not null);
    }

    // The partner has given way to this cluster in the known term. If that is not reached, this cluster's disks have gone back since.
    [Theory]
    [Trait("Rule", "Y9")]
    [InlineData(4, false)]
    [InlineData(5, false)]
    [InlineData(7, true)]
    public void A_higher_term_has_yielded_only_to_the_term_that_it_has_seen(long knownTerm, bool stops)
    {
        var other = InTerm(6) with
        {
            Stage = ReplicaStage.Streaming,
            SourceId = 1,
            IsDemotedByFailover = true,
            Supersession = new(EndedTerm: 6, knownTerm, ClusterId: 1, From: 0, To: 0),
        };

        Assert.Equal(stops, PartnerRules.FindDemotion(At(Own), ownId: 1, Probe(other), isStarting: true, date: 0) is not null);
    }

    [Fact]
    public void The_time_of_another_primary_begins_with_the_first_promotion_that_was_missed()
    {
        var other = Own with { History = Own.History.With(InTerm(6).History.Last!).With(InTerm(8).History.Last!) };

        var demotion = PartnerRules.FindDemotion(At(Own), ownId: 1, Probe(other), isStarting: false, date: 900);

        Assert.Equal(new(EndedTerm: 5, KnownTerm: 8, ClusterId: 6, From: 600, To: 900), demotion!.Supersession);
    }

    [Fact]
    public void A_primary_without_a_history_is_superseded_as_in_the_last_release()
    {
        var other = InTerm(6) with { SourceId = 1, Term = 1 << 20 };

        Assert.Equal(1 << 20, PartnerRules.FindDemotion(At(new()), ownId: 1, Probe(other), isStarting: false, date: 0)!.Term);
    }

    // The dates cover every position between two marks. The other cluster has written 1,000 revisions a second meanwhile.
    [Theory]
    [Trait("Rule", "Y9")]
    [InlineData(1_000, false)]
    [InlineData(4_000, false)]
    [InlineData(60_000, false)]
    [InlineData(1_000, true)]
    [InlineData(4_000, true)]
    [InlineData(60_000, true)]
    public void A_failback_without_a_history_has_a_mark_above_the_other_clusters_revision(long millisecondsLater, bool isNewCopy)
    {
        const long FirstDate = 1_800_000_000_000;
        for (var date = FirstDate; date < FirstDate + 11_000; date += 5)
        {
            var promotedTo = RevisionJump.Above(highest: 40, date);
            var superseded = new ReplicaState
            {
                Stage = ReplicaStage.Streaming,
                SourceId = 2,
                Term = FailoverMark.CreateCommand(promotedTo)!.Term,
                IsDemotedByFailover = true,
                Report = new() { Kind = SourceKind.Paxos, AwaitsPromotion = true },
            };
            var copy = At(new() { Stage = ReplicaStage.Streaming, SourceId = 2, Report = new() { Kind = SourceKind.Paxos } });
            var known = isNewCopy ? copy with { Revision = promotedTo } : At(superseded);
            var evidence = new SourceEvidence(Probe: null, [], AgeMilliseconds: 0) { OwnId = 1, Date = date + millisecondsLater };

            var plan = PromotionPlans.Promote(known, new(IsForced: true, PromotionKind.Failover), evidence);

            Assert.InRange(Assert.IsType<ResumeSource>(plan.Mark).Term, promotedTo + millisecondsLater + 1, long.MaxValue);
        }
    }

    private static ReplicaState InTerm(long term, ulong lineage = 1) => new()
    {
        History = default(PromotionHistory).With(new(PromotionKind.Failover, (ulong)term, 100 * term) { Lineage = lineage, Term = term }),
    };

    private static ReplicaResult At(ReplicaState state) => new(Revision: 40, Keys: 7, state, true, false, false);

    private static SourceProbe Probe(ReplicaState state) => new(2, 1, SourceKind.Paxos, "west") { Replica = state };

    private static IEnumerable<(string Url, ulong? Id)> Split(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        .Select(item => item.Split('=') is [var url, var id] ? (url, (ulong?)(id[0] - '0')) : (item, null));
}
