using System.Text.Json.Nodes;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>The chart beside others: as a part of another chart, and installed more than once.</summary>
[Trait("Area", "kubernetes")]
[Collection(nameof(WholeKubernetes))]
public sealed class ReleaseTests(WholeKubernetes whole) : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-parent-").FullName;
    private InstalledOperator installation = null!;

    public async Task InitializeAsync() => installation = await InstalledOperator.CreateAsync(whole);

    public async Task DisposeAsync()
    {
        await installation.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Theory]
    [InlineData("true", 1)]
    [InlineData("false", 0)]
    public async Task Another_chart_has_it_as_a_dependency_and_a_condition_decides(string isEnabled, int deployments)
    {
        await File.WriteAllTextAsync(Path.Combine(folder, "Chart.yaml"),
            """
            apiVersion: v2
            name: shop
            version: 1.0.0
            dependencies:
            - name: paxos-operator
              version: ">=0.1.0"
              repository: ""
              condition: paxos-operator.enabled
            """);
        Copy(HelmChart.Folder, Path.Combine(folder, "charts", "paxos-operator"));

        var rendered = YamlJson.Read(await installation.Helm.RunAsync(
            "template", "shop", folder, "--set", $"paxos-operator.enabled={isEnabled},paxos-operator.crds.enabled=false") + "\n");

        Assert.Equal(deployments, rendered.Count(one => (string?)one["kind"] == "Deployment"));
    }

    [Fact]
    public async Task One_name_in_two_namespaces_and_two_names_in_one_are_each_an_operator_of_their_own()
    {
        foreach (var (name, @namespace) in new[] { ("px", "one"), ("px", "two"), ("py", "two") })
        {
            var notes = await installation.Helm.RunAsync(
                "install", name, HelmChart.Folder, "--namespace", @namespace, "--create-namespace", "--wait");

            Assert.Equal(@namespace != "one", notes.Contains(
                "The definition of PaxosCluster belongs to the release px of the namespace one", StringComparison.Ordinal));
        }

        var deployments = JsonNode.Parse(await installation.Kubectl.RunAsync("get", "deploy", "-A", "-o", "json"))!["items"]!.AsArray();
        var leases = deployments.Select(one => (
            (string)one!["metadata"]!["namespace"]!,
            (string)one["spec"]!["template"]!["spec"]!["containers"]![0]!["env"]!.AsArray()
                .Single(variable => (string?)variable!["name"] == "LEASE_NAME")!["value"]!)).ToList();
        Assert.Equal([("one", "px-paxos-operator"), ("two", "px-paxos-operator"), ("two", "py-paxos-operator")], leases.Order());
        foreach (var (@namespace, lease) in leases)
        {
            Assert.Equal(lease, await installation.Kubectl.RunAsync(
                "get", "role", $"{lease}-lease", "-n", @namespace, "-o", "jsonpath={.rules[1].resourceNames[0]}"));
        }

        // The first one is upgraded with its definition, and the others go without taking it with them.
        await installation.Helm.RunAsync("upgrade", "px", HelmChart.Folder, "--namespace", "one");
        await installation.Helm.RunAsync("uninstall", "py", "--namespace", "two", "--wait");
        Assert.NotEmpty(await installation.Kubectl.RunAsync("get", "crd", "-o", "name"));
    }

    [Fact]
    public async Task An_operator_of_several_namespaces_has_rights_in_these_alone()
    {
        using var chart = new HelmChart();
        var objects = await chart.ObjectsAsync("--set", "watchNamespace={prod,test},crds.enabled=false");

        var roles = objects.Where(one => (string?)one["kind"] is "RoleBinding"
            && (string?)one["metadata"]!["name"] == $"{HelmChart.Namespace}:{HelmChart.Release}");

        Assert.Equal(["prod", "test"], roles.Select(one => (string?)one["metadata"]!["namespace"]));
        Assert.DoesNotContain(objects, one => (string?)one["kind"] == "ClusterRoleBinding");
    }

    [Fact]
    public async Task On_OpenShift_no_pod_names_a_user_and_those_of_clusters_neither()
    {
        using var chart = new HelmChart();
        var objects = await chart.ObjectsAsync("--api-versions", "security.openshift.io/v1", "--set", "crds.enabled=false");

        var pod = objects.Single(one => (string?)one["kind"] == "Deployment")["spec"]!["template"]!["spec"]!;

        Assert.Null(pod["securityContext"]!["runAsUser"]);
        Assert.Contains(pod["containers"]![0]!["env"]!.AsArray(), one =>
            (string?)one!["name"] == "POD_USER" && (string?)one["value"] == "Platform");
    }

    private static void Copy(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }
    }
}
