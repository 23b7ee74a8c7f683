using Paxos.Protocol.Lifecycle;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Tests.Lifecycle;

[Trait("Rule", "O3")]
public sealed class StartRuleTests
{
    // The restore setting, the source, the archived cluster, whether the own archive has other backups, and the decision.
    private static readonly string[] Table =
    [
        "* Silent * * WaitForSource",
        "* StandbyWithoutPrimary * * WaitForPromotion",
        "* Current * * Copy",
        "None None * * Blank",
        "Explicit None * * Restore",
        "OrBlank None Unread * Restore",
        "OrBlank None Primary * Restore",
        "OrBlank None Standby * WaitAsFormerStandby",
        "OrBlank None Empty False Blank",
        "OrBlank None Empty True WaitBesideBackups",
    ];

    [Fact]
    public void Every_combination_has_exactly_one_row()
    {
        bool[] both = [false, true];
        var all =
            from restore in Enum.GetValues<RestoreSetting>()
            from source in Enum.GetValues<SourceFinding>()
            from archive in Enum.GetValues<ArchiveFinding>()
            from others in both
            select new StartFacts(restore, source, archive, others);

        Assert.All(all, facts =>
        {
            var cells = $"{facts.Restore} {facts.Source} {facts.Archive} {facts.HasOtherBackups}".Split(' ');
            var row = Assert.Single(
                Table.Select(text => text.Split(' ')), it => it.Zip(cells).All(pair => pair.First == "*" || pair.First == pair.Second));
            Assert.Equal(row[^1], $"{StartRule.Decide(facts)}");
        });
    }

    [Theory]
    [InlineData(ReplicaStage.Streaming, 2_500, true)]
    [InlineData(ReplicaStage.Streaming, 1_500, false)]
    [InlineData(ReplicaStage.Fenced, 2_500, false)]
    [InlineData(ReplicaStage.Replaying, 2_500, false)]
    public void A_replica_is_copied_only_after_it_was_seen_to_reach_its_own_source(ReplicaStage stage, long later, bool isCopied)
    {
        var start = new ReplicaStart();
        start.OnProbe(Probe(new() { Stage = stage, Report = new() { CurrentAt = 10_000 } }));
        Assert.Equal(StartDecision.WaitForPromotion, start.Decision);

        start.OnProbe(Probe(new() { Stage = stage, Report = new() { CurrentAt = 10_000 + later } }));

        Assert.Equal(isCopied, start.Decision == StartDecision.Copy);
    }

    private static SourceProbe Probe(ReplicaState state) => new(1, 1, SourceKind.Paxos, "") { Replica = state };
}
