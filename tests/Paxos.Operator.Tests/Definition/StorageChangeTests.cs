using Paxos.Operator.Api.Resource;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Definition;

/// <summary>A larger size can be reverted while the claim is smaller.</summary>
public sealed class StorageChangeTests
{
    private const string Size = "storage-grows";

    [Theory]
    [InlineData("20Gi", null, "10Gi", false)]
    [InlineData("20Gi", "10Gi", "10Gi", true)]
    [InlineData("20Gi", "10Gi", "15Gi", true)]
    [InlineData("20Gi", "10Gi", "9Gi", false)]
    [InlineData("20Gi", "20Gi", "10Gi", false)]
    [InlineData("15Gi", "20Gi", "15Gi", true)]
    public void A_growth_that_was_refused_can_be_taken_back_to_what_the_claims_have(
        string before, string? claimed, string now, bool isTaken)
    {
        var acceptors = new ClusterStatus { Acceptors = new AcceptorsStatus { Claimed = claimed } };

        var findings = TransitionRules.Check(
            With(WithAcceptors($"storage: {{size: {before}}}"), acceptors), WithAcceptors($"storage: {{size: {now}}}"));

        Assert.Equal(isTaken ? [] : [Size], findings.Select(finding => finding.Rule));
    }

    private static PaxosCluster WithAcceptors(string acceptors) => Samples.Valid(Samples.With($"acceptors: {{{acceptors}}}"));

    private static PaxosCluster With(PaxosCluster cluster, ClusterStatus status) => cluster with { Status = status };
}
