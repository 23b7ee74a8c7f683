using System.Net;
using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Xunit.Abstractions;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>Changes of the spec on a real API server that checks owner references, by an operator with the chart's own role.</summary>
[Trait("Area", "kubernetes")]
[Collection(nameof(WholeKubernetes))]
public sealed class FieldPermissionTests(WholeKubernetes whole, ITestOutputHelper output) : IAsyncLifetime
{
    // Kubernetes itself refuses these changes, and the status shows its words: a claim that is not bound cannot grow, a mount needs its
    // volume, a load balancer keeps its class, and this server has no IPv6.
    private static readonly string[] RefusedByKubernetes = [".storage.size", ".volumeMounts", ".loadBalancerClass", ".ipFamilies"];

    private InstalledOperator installation = null!;
    private ApiClient api = null!;

    public async Task InitializeAsync()
    {
        installation = await InstalledOperator.CreateAsync(whole);
        api = await whole.Kubernetes.CreateNamespaceAsync();
        await installation.Helm.RunAsync("install", "px", HelmChart.Folder, "--namespace", api.Namespace);
        await installation.StartOperatorAsync(api.Namespace);
    }

    public Task DisposeAsync() => installation.DisposeAsync().AsTask();

    [Fact]
    public async Task Claims_that_are_retained_again_lose_their_owner()
    {
        var (_, retained, deleted) = FieldChanges.Of("spec.acceptors.storage.reclaimPolicy");
        await ApplyAsync("paxos", deleted);
        await api.UntilAsync(Kind.Claim, claims => claims.Count(IsOwned) == 3);

        await ApplyAsync("paxos", retained);

        Assert.Empty(installation.Proxy.Unauthorized);
        await api.UntilAsync(Kind.Claim, claims => !claims.Any(IsOwned));

        static bool IsOwned(JsonObject claim) => claim["metadata"]!["ownerReferences"] is not null;
    }

    [LongFact]
    public async Task Every_field_is_changed_and_changed_back_and_the_server_accepts_what_the_operator_makes_of_it()
    {
        var refused = new List<string>();
        var number = 0;
        foreach (var (path, before, after) in FieldChanges.Paths.Select(FieldChanges.Of))
        {
            // A disk that has grown stays so, and the next field needs another cluster.
            while (await ApplyAsync($"fields{number}", before) is not null)
            {
                await api.DeleteAsync(Kind.Cluster, $"fields{number++}");
            }

            var claims = (await api.ListAsync(Kind.Claim)).Select(claim => claim.Uid).ToHashSet();
            installation.Proxy.Faults.ForgetRequests();
            foreach (var resource in new[] { after, before })
            {
                output.WriteLine($"{path}: {await ApplyAsync($"fields{number}", resource) ?? "applied"}");
            }

            refused.AddRange(installation.Proxy.Faults.Requests.Where(request => request is { IsWrite: true, Code: 400 or 422 })
                .Where(_ => !RefusedByKubernetes.Any(field => path.EndsWith(field, StringComparison.Ordinal)))
                .Select(request => $"{path}: {request}"));
            if (path.StartsWith("spec.clients.service.", StringComparison.Ordinal))
            {
                // Only a Service that is no load balancer can get another class.
                await ApplyAsync($"fields{number}", FieldChanges.Base);
            }

            Assert.Superset(claims, (await api.ListAsync(Kind.Claim)).Select(claim => claim.Uid).ToHashSet());
        }

        Assert.True(refused.Count == 0, string.Join('\n', refused.Distinct()));
        Assert.Empty(installation.Proxy.Unauthorized);
    }

    // Returns why the server refuses the resource; null once the operator has acted on it.
    private async Task<string?> ApplyAsync(string name, PaxosCluster resource)
    {
        try
        {
            var stored = await api.ApplyAsync(Kind.Cluster, name, ClusterWriter.Write(resource with { Metadata = new() { Name = name } }));
            var generation = (long?)stored["metadata"]!["generation"];
            await api.UntilAsync(Kind.Cluster, name, cluster => (long?)cluster["status"]?["observedGeneration"] == generation);
            return null;
        }
        catch (HttpRequestException refusal) when (refusal.StatusCode == HttpStatusCode.UnprocessableEntity)
        {
            return refusal.Message;
        }
    }
}
