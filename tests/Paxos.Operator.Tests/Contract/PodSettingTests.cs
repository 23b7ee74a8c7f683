using System.Net;
using System.Text.Json.Nodes;
using k8s.Models;
using Paxos.Api.Yaml;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;
using Paxos.Node.Hosting;
using Paxos.Node.Settings;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Objects;

namespace Paxos.Operator.Tests.Contract;

/// <summary>Nodes accept the settings in their pods, and every field of the resource has an effect.</summary>
public sealed class PodSettingTests
{
    /// <summary>Fields that change no object: Swarm's own, what only lifts a rule, and what the planner heeds.</summary>
    private static readonly string[] NotInObjects =
    [
        "spec.publish.webFrom", "spec.publish.clientFrom", "spec.publish.mode", "spec.publish.endpointMode", "spec.swarm.encryptNetwork",
        "spec.swarm.mtu", "spec.acceptors.allowEven", "spec.paused", "spec.acceptors.onDataLoss.policy",
        "spec.acceptors.onDataLoss.nodeLossDelay", "spec.inheritFrom", "spec.replicaOf.promote", "spec.replicaOf.timeoutSeconds",
        "spec.replicaOf.statefulSet",

        // Each role has its own in that case.
        "spec.podTemplate.priorityClassName",

        // That case has others in their place.
        "spec.backup.destination.volume.claimName", "spec.bootstrap.fromBackup.destination.volume.claimName",
        "spec.bootstrap.fromBackup.revision", "spec.bootstrap.fromBackup.name", "spec.learners.serviceAccount.name",
        "spec.learners.replicas",

        // These have tests of their own.
        "spec.layout", "spec.acceptors.storage.maxSize", "spec.learners.storage.maxSize", "spec.networkPolicy.clientsFrom",
        "spec.insecure",

        // The CronJob that verifies is kept beside these objects.
        "spec.backup.verifySchedule",
    ];

    public static TheoryData<string> Names => ResourceCase.Names;

    [Theory]
    [MemberData(nameof(Names))]
    [InlineData("secure")]
    public void Every_pod_has_settings_that_the_node_takes_and_means_what_the_resource_says(string name)
    {
        var cluster = ResourceCase.Read(name);
        var workloads = DesiredObjects.Build(cluster).OfType<V1StatefulSet>().ToDictionary(workload => workload.Metadata.Name);

        foreach (var slot in ResourceCase.NodesOf(cluster))
        {
            var template = workloads[slot.Workload].Spec.Template;
            var container = template.Spec.Containers[0];
            var environment = ContainerEnvironment.Of(container, slot.Pod, metadata: template.Metadata);
            var arguments = container.Args.Select(text => ContainerEnvironment.Expand(text, environment)).ToList();
            var settings = environment.Where(pair => pair.Key.StartsWith("PAXOS_", StringComparison.Ordinal)).ToDictionary();

            var options = NodeOptionsReader.Read(arguments, settings, out var mistakes);

            Assert.Empty(mistakes);
            Assert.Equal(slot.Name, options!.Name);
            Assert.Equal(slot.Role, NodeOptions.NameOf(Assert.Single(options.Roles)));
            var domain = slot.Role == NodeNames.Client ? ".prod.svc" : "";
            Assert.Equal($"{slot.Pod}.{cluster.Metadata.Name}-peers{domain}:7000", options.PeerAddress);
            Assert.Equal(cluster.Spec.Acceptors.Replicas, options.Acceptors.Count);
            Assert.Equal(slot.HasDisk ? "/data" : null, options.Data);
            Assert.All(options.Listeners, listener => Assert.Equal(IPAddress.IPv6Any, ((IPEndPoint)listener.EndPoint).Address));
            Assert.Equal(cluster.Spec.Consensus.HeartbeatMilliseconds, options.Protocol.HeartbeatMilliseconds);
            Assert.Equal(cluster.Spec.Logging.Format, options.LogFormat.ToString(), ignoreCase: true);
            if (slot.IsAcceptor)
            {
                Assert.Equal(options.PeerAddress, options.Acceptors.Single(acceptor => acceptor.Name == slot.Name).Address);
            }
        }
    }

    [Fact]
    public void Probes_use_paths_that_the_node_serves()
    {
        foreach (var workload in DesiredObjects.Build(ResourceCase.Read("minimal")).OfType<V1StatefulSet>())
        {
            var container = workload.Spec.Template.Spec.Containers[0];

            Assert.Equal(HealthCheck.PathFor([HealthCheck.Live]), container.LivenessProbe.HttpGet.Path);
            Assert.Equal(HealthCheck.PathFor([HealthCheck.Live]), container.StartupProbe.HttpGet.Path);
            Assert.Equal(HealthCheck.PathFor([HealthCheck.Ready]), container.ReadinessProbe.HttpGet.Path);
            Assert.Contains(container.Ports, port => port.Name == "web" && port.ContainerPort == NodeImage.WebPort);
        }
    }

    [Fact]
    [Trait("Area", "kubernetes")]
    public void Every_field_of_the_spec_changes_an_object_or_is_named_here()
    {
        var everything = ClusterWriter.ToJson(ResourceCase.Read("everything"));
        (everything["spec"]!["version"], everything["spec"]!["consensus"]!["replaceAfterSeconds"]) = ("0.8.0", 45);
        AddWhatSwarmRefuses(everything["spec"]!);
        var before = Yaml(everything);

        var silent = PaxosCluster.Schema.Leaves()
            .Where(leaf => leaf.Path.StartsWith("spec.", StringComparison.Ordinal) && !NotInObjects.Contains(leaf.Path))
            // These change Secrets, users and quotas, or need a later version. They have tests of their own.
            .Where(leaf => leaf.Path.Split('.')[1] is not ("tls" or "auth" or "quotas" or "page"))
            .Where(leaf => Yaml(Changed(everything, leaf.Path, leaf.Field)) == before)
            .Select(leaf => leaf.Path);

        Assert.Empty(silent);
    }

    [Fact]
    public void Nodes_are_told_to_show_keys()
    {
        var cluster = ClusterWriter.ToJson(ResourceCase.Read("minimal"));
        cluster["spec"]!["page"] = new JsonObject { ["showKeys"] = true };

        Assert.Contains("PAXOS_PAGE_SHOW_KEYS", Yaml(cluster), StringComparison.Ordinal);
    }

    private static void AddWhatSwarmRefuses(JsonNode spec)
    {
        spec["clients"]!["service"]!["port"] = 2379;
        foreach (var role in new[] { "acceptors", "learners" })
        {
            spec[role]!["storage"]!["labels"] = new JsonObject { ["team"] = "shop" };
            spec[role]!["storage"]!["annotations"] = new JsonObject { ["team"] = "shop" };
        }
    }

    private static JsonObject Changed(JsonObject cluster, string path, FieldSchema field)
    {
        var changed = cluster.DeepClone().AsObject();
        var names = path.Split('.');
        var owner = names[..^1].Aggregate(changed, (node, name) => node[name]!.AsObject());
        if (field.Name == "version")
        {
            owner[field.Name] = "9.9.9";
        }
        else if (field.Name == "endpoints")
        {
            owner[field.Name] = new JsonArray("https://another:2379");
        }
        else if (field.IsRequired)
        {
            owner[field.Name] = field.Type == FieldType.Quantity ? "99Gi" : "another";
        }
        else
        {
            owner.Remove(field.Name);
        }

        return changed;
    }

    // Without the rules between fields: half a change may break one.
    private static string Yaml(JsonObject cluster)
    {
        var findings = new FindingCollector();
        var bound = new FieldBinder(findings).Bind((DocumentMapping)DocumentParser.Parse(cluster.ToJsonString()).Single());
        Assert.Empty(findings.Findings);
        return DesiredObjects.ToYaml(DesiredObjects.Build(bound with { Metadata = bound.Metadata with { Uid = "u" } }));
    }
}
