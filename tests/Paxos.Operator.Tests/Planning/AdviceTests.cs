using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Node.Settings;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Advice names fields of the resource and objects that exist. <see cref="StatusProperties"/> checks it in all states.</summary>
public sealed class AdviceTests
{
    private readonly SimulatedCluster world = SimulatedClusters.Settled(NodeLayout.Combined);

    [Theory]
    [InlineData("; start acceptor12", "")]
    [InlineData("; start acceptor12 and acceptor22; a link is slow", "; a link is slow")]
    [InlineData("; start acceptor1, acceptor12 or acceptor3", "; start acceptor1 or acceptor3")]
    [InlineData("; start acceptor12, and wait for acceptor3", "; wait for acceptor3")]
    [InlineData("; wait for acceptor3, and start acceptor12", "; wait for acceptor3")]
    [InlineData("; start acceptor3 with an empty data folder", "; start acceptor3 with an empty data folder")]
    [InlineData("; for more, raise quota-mebibytes", "; for more, raise spec.consensus.quotaMebibytes")]
    [InlineData("; remove replica-of (replicaOf in a PaxosCluster) now", "; remove spec.replicaOf now")]
    [InlineData("; /etc/paxos/archive-key-file/keys is missing", "; /etc/paxos/archive-key-file/keys is missing")]
    public void What_nodes_advise_is_fitted_to_the_resource(string said, string shown)
    {
        world.Sentence = $"serves, and 1 may fail{said}";

        Assert.Equal($"serves, and 1 may fail{shown}", world.Status().Service);
        world.Expect("Ready", "True", $"1 may fail{shown}.");
    }

    [Fact]
    public void Every_setting_and_every_next_step_leads_to_a_field_of_this_layout()
    {
        var spec = world.Cluster.Spec;
        var steps = typeof(Reasons).GetFields().Select(reason => NextSteps.For(world.Cluster, reason.Name, "") ?? "");
        var settings = SettingTable.All.Select(setting => SettingFields.Translate(setting.Name, spec));

        Assert.All(steps.Concat(settings), text => StatusProperties.CheckFields(spec, text));
    }

    [Theory]
    [InlineData("exceeded quota: disks, requested: requests.storage=2Ti", "ResourceQuota")]
    [InlineData("maximum storage usage per PersistentVolumeClaim is 5Gi, but request is 2Ti", "LimitRange")]
    [InlineData("the storageclass that provisions the pvc must support resize", "allowVolumeExpansion")]
    [InlineData("a policy denied the request", "")]
    public void A_refused_expansion_names_the_limit_that_refused_it(string cause, string limit)
    {
        string[] limits = ["ResourceQuota", "LimitRange", "allowVolumeExpansion"];

        var text = new GrowClaim(world.Find<V1PersistentVolumeClaim>("paxos-acceptor1-g1"), Reasons.StorageGrows).DescribeRefusal(cause);

        Assert.Equal(limit, string.Concat(limits.Where(text.Contains)));
    }

    [Fact]
    public void A_preferred_leader_passes_to_its_successor_without_a_restart()
    {
        world.Edit(spec => spec with { PreferredLeaders = ["acceptor2"] });
        world.Run();
        world.Done.Clear();

        world.Set("acceptor2", PodState.Silent);
        world.Leader = "acceptor1";
        world.RunTo(1, 12, 3);
        world.Edit(spec => spec with { PreferredLeaders = ["acceptor12"] });
        world.RunTo(1, 12, 3);

        Assert.All(world.Pods.Values, pod => Assert.Contains("acceptor12", pod.Setting("preferred-leaders")!.Split(',')));
        Assert.Empty(world.Done.OfType<DeletePod>());
    }
}
