using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;
using Paxos.Operator.EndToEnd.Tests.Testbeds;

namespace Paxos.Operator.EndToEnd.Tests.Clusters;

/// <summary>One PaxosCluster as kubectl shows it. It need not be applied yet.</summary>
internal sealed class TestCluster(Testbed testbed, string name)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    /// <summary>Its namespace.</summary>
    public string Namespace => testbed.Namespace;

    /// <summary>Its name.</summary>
    public string Name => name;

    /// <summary>Runs kubectl in the namespace; it must succeed.</summary>
    public Task<string> KubectlAsync(params string[] arguments) => testbed.Kubectl.RunAsync(["-n", Namespace, .. arguments]);

    /// <summary>Runs kubectl in the namespace; it may fail.</summary>
    public Task<(int Code, string Text)> TryKubectlAsync(string? input, params string[] arguments) =>
        testbed.Kubectl.TryAsync(input, ["-n", Namespace, .. arguments]);

    /// <summary>
    /// Deletes a pod. kubectl's own waiting looks for the pod's name, and waits for ever for the end of the new one where that is there
    /// before it looks.
    /// </summary>
    public Task DeletePodAsync(string name) => KubectlAsync("delete", "pod", name, "--wait=false");

    /// <summary>Applies a manifest as a person would.</summary>
    public async Task ApplyAsync(string manifest)
    {
        var (code, text) = await TryKubectlAsync(manifest, "apply", "-f", "-");
        Assert.True(code == 0, $"kubectl apply ended with {code}: {text}");
    }

    /// <summary>Changes fields of the resource.</summary>
    public Task PatchAsync(string spec) => KubectlAsync("patch", "pxc", Name, "--type", "merge", "-p", $$"""{"spec": {{spec}}}""");

    /// <summary>Waits until it is as it is wanted, for the newest generation.</summary>
    public Task<JsonObject> UntilReadyAsync() => UntilAsync("Ready", resource => Is(resource, "Ready"));

    /// <summary>Waits until a condition of the newest generation has a status and a reason.</summary>
    /// <returns>Its message.</returns>
    public async Task<string> UntilConditionAsync(string type, string status, string reason)
    {
        var resource = await UntilAsync($"{type}={status} because of {reason}", resource =>
            Condition(resource, type) is { } found && (string?)found["status"] == status && (string?)found["reason"] == reason);
        return (string)Condition(resource, type)!["message"]!;
    }

    /// <summary>Looks again and again until the resource is as it should be.</summary>
    public async Task<JsonObject> UntilAsync(string what, Func<JsonObject, bool> holds)
    {
        JsonObject? last = null;
        await EventuallyAsync(what, async () => (last = await FindAsync()) is not null && holds(last));
        return last!;
    }

    /// <summary>Looks again and again until something holds.</summary>
    /// <exception cref="TimeoutException">It does not in time; the text says how everything is.</exception>
    public Task EventuallyAsync(string what, Func<Task<bool>> holds) =>
        Wait.UntilAsync(what, holds, TimeLimits.Rollout, LookInterval, EvidenceAsync);

    /// <summary>The resource; null when there is none.</summary>
    public async Task<JsonObject?> FindAsync() => (await testbed.ListAsync(Kind.Cluster)).FirstOrDefault(resource => resource.Name == Name);

    /// <summary>The pods that are there, in the order in which they were made.</summary>
    public async Task<IReadOnlyList<TestPod>> PodsAsync() =>
        [.. (await testbed.ListAsync(Kind.Pod)).Select(item => new TestPod(item)).OrderBy(pod => pod.Created).ThenBy(pod => pod.Name)];

    /// <summary>The names of the claims.</summary>
    public async Task<IReadOnlyList<string>> ClaimsAsync() =>
        [.. (await testbed.ListAsync(Kind.Claim)).Select(claim => $"{claim.Name} {claim.Uid}").Order()];

    /// <summary>Waits until an event of the cluster has a reason and says something.</summary>
    public Task UntilEventAsync(string type, string reason, string words) => EventuallyAsync(
        $"an event {type} {reason} that says '{words}'",
        async () => (await testbed.ListAsync(Kind.Event)).Any(found =>
            (string?)found["involvedObject"]!["name"] == Name && (string?)found["type"] == type && (string?)found["reason"] == reason
            && ((string)found["message"]!).Contains(words, StringComparison.Ordinal)));

    /// <summary>Addresses of the client nodes that are ready, for applications.</summary>
    public async Task<IReadOnlyList<string>> ClientsAsync() =>
    [
        .. (await testbed.ListAsync(Kind.Pod)).Where(item => (string?)item["metadata"]!["labels"]?["paxos.dev/cluster"] == Name)
            .Select(item => new TestPod(item))
            .Where(pod => pod is { IsReady: true, IsClient: true })
            .Select(pod => pod.Address),
    ];

    /// <summary>A condition of the newest generation; null when it is not there.</summary>
    public static JsonObject? Condition(JsonObject resource, string type) => (resource["status"]?["conditions"] as JsonArray ?? [])
        .OfType<JsonObject>()
        .FirstOrDefault(condition => (string?)condition["type"] == type
            && condition["observedGeneration"]?.ToString() == resource["metadata"]!["generation"]!.ToString());

    /// <summary>Whether a condition of the newest generation is true.</summary>
    public static bool Is(JsonObject resource, string type) => (string?)Condition(resource, type)?["status"] == "True";

    private async Task<string> EvidenceAsync()
    {
        var (_, resource) = await TryKubectlAsync(null, "get", "pxc", "-o", "yaml");
        var (_, objects) = await TryKubectlAsync(null, "get", "pods,pvc,sts,events", "-o", "wide");
        return $"{resource}\n{objects}\n{await testbed.LogAsync()}";
    }
}
