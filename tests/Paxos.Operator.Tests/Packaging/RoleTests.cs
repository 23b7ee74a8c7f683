using System.Text.RegularExpressions;
using Paxos.ControlPlane.Client;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>What the API server allows by the chart's roles. That they suffice shows wherever an operator runs with them.</summary>
[Trait("Area", "kubernetes")]
[Collection(nameof(WholeKubernetes))]
public sealed class RoleTests(WholeKubernetes whole) : IAsyncLifetime
{
    private const string Account = "px-paxos-operator";

    private InstalledOperator installation = null!;

    public async Task InitializeAsync() => installation = await InstalledOperator.CreateAsync(whole);

    public Task DisposeAsync() => installation.DisposeAsync().AsTask();

    [Fact]
    public async Task The_operator_may_not_enter_pods_list_Secrets_or_leave_its_namespace()
    {
        var (own, other) = (await whole.Kubernetes.CreateNamespaceAsync(), await whole.Kubernetes.CreateNamespaceAsync());
        await installation.Helm.RunAsync(
            "install", "px", HelmChart.Folder, "--namespace", own.Namespace, "--set", $"watchNamespace={own.Namespace},replicas=0");
        string[] asked =
        [
            "delete pods", "patch persistentvolumeclaims", "get secrets", $"update leases/{Account}", "get namespaces",
            "delete persistentvolumes", "create pods", "create pods --subresource=exec", "get pods --subresource=log", "list secrets",
            "update leases/another", "delete paxosclusters", "patch paxosclusters", "patch namespaces",
        ];
        var user = $"system:serviceaccount:{own.Namespace}:{Account}";

        Assert.Equal(asked[..5], await AllowedAsync(user, own, asked));
        Assert.Empty(await AllowedAsync(user, other, asked[..5]));
    }

    [Fact]
    public async Task Viewers_may_read_clusters_and_editors_may_change_them_but_not_their_status()
    {
        var api = await whole.Kubernetes.CreateNamespaceAsync();
        await installation.Helm.RunAsync("install", "px", HelmChart.Folder, "--namespace", api.Namespace, "--set", "replicas=0");
        var roles = new Kind("rbac.authorization.k8s.io/v1", "clusterroles", IsNamespaced: false);
        foreach (var (role, resource) in new[] { ("view", "paxosclusters"), ("edit", "paxosclusters/scale") })
        {
            await api.UntilAsync(roles, role, one => one["rules"]?.ToJsonString().Contains(resource, StringComparison.Ordinal) == true);
            await installation.Kubectl.RunAsync("-n", api.Namespace, "create", "rolebinding", role, "--clusterrole", role, "--user", role);
        }

        string[] asked =
        [
            "list paxosclusters", "get leases/px-paxos-operator", "create paxosclusters", "delete paxosclusters",
            "patch paxosclusters --subresource=scale", "patch paxosclusters --subresource=status",
        ];

        Assert.Equal(asked[..2], await AllowedAsync("view", api, asked));
        Assert.Equal(asked[..5], await AllowedAsync("edit", api, asked));
    }

    // Not by 'kubectl auth can-i': it needs the kind in the server's discovery, which lags behind an installation.
    private async Task<List<string>> AllowedAsync(string user, ApiClient where, string[] requests)
    {
        var allowed = new List<string>();
        foreach (var request in requests)
        {
            var parts = Regex.Match(request, @"^(\w+) (\w+)(?:/(\S+))?(?: --subresource=(\w+))?$").Groups;
            var group = parts[2].Value switch { "paxosclusters" => "paxos.dev", "leases" => "coordination.k8s.io", _ => "" };
            var review = $"""
                apiVersion: authorization.k8s.io/v1
                kind: SubjectAccessReview
                spec:
                  user: "{user}"
                  resourceAttributes:
                    namespace: "{where.Namespace}"
                    verb: "{parts[1]}"
                    group: "{group}"
                    resource: "{parts[2]}"
                    name: "{parts[3]}"
                    subresource: "{parts[4]}"
                """;
            var (_, text) = await installation.Kubectl.TryAsync(
                review, "create", "--validate=false", "-f", "-", "-o", "jsonpath={.status.allowed}");
            Assert.Matches("^(true|false)$", text);
            allowed.AddRange(text == "true" ? [request] : []);
        }

        return allowed;
    }
}
