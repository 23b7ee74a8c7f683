using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>A stack keeps the defaults that it was founded with.</summary>
public sealed class StackDefaultTests
{
    private const string Fitted = "3 learners, 1Gi of 1Gi, quota ";
    private const string Fixed = "2 learners, 128Mi of , quota 2048";

    private static readonly SwarmHosts Hosts = new([new SwarmHost("id", "n1", "", true, true, new Dictionary<string, string>())], "id");

    private static readonly PaxosCluster Cluster = ClusterReader.Read("""
        apiVersion: paxos.dev/v1alpha1
        kind: PaxosCluster
        metadata: {name: orders}
        spec: {version: "0.9.0", image: {repository: paxos-node}, acceptors: {replicas: 5, storage: {size: 1Gi}}}
        """).Cluster!;

    [Fact]
    public void A_new_stack_records_its_defaults_and_has_them_after_it_was_removed()
    {
        var first = new DeploymentPlanner(Cluster, Observe([], record: null), new(AllowsDowntime: false));
        var record = first.Plan(folder: null, DateTimeOffset.UnixEpoch).Record;

        Assert.Equal(Fitted, Describe(first.Stack));
        Assert.Equal(Fitted, Describe(Plan(Observe([], record) with { LocalVolumes = ["orders_acceptor1"] })));
        Assert.Equal(Fitted, Describe(Plan(Observe(first.Stack.Services, record: null))));
    }

    [Fact]
    public void An_upgraded_stack_gets_no_limit_whatever_is_left_of_it()
    {
        var running = StackGenerator.Generate(Cluster with { Status = new() { Defaults = "0.1" } }).Services;
        var record = new StackRecord { Disks = [new("acceptor1", "n2", "another")] };

        Assert.Equal(Fixed, Describe(Plan(Observe(running, record: null))));
        Assert.Equal(Fixed, Describe(Plan(Observe([], record))));
        Assert.Equal(Fixed, Describe(Plan(Observe([], record: null) with { LocalVolumes = ["orders_acceptor1"] })));
    }

    // A stack from a generated file has no record.
    [Theory]
    [InlineData(null, false)]
    [InlineData(true, true)]
    public void The_volumes_of_a_removed_stack_tell_whether_it_was_open(bool? insecure, bool isOpen)
    {
        var generated = StackGenerator.Generate(Cluster with { Spec = Cluster.Spec with { Insecure = insecure } });
        var labels = ComposeFile.ToJson(generated)["volumes"]!["acceptor1"]!["labels"];
        var observed = Observe([], record: null) with { LocalVolumes = ["orders_acceptor1"], VolumeLabels = labels };

        var planner = new DeploymentPlanner(Cluster, observed, new(AllowsDowntime: false));

        Assert.Equal((Fitted, isOpen), (Describe(planner.Stack), planner.Cluster.Spec.IsOpen));
    }

    [Fact]
    public void An_older_record_with_certificates_does_not_tell_whether_TLS_was_on()
    {
        var record = new StackRecord { Disks = [new("acceptor1", "n2", "another")], Credentials = new(1, "digest", ["ca"]) };

        var failure = Assert.Throws<CommandFailure>(() => Plan(Observe([], record)));

        Assert.Contains("spec.tls.source", failure.Message, StringComparison.Ordinal);
    }

    private static StackPlan Plan(StackObservation observed) => new DeploymentPlanner(Cluster, observed, new(AllowsDowntime: false)).Stack;

    private static StackObservation Observe(IEnumerable<ServicePlan> plans, StackRecord? record)
    {
        var ports = new Dictionary<int, int>();
        var services = plans.Select(plan => new StackService(
            plan.Name, plan.Name, plan.Role, plan.Image, DockerServiceSpec.FromPlan(plan), ports, TaskState.None, false));
        return new([.. services], Hosts, record) { LoggingDriver = ComposeFile.LogDriver, EngineMajor = 20 };
    }

    private static string Describe(StackPlan stack)
    {
        var learners = stack.Services.Where(plan => plan.Role == NodeNames.Learner).ToList();
        var (resources, quota) = (learners[0].Resources, learners[0].Environment.GetValueOrDefault("PAXOS_QUOTA_MEBIBYTES"));
        return $"{learners.Count} learners, {resources.Requests.Memory} of {resources.Limits.Memory}, quota {quota}";
    }
}
