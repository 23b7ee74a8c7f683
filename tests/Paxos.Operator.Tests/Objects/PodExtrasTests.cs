using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Objects;

/// <summary>What a resource adds to pods, and what each of the platforms around them needs.</summary>
public sealed class PodExtrasTests
{
    [Fact]
    public void A_roles_own_counts_where_both_say_something_by_the_same_name()
    {
        var cluster = With(
            """
            podTemplate:
              tolerations: [{key: all}]
              env: [{name: TZ, value: UTC}, {name: SIZE, value: small}]
              securityContext: {fsGroup: 7, runAsUser: 8}
            learners:
              podTemplate:
                tolerations: [{key: own}]
                env: [{name: SIZE, value: large}]
                securityContext: {runAsUser: 9}
            """);

        var (learner, client) = (PodOf(cluster, "orders-learner"), PodOf(cluster, "orders-client"));

        Assert.Equal(["all", "own"], learner.Tolerations.Select(one => one.Key));
        Assert.Equal(["all"], client.Tolerations.Select(one => one.Key));
        Assert.Equal([("TZ", "UTC"), ("SIZE", "large")], learner.Containers[0].Env.TakeLast(2).Select(one => (one.Name, one.Value)));
        Assert.Equal([("TZ", "UTC"), ("SIZE", "small")], client.Containers[0].Env.TakeLast(2).Select(one => (one.Name, one.Value)));
        var security = learner.SecurityContext;
        Assert.Equal((7, 9, 10_001), (security.FsGroup, security.RunAsUser, security.RunAsGroup));
    }

    [Fact]
    public void Hosts_that_are_wanted_are_joined_with_those_that_a_node_is_bound_to()
    {
        var cluster = With(
            """
            placement: {learnerNodes: [n1, n2]}
            podTemplate:
              affinity:
                nodeAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    nodeSelectorTerms:
                    - matchExpressions: [{key: arch, operator: In, values: [arm64]}]
                    - matchExpressions: [{key: fast, operator: Exists}]
            """);

        var terms = PodOf(cluster, "orders-learner").Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms;

        Assert.Equal([["arch", "kubernetes.io/hostname"], ["fast", "kubernetes.io/hostname"]],
            terms.Select(term => term.MatchExpressions.Select(one => one.Key).ToArray()));
        Assert.NotNull(PodOf(cluster, "orders-acceptor1").Affinity.PodAntiAffinity);
    }

    [Fact]
    public void Nodes_are_spread_over_zones_and_over_hosts()
    {
        var cluster = With("placement: {zoneSpread: Required}");

        Assert.Equal(
            [("kubernetes.io/hostname", "ScheduleAnyway"), ("topology.kubernetes.io/zone", "DoNotSchedule")],
            PodOf(cluster, "orders-learner").TopologySpreadConstraints.Select(one => (one.TopologyKey, one.WhenUnsatisfiable)));
        Assert.Equal(["topology.kubernetes.io/zone"],
            PodOf(cluster, "orders-acceptor2").TopologySpreadConstraints.Select(one => one.TopologyKey));
    }

    [Fact]
    public void Where_the_platform_has_its_own_users_no_pod_names_one()
    {
        var found = new PlatformDefaults { PodUser = PodUser.Platform }.ApplyTo(With("paused: false"));
        var said = new PlatformDefaults { PodUser = PodUser.Platform }.ApplyTo(With("podUser: Image"));

        var security = PodOf(found, "orders-acceptor1").SecurityContext;
        Assert.Equal((null, null, null, true), (security.RunAsUser, security.RunAsGroup, security.FsGroup, security.RunAsNonRoot));
        Assert.Equal(10_001, PodOf(said, "orders-acceptor1").SecurityContext.RunAsUser);
    }

    [Theory]
    [InlineData("paused: false", 5)]
    [InlineData("clients: {stopDelaySeconds: 30}", 30)]
    [InlineData("clients: {stopDelaySeconds: 0}", null)]
    public void Client_nodes_go_on_until_load_balancers_know_of_their_end(string line, int? delay)
    {
        var cluster = With(line);
        var (client, learner) = (PodOf(cluster, "orders-client"), PodOf(cluster, "orders-learner"));

        Assert.Equal(delay, client.Containers[0].Lifecycle?.PreStop.Sleep.Seconds);
        Assert.Equal(learner.TerminationGracePeriodSeconds + (delay ?? 0), client.TerminationGracePeriodSeconds);
        Assert.Null(learner.Containers[0].Lifecycle);
    }

    [Fact]
    public void A_host_may_go_with_every_volume_that_goes_with_its_pod()
    {
        const string Annotation = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";
        var cluster = With("podTemplate: {volumes: [{name: scratch, emptyDir: {}}, {name: keys, secret: {secretName: keys}}]}");

        Assert.All(Workloads(cluster), workload => Assert.Equal("tmp,scratch", workload.Spec.Template.Metadata.Annotations[Annotation]));
    }

    // Argo CD takes an object without an owner for a part of the Application that a general label names.
    [Fact]
    public void No_claim_has_a_label_by_which_others_take_it_for_theirs()
    {
        var claims = DesiredObjects.Build(ResourceCase.Stored("minimal")).OfType<V1PersistentVolumeClaim>().ToList();

        Assert.Equal(5, claims.Count);
        Assert.All(claims, claim =>
        {
            Assert.All(claim.Metadata.Labels.Keys, key => Assert.StartsWith(ClusterLabels.Prefix, key, StringComparison.Ordinal));
            Assert.Equal("Prune=false,Delete=false", claim.Metadata.Annotations["argocd.argoproj.io/sync-options"]);
        });
    }

    [Fact]
    public void Services_have_the_families_of_addresses_that_are_wanted()
    {
        var cluster = With("network: {ipFamilyPolicy: PreferDualStack, ipFamilies: [IPv6, IPv4]}");
        var services = DesiredObjects.Build(cluster).OfType<V1Service>();

        Assert.All(services, service =>
        {
            Assert.Equal("PreferDualStack", service.Spec.IpFamilyPolicy);
            Assert.Equal(["IPv6", "IPv4"], service.Spec.IpFamilies);
        });
    }

    [Fact]
    public void A_claim_template_is_made_in_the_size_of_the_spec_and_stays_as_it_was_made()
    {
        var made = Learners("storageClassName: fsat, size: 20Gi", present: null);

        var kept = Learners("storageClassName: fast, size: 30Gi", made).Spec.VolumeClaimTemplates[0].Spec;

        Assert.Equal(("fsat", "20Gi"), (kept.StorageClassName, kept.Resources.Requests["storage"].ToString()));

        static V1StatefulSet Learners(string storage, V1StatefulSet? present)
        {
            var cluster = With($"learners: {{storage: {{{storage}}}}}");
            var workload = Workloads(cluster).Single(one => one.Metadata.Name == "orders-learner");
            global::Paxos.Operator.Planning.Objects.Workloads.FitClaimTemplate(cluster, workload, present);
            return workload;
        }
    }

    private static PaxosCluster With(string lines) => Samples.Valid(Samples.With(lines));

    private static IEnumerable<V1StatefulSet> Workloads(PaxosCluster cluster) => DesiredObjects.Build(cluster).OfType<V1StatefulSet>();

    private static V1PodSpec PodOf(PaxosCluster cluster, string workload) =>
        Workloads(cluster).Single(one => one.Metadata.Name == workload).Spec.Template.Spec;
}
