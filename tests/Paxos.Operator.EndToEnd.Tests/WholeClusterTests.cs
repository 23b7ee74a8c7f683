using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes.Isolation;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>What a newcomer does, from the first <c>kubectl apply</c> to a second one that finds the data of the first.</summary>
public sealed class WholeClusterTests(ITestOutputHelper output) : RealHostsTests
{
    /// <summary>
    /// A roll rests ten seconds after each pod. So usually a change of memory rolls the acceptors and the proposers;
    /// PAXOS_WHOLE_ROLL=1 in the environment: a new version rolls all ten nodes of the documentation.
    /// </summary>
    private static readonly bool IsWhole = Environment.GetEnvironmentVariable("PAXOS_WHOLE_ROLL") == "1";

    /// <summary>In which order roles are rolled.</summary>
    private static readonly string[] Rolled = IsWhole ? ["learner", "acceptor", "proposer", "client"] : ["acceptor", "proposer"];

    [Fact]
    public async Task A_sample_serves_rolls_while_writes_go_on_and_finds_its_data_after_it_was_deleted()
    {
        var (file, name) = IsWhole ? ("documented.yaml", "paxos") : ("minimal.yaml", "minimal");
        var manifest = Manifests.Sample(file, Versions);
        var cluster = new TestCluster(Testbed, name);

        await cluster.ApplyAsync(manifest);
        await cluster.KubectlAsync("wait", "--for=condition=Ready", $"pxc/{name}", "--timeout=170s");
        var (formed, table) = await ReadWithTableAsync(cluster);
        await ShowsAsync(cluster, formed, table);
        await StoresAsync(cluster, "novo valor");
        Assert.Equal("no connection", await cluster.PutAsync(tls: null, "stranger"));
        Assert.Equal("etcdserver: user name is empty", await cluster.PutAsync(await cluster.LoadAsync($"{name}-trust"), "stranger"));

        var clock = Stopwatch.StartNew();
        await using var workload = await Workload.StartAsRootAsync(cluster, "roll");
        await RollsAsync(cluster, formed);
        output.WriteLine($"Rolled in {clock.Elapsed.TotalSeconds:0} s: {await workload.FinishAsync()}");

        var claims = await cluster.ClaimsAsync();
        await cluster.KubectlAsync("delete", "pxc", name);
        await cluster.EventuallyAsync("no pod is left", async () => (await cluster.PodsAsync()).Count == 0);
        Assert.Equal(claims, await cluster.ClaimsAsync());

        await cluster.ApplyAsync(manifest);
        var found = await cluster.UntilReadyAsync();
        Assert.Equal(ClusterId(formed), ClusterId(found));
        Assert.Equal(claims, await cluster.ClaimsAsync());
        await workload.AuditAsync();
        Assert.Contains("novo valor", await PaxosctlAsync(cluster, "read", "--prefix", "--key", "values/"), StringComparison.Ordinal);
    }

    // The resource and its table are two requests, between which a new cluster on a busy machine may elect another leader. They belong
    // together only if the resource has not changed meanwhile.
    private static async Task<(JsonObject Resource, string Table)> ReadWithTableAsync(TestCluster cluster)
    {
        (JsonObject Resource, string Table) read = ([], "");
        await cluster.EventuallyAsync("the resource and its table are of one version", async () =>
        {
            read = (await cluster.UntilReadyAsync(), await cluster.KubectlAsync("get", "pxc", cluster.Name));
            return JsonNode.DeepEquals(read.Resource, await cluster.FindAsync());
        });
        return read;
    }

    // What 'kubectl get pxc' shows, and what the status says of each node.
    private static async Task ShowsAsync(TestCluster cluster, JsonObject resource, string shown)
    {
        var status = resource["status"]!;
        var leader = (string)status["leader"]!["name"]!;
        var (acceptors, learners) = (Replicas(resource, "acceptors"), Replicas(resource, "learners"));
        Assert.Matches(@"NAME\s+READY\s+LEADER\s+ACCEPTORS\s+LEARNERS\s+VERSION\s+PHASE\s+AGE", shown);
        Assert.Matches($@"{cluster.Name}\s+True\s+{leader}\s+{acceptors}/{acceptors}\s+{learners}/{learners}\s+\S+\s+Ready\s+\d+", shown);

        foreach (var (type, wanted) in new[] { ("Ready", "True"), ("QuorumAvailable", "True"), ("Degraded", "False") })
        {
            Assert.Equal(wanted, (string?)TestCluster.Condition(resource, type)!["status"]);
        }

        Assert.Null(TestCluster.Condition(resource, "Stalled"));
        Assert.Null(TestCluster.Condition(resource, "Reconciling"));
        var pods = (await cluster.PodsAsync()).Select(pod => pod.Name).Order();
        var members = ((JsonArray)status["members"]!).Select(member => member!.AsObject()).ToList();
        Assert.Equal(pods, members.Select(member => (string)member["pod"]!).Order());
        Assert.All(members, member =>
        {
            Assert.Equal("Ready", (string?)member["state"]);
            Assert.True((bool)member["ready"]! && (bool)member["updated"]!);
            var hasDisk = member["diskId"] is not null && member["claimUid"] is not null;
            Assert.Equal((string)member["role"]! is "acceptor" or "learner", hasDisk);
        });
    }

    private async Task StoresAsync(TestCluster cluster, string value)
    {
        Assert.Matches(@"^Wrote values/\d+ at revision \d+\.", await PaxosctlAsync(cluster, "write", value));
        Assert.Contains(value, await PaxosctlAsync(cluster, "read"), StringComparison.Ordinal);
    }

    // Pods are replaced one at a time, in the order that is safe; never are there fewer votes than a quorum needs.
    private async Task RollsAsync(TestCluster cluster, JsonObject formed)
    {
        var before = (await cluster.PodsAsync()).Select(pod => pod.Uid).ToHashSet();
        var majority = (Replicas(formed, "acceptors") / 2) + 1;
        var history = await StatusHistory.StartAsync(cluster);

        await cluster.PatchAsync(Change);
        var generation = (long)formed["metadata"]!["generation"]! + 1;
        var statuses = await history.ReadUntilAsync("all pods are rolled", resource =>
            (long)resource["metadata"]!["generation"]! == generation && TestCluster.Is(resource, "Ready"));

        Assert.InRange(statuses.Min(status => (int)status["acceptors"]!["voting"]!), majority, int.MaxValue);
        Assert.Null(statuses[^1]["rollout"]);
        var replaced = (await cluster.PodsAsync()).Where(pod => !before.Contains(pod.Uid)).ToList();
        Assert.Equal(Rolled.SelectMany(role => Enumerable.Repeat(role, Replicas(formed, $"{role}s"))), replaced.Select(pod => pod.Role));
        var proposers = replaced.Where(pod => pod.Role == "proposer").ToList();
        Assert.All(proposers, pod => AssertStoppedAsStandby(pod, statuses));
        Assert.All(proposers.SkipLast(1), pod => AssertChosenAsStandby(pod, statuses));
        Assert.All(replaced, pod => Assert.EndsWith($":{Wanted}", pod.Image, StringComparison.Ordinal));
    }

    // A busy machine may cause an election at any time, so the leader that counts is the one in the status that announces the restart.
    private static void AssertStoppedAsStandby(TestPod pod, IEnumerable<JsonNode> statuses)
    {
        var stopped = statuses.FirstOrDefault(status => (bool?)MemberOf(pod, status)["restarting"] == true);
        Assert.True(stopped is not null, $"No status shows the restart of {pod.Name}.");
        Assert.False(Leads(pod, stopped), $"{pod.Name} was stopped while it led.");
    }

    // The first step that names a leader's pod is the leadership transfer, which must wait for all other proposers.
    private static void AssertChosenAsStandby(TestPod pod, IEnumerable<JsonNode> statuses)
    {
        var chosen = statuses.FirstOrDefault(status => status["conditions"]!.AsArray().Any(
            condition => ((string)condition!["message"]!).Contains($"TemplateChanged: Pod/{pod.Name}.", StringComparison.Ordinal)));
        Assert.True(chosen is not null, $"No status names a step for {pod.Name}.");
        Assert.False(Leads(pod, chosen), $"The leader {pod.Name} was updated before a standby proposer.");
    }

    private static bool Leads(TestPod pod, JsonNode status) => (string?)status["leader"]!["name"] == (string?)MemberOf(pod, status)["id"];

    private static JsonNode MemberOf(TestPod pod, JsonNode status) =>
        status["members"]!.AsArray().Single(member => (string?)member!["pod"] == pod.Name)!;

    private string Wanted => IsWhole ? Versions.Second : Versions.First;

    private string Change => IsWhole
        ? $$"""{"version": "{{Wanted}}"}"""
        : """
            {"acceptors": {"resources": {"limits": {"memory": "600Mi"}}}, "proposers": {"resources": {"limits": {"memory": "600Mi"}}}}
            """;

    // With nothing but the Secret that the operator has made.
    private async Task<string> PaxosctlAsync(TestCluster cluster, params string[] verb)
    {
        var secret = await cluster.SecretAsync($"{cluster.Name}-user-app");
        var authority = Path.Combine(Hosts.Folder, "ca.crt");
        await File.WriteAllTextAsync(authority, secret["ca.crt"]);
        string[] login = ["--cacert", authority, "--user", $"{secret["username"]}:{secret["password"]}"];
        var (code, text) = await Shell.TryAsync(
            await Programs.PaxosctlAsync(), [secret["host"], secret["port"], .. login, "--timeout", "20s", .. verb]);
        Assert.True(code == 0, $"paxosctl {string.Join(' ', verb)} ended with {code}: {text}");
        return text;
    }

    // Only the number of learners can be left out, and three acceptors then get two.
    private static int Replicas(JsonObject resource, string roles) => (int?)resource["spec"]![roles]!["replicas"] ?? 2;

    private static string? ClusterId(JsonObject resource) => (string?)resource["status"]!["clusterId"];
}
