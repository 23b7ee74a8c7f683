using System.Reflection;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The advice for users.</summary>
public sealed class NextStepTests
{
    private static readonly string[] Names =
    [
        .. typeof(Reasons).GetFields(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static)
            .Select(constant => (string)constant.GetRawConstantValue()!),
    ];

    private static readonly PaxosCluster Cluster = SimulatedClusters.Settled().Cluster;

    /// <summary>Reasons that need no action, or whose own message names it.</summary>
    private static readonly string[] ReasonsWithoutSteps =
    [
        Reasons.Settling, Reasons.ClaimMissing, Reasons.ClaimChanged, Reasons.ObjectMissing, Reasons.ObjectChanged,
        Reasons.ObjectNotWanted, Reasons.PodStopped, Reasons.PodStuck, Reasons.FileSystemResize, Reasons.TemplateChanged,
        Reasons.AllNodesReady, Reasons.NodesNotReady, Reasons.ChangesPending, Reasons.NotFormed, Reasons.QuorumHealthy,
        Reasons.AllNodesWell, Reasons.SpecAdvice, Reasons.RestartAsked, Reasons.FieldHeld, Reasons.AcceptorsChanged,
        Reasons.AcceptorRemoved, Reasons.DiskReplaced, Reasons.ClaimReplaced, Reasons.ClaimRetired, Reasons.SeedsOutdated,
        Reasons.CertificatesRenewing, Reasons.CertificatesCurrent, Reasons.CertificateIssued, Reasons.AuthorityCreated,
        Reasons.AuthorityChanging, Reasons.AuthorityChanged, Reasons.TrustChanged, Reasons.PasswordCreated, Reasons.UsersChanged,
        Reasons.QuotasChanged, Reasons.StorageExpanded, Reasons.UsersDiffer, Reasons.StorageReverted, Reasons.CredentialsInherited,
        Reasons.CredentialsRestored, Reasons.InheritanceIncomplete, Reasons.ServiceMoved, Reasons.SwitchoverRequested,
        Reasons.TwoPrimaries, Reasons.NoPrimary, Reasons.PartnerDeleted, Reasons.ClusterFormed,
    ];

    public static TheoryData<string> All => [.. Names];

    [Theory]
    [MemberData(nameof(All))]
    public void Every_reason_has_a_next_step_or_is_one_that_needs_none(string reason)
    {
        var text = StepFor(reason, "acceptor2 does something.");

        Assert.Equal(ReasonsWithoutSteps.Contains(reason), text is null);
        Assert.DoesNotContain("{", text ?? "", StringComparison.Ordinal);
        Assert.DoesNotContain("POD", text ?? "", StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(CaseTests.Names), MemberType = typeof(CaseTests))]
    [Trait("Area", "slow")]
    public void No_rule_gives_a_reason_that_is_not_listed_and_what_is_waited_for_too_long_has_a_step(string name)
    {
        var simulation = CaseTests.Build(name);
        var plan = simulation.Plan();
        var reasons = plan.Actions.Concat(plan.Withheld).Select(action => action.Reason)
            .Concat(simulation.Status().Conditions.Select(condition => condition.Reason));

        Assert.All(reasons, reason => Assert.Contains(reason, Names));
        Assert.All(
            plan.Waits.Where(wait => wait.Reason != Reasons.Settling),
            wait => Assert.NotNull(StepFor(wait.Reason, wait.Message)));
    }

    [Theory]
    [InlineData("The image of paxos-learner-1 cannot be pulled.", "paxos-learner-1")]
    [InlineData("acceptor10 is slow, acceptor2 keeps crashing.", "paxos-acceptor2-0")]
    [InlineData("No node is named.", "POD")]
    public void The_pod_in_a_command_is_the_one_that_the_message_names(string message, string pod) =>
        Assert.Contains($"kubectl logs {pod} -n prod --previous", StepFor(Reasons.PodCrashes, message), StringComparison.Ordinal);

    [Fact]
    public void A_reason_of_a_later_version_has_no_step() => Assert.Null(StepFor("SomethingNew", ""));

    private static string? StepFor(string reason, string message) => NextSteps.For(Cluster, reason, message);
}
