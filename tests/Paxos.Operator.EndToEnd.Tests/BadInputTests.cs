using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Users' mistakes and failures below a cluster. A condition and an event report each of them with the next step.</summary>
public sealed class BadInputTests : RealHostsTests
{
    private const string Name = "orders";

    [Fact]
    public async Task An_image_that_cannot_be_pulled_is_reported_and_repaired_by_the_field()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, NodeVersions.Missing));

        const string Next = "Correct spec.image or spec.version; the pod is then replaced first.";
        Assert.Contains(Next, await cluster.UntilConditionAsync("Degraded", "True", "ImageNotPulled"), StringComparison.Ordinal);
        await cluster.UntilEventAsync("Warning", "ImageNotPulled", Next);

        await cluster.PatchAsync($$"""{"version": "{{Versions.First}}"}""");
        await cluster.UntilReadyAsync();
    }

    [Fact]
    public async Task A_quota_of_nothing_is_reported_whether_it_refuses_the_operator_or_the_pods()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Quota(pods: 0, claims: 0));
        await cluster.ApplyAsync(Manifests.Open(Name, Versions));

        // The operator itself is refused: what the server says is what a person needs.
        await cluster.UntilEventAsync("Warning", "ActionFailed", "exceeded quota: none");
        await cluster.UntilAsync("the refusal is in the status", resource => TestCluster.Condition(resource, "Ready") is { } ready
            && (string?)ready["status"] == "False"
            && ((string)ready["message"]!).Contains("exceeded quota: none", StringComparison.Ordinal));

        await cluster.ApplyAsync(Manifests.Quota(pods: 0, claims: 9));
        await cluster.UntilAsync("the missing pods are reported", resource => TestCluster.Condition(resource, "Ready") is { } ready
            && ((string)ready["message"]!).Contains(
                $"has no pod. kubectl describe statefulset {Name}-", StringComparison.Ordinal));
        await cluster.UntilEventAsync("Normal", "PodMissing", "shows why, such as a quota.");

        await cluster.KubectlAsync("delete", "quota", "none");
        await cluster.UntilReadyAsync();
    }

    [Fact]
    public async Task A_missing_storage_class_is_reported_with_the_claim_that_waits_for_it()
    {
        var storage = $"missing-{Guid.NewGuid():N}";
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions, storageClass: storage));

        const string Next = $"kubectl describe pvc {Name}-acceptor1-g1 shows why, such as a storage class that does not exist.";
        await cluster.UntilAsync("the claim is reported", resource => TestCluster.Condition(resource, "Ready") is { } ready
            && ((string)ready["message"]!).Contains(Next, StringComparison.Ordinal));
        await cluster.UntilEventAsync("Normal", "ClaimNotBound", Next);
    }

    [LongFact]
    public async Task A_resource_that_is_deleted_while_it_forms_leaves_only_claims_and_forms_when_it_is_made_again()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions));
        await cluster.EventuallyAsync("pods are made", async () => (await cluster.PodsAsync()).Count > 0);

        await cluster.KubectlAsync("delete", "pxc", Name);
        await cluster.EventuallyAsync("only claims are left", async () =>
            await cluster.KubectlAsync("get", "pods,sts,svc,pdb,netpol", "-l", $"paxos.dev/cluster={Name}", "-o", "name") == "");

        await cluster.ApplyAsync(Manifests.Open(Name, Versions));
        await cluster.UntilReadyAsync();
    }

    [LongFact]
    public async Task A_name_of_forty_characters_works_and_a_longer_one_is_refused_with_the_rule()
    {
        var longest = new string('a', 40);
        var cluster = new TestCluster(Testbed, longest);
        await cluster.ApplyAsync(Manifests.Open(longest, Versions));
        await cluster.UntilReadyAsync();

        var (code, text) = await cluster.TryKubectlAsync(Manifests.Open(longest + "b", Versions), "apply", "-f", "-");
        Assert.Equal(1, code);
        Assert.Contains("at most 40 characters", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_spec_that_only_the_operator_can_judge_is_refused_with_the_rule_and_nothing_is_made()
    {
        var cluster = new TestCluster(Testbed, Name);

        await cluster.ApplyAsync(Manifests.Open(Name, Versions) + "\n  podTemplate: {env: [{name: PAXOS_ROLE, value: client}]}");

        var message = await cluster.UntilConditionAsync("Stalled", "True", "SpecRefused");
        Assert.Contains("spec.podTemplate.env must not have a name that begins with PAXOS_", message, StringComparison.Ordinal);
        Assert.Empty(await cluster.KubectlAsync("get", "pods,sts,svc", "-l", $"paxos.dev/cluster={Name}", "-o", "name"));
    }

    [LongFact]
    public async Task A_paused_cluster_is_left_as_it_is_and_its_changes_are_made_afterwards()
    {
        var cluster = await ReadyAsync();
        var before = await cluster.PodsAsync();

        await cluster.PatchAsync("""{"paused": true, "clients": {"resources": {"limits": {"memory": "300Mi"}}}}""");
        Assert.Contains(
            "spec.paused is true, so nothing is changed. 1 changes are pending.",
            await cluster.UntilConditionAsync("Paused", "True", "SpecPaused"), StringComparison.Ordinal);
        await cluster.UntilEventAsync("Normal", "SpecPaused", "spec.paused is true");
        Assert.Equal("Paused", (string?)(await cluster.FindAsync())!["status"]!["phase"]);
        Assert.Equal(before.Select(pod => pod.Uid), (await cluster.PodsAsync()).Select(pod => pod.Uid));

        await cluster.PatchAsync("""{"paused": false}""");
        await cluster.UntilReadyAsync();
        var after = await cluster.PodsAsync();
        Assert.Equal("client", Assert.Single(after, pod => before.All(known => known.Uid != pod.Uid)).Role);
    }

    private async Task<TestCluster> ReadyAsync()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.Open(Name, Versions));
        await cluster.UntilReadyAsync();
        return cluster;
    }
}
