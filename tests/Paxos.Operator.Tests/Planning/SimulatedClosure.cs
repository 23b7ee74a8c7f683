using Paxos.Deployment.Access;
using Paxos.Deployment.Nodes;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What nodes from 0.9.0 on demand of a closed cluster. The operator must never ask them for what they refuse.</summary>
internal sealed class SimulatedClosure(SimulatedCluster simulation)
{
    private bool isClosed;

    private IEnumerable<SimulatedPod> Pods => simulation.Pods.Values.Where(pod => NodeVersion.IsAtLeast(pod.Version, "0.9.0"));

    public void Found()
    {
        isClosed = Pods.Any() && !Pods.Any(IsInsecure);
        Check();
        var createsRoot = simulation.PodsWith(NodeNames.Client).All(pod => pod.Setting(NodeStart.RootSetting) is not null);
        Assert.True(createsRoot || !isClosed, "Nodes found no closed cluster without root's password.");
        if (createsRoot && simulation.Cluster.Status.Defaults == ClusterDefaults.Fitted)
        {
            AccessChange[] root = [new AddRole("root"), new AddUser("root"), new GrantRole("root", "root"), new SwitchUsers(IsOn: true)];
            simulation.AppliesAccess |= simulation.Access is null;
            simulation.Access ??= root.Aggregate(SimulatedUsers.None, SimulatedUsers.Apply);
        }
    }

    public void Check()
    {
        isClosed &= !Pods.Any(pod => pod.IsResponding && IsInsecure(pod));
        Assert.All(Pods.Where(pod => isClosed && !IsInsecure(pod)), pod => Assert.True(
            pod.Setting("peer-cert-file") is not null && pod.Setting("allow-plain")?.Contains("peer", StringComparison.Ordinal) != true,
            $"{pod.Name} does not start with a plaintext peer port."));
    }

    public void CheckChange(IEnumerable<AccessChange> changes) => Assert.True(
        !changes.Contains(new SwitchUsers(IsOn: false)) || Pods.All(IsInsecure), "A node refuses to disable authentication.");

    private static bool IsInsecure(SimulatedPod pod) => pod.Setting(NodeSettings.Insecure) == "true";
}
