using Paxos.Administration.Failures;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>Tests that deploy resources to a <see cref="SimulatedSwarm"/>.</summary>
public abstract class SimulatedSwarmTests
{
    private protected static readonly DeploymentOptions Usual = new(AllowsDowntime: false);
    private protected static readonly ClusterHealth NoWay = ClusterHealth.Unasked("no way leads to a node");
    private protected static readonly CredentialsRecord NewFolder = new(Generation: 0, "first", ["ca"]);

    public static TheoryData<int> Seeds => [.. TestRun.Seeds(TestRun.IsLong ? 300 : 8)];

    private protected SimulatedSwarm Swarm { get; set; } = new();

    private protected static PaxosCluster On(string acceptors, string learners, NodeLayout layout = NodeLayout.Separate)
    {
        var spec = FieldChanges.Base.Spec;
        spec = spec with { Layout = layout, Acceptors = spec.Acceptors with { Replicas = acceptors.Length } };
        return FieldChanges.Base with
        {
            Spec = spec.IsCombined ? spec with { Placement = new() { AcceptorNodes = Names(acceptors) } } : spec with
            {
                Learners = spec.Learners with { Replicas = learners.Length },
                Placement = new() { AcceptorNodes = Names(acceptors), LearnerNodes = Names(learners) },
            },
        };

        static string[] Names(string hosts) => [.. hosts.Select(number => $"n{number}")];
    }

    private protected static PaxosCluster At(
        string acceptors, string learners, string version = "0.9.0", NodeLayout layout = NodeLayout.Separate)
    {
        var cluster = On(acceptors, learners, layout);
        return cluster with { Spec = cluster.Spec with { Version = version } };
    }

    private protected string Start(PaxosCluster cluster)
    {
        Swarm.Deploy(cluster, Usual, NewFolder);
        return Assert.IsType<string>(Swarm.Serving);
    }

    // Returns why the deployment is refused; null if it is not.
    private protected string? TryDeploy(PaxosCluster cluster, DeploymentOptions? options = null, CredentialsRecord? folder = null)
    {
        var findings = ClusterRules.Check(cluster).Concat(new SwarmRules(cluster).Check());
        try
        {
            var error = findings.FirstOrDefault(finding => finding.Severity == Severity.Error)?.Text;
            _ = error is null ? Swarm.Deploy(cluster, options ?? Usual, folder ?? NewFolder) : 0;
            return error;
        }
        catch (CommandFailure failure)
        {
            return failure.Message;
        }
    }
}
