using Paxos.ControlPlane.Client;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>Claims of a cluster that version 0.1.0 of the operator made.</summary>
[Trait("Area", "kubernetes")]
[Collection(nameof(WholeKubernetes))]
public sealed class OldClaimTests(WholeKubernetes whole) : IAsyncLifetime
{
    private const string Claim = "minimal-acceptor1-g1";

    private InstalledOperator installation = null!;

    public async Task InitializeAsync() => installation = await InstalledOperator.CreateAsync(whole);

    public Task DisposeAsync() => installation.DisposeAsync().AsTask();

    [Fact]
    public async Task They_are_found_keep_their_disk_and_lose_the_labels_by_which_others_take_them_for_theirs()
    {
        var api = await whole.Kubernetes.CreateNamespaceAsync();
        const string Old = $$"""
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata:
              name: {{Claim}}
              labels:
                app.kubernetes.io/name: paxos-node
                app.kubernetes.io/instance: minimal
                app.kubernetes.io/managed-by: paxos-operator
                app.kubernetes.io/component: acceptor
                paxos.dev/cluster: minimal
                paxos.dev/role: acceptor
                paxos.dev/node: acceptor1
              annotations: {paxos.dev/acceptors: "3", paxos.dev/applied-hash: "0000000000000000"}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi} }
            """;
        await installation.Helm.RunAsync("install", "px", HelmChart.Folder, "--namespace", api.Namespace);
        var before = await api.ApplyAsync(Kind.Claim, Claim, Old, manager: "paxos-operator");
        await installation.StartOperatorAsync(api.Namespace);

        await installation.Kubectl.RunAsync(
            "apply", "-n", api.Namespace, "-f", Path.Combine(Repository.Root, "manifests", "samples", "minimal.yaml"));

        var after = await api.UntilAsync(Kind.Claim, Claim, claim => claim["metadata"]!["labels"]!["app.kubernetes.io/instance"] is null);
        Assert.Equal((string?)before["metadata"]!["uid"], (string?)after["metadata"]!["uid"]);
        Assert.All(after["metadata"]!["labels"]!.AsObject(), label => Assert.StartsWith("paxos.dev/", label.Key, StringComparison.Ordinal));
        Assert.Equal("Prune=false,Delete=false", (string?)after["metadata"]!["annotations"]!["argocd.argoproj.io/sync-options"]);
    }
}
