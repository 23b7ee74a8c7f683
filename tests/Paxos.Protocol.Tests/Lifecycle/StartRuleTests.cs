using Paxos.Consensus.Starting;
using Paxos.Replication;
using Paxos.Store;

namespace Paxos.Protocol.Tests.Lifecycle;

[Trait("Rule", "O3")]
public sealed class StartRuleTests
{
    // The restore setting, the source, the archived cluster, the rival in the own archive, a former learner, and the decision.
    private static readonly string[] Table =
    [
        "* * * * True WaitForRescue",
        "* Silent * * False WaitForSource",
        "* Standby * * False WaitForPromotion",
        "* Primary * * False Copy",
        "None None * None False Blank",
        "None None * Unrelated|OfTarget False WaitBesideBackups",
        "Explicit None * None False Restore",
        "Explicit None * Unrelated False WaitBesideBackups",
        "Explicit None * OfTarget False WaitAtUsedTarget",
        "OrBlank None Unread|Primary None False Restore",
        "OrBlank None Unread|Primary Unrelated False WaitBesideBackups",
        "OrBlank None Unread|Primary OfTarget False WaitAtUsedTarget",
        "OrBlank None Standby * False WaitAsFormerStandby",
        "OrBlank None Empty None False Blank",
        "OrBlank None Empty Unrelated|OfTarget False WaitBesideBackups",
    ];

    [Fact]
    public void Every_combination_has_exactly_one_row()
    {
        bool[] both = [false, true];
        var all =
            from restore in Enum.GetValues<RestoreSetting>()
            from source in Enum.GetValues<SourceFinding>()
            from archive in Enum.GetValues<ArchiveFinding>()
            from rival in Enum.GetValues<RivalHistory>()
            from hasFormerLearner in both
            select new StartFacts(restore, source, archive, rival, hasFormerLearner);

        Assert.All(all, facts =>
        {
            var cells = $"{facts.Restore} {facts.Source} {facts.Archive} {facts.Rival} {facts.HasFormerLearner}".Split(' ');
            var row = Assert.Single(
                Table.Select(text => text.Split(' ')),
                it => it.Zip(cells).All(pair => pair.First == "*" || pair.First.Split('|').Contains(pair.Second)));
            Assert.Equal(row[^1], $"{StartRule.Decide(facts)}");
        });
    }

    [Theory]
    [InlineData(ReplicaStage.Streaming, "west", StartDecision.WaitForPromotion)]
    [InlineData(ReplicaStage.Primary, "north", StartDecision.WaitForSource)]
    [InlineData(ReplicaStage.Primary, "west", StartDecision.Copy)]
    public void Only_a_primary_without_another_standby_is_copied(ReplicaStage stage, string partner, StartDecision expected)
    {
        var start = new ReplicaStart();
        var source = new SourceProbe(1, 1, SourceKind.Paxos, "") { Replica = new() { Stage = stage, Partner = new(partner, 3) } };

        start.OnProbe(source, new(2, 1, SourceKind.Paxos, "") { Name = "west", IsNew = true });

        Assert.Equal(expected, start.Decision);
    }
}
