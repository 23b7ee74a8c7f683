using Paxos.Consensus.Reports;
using Paxos.Node.Telemetry.Health;
using Paxos.Node.Tests.Observability.Pages;
using Paxos.Serving.Health;

namespace Paxos.Node.Tests.Telemetry.Health;

public sealed class ReportedVerdictsTests
{
    [Theory]
    [InlineData(false, "", 900, "")]
    [InlineData(true, "", 0, "; the archive is not healthy, see n1")]
    [InlineData(false, "It has another.", 0, "; the archive has backups of another cluster, which were not restored")]
    [InlineData(true, "", -3_000, "; the archive is not healthy, see n1; the clock is wrong on n1")]
    public void The_summary_has_what_any_member_reports(bool needsAttention, string otherClusters, long clockOffset, string expected)
    {
        var status = StatusSamples.Everything with
        {
            Archive = StatusSamples.Everything.Archive! with { OtherClusters = otherClusters },
            ArchiveNeedsAttention = needsAttention,
            ClockOffsetMilliseconds = clockOffset,
        };
        var facts = SampleTimings.Cluster("old, old, old");
        var hints = facts.Members[0].Hints with { Health = ReportedVerdicts.AddTo(HealthReport.None, status) };

        var health = HealthEvaluator.Evaluate(facts with { Members = [facts.Members[0] with { Hints = hints }, .. facts.Members.Skip(1)] });

        Assert.Equal($"serves, and 1 may fail{expected}", health.Sentence);
    }
}
