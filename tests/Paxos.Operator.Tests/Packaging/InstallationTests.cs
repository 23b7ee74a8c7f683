using System.Text.RegularExpressions;
using Paxos.ControlPlane.Client;
using Paxos.Node.Observability.Pages;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>Chart and manifests, installed by real helm and kubectl.</summary>
[Trait("Area", "kubernetes")]
[Collection(nameof(WholeKubernetes))]
public sealed partial class InstallationTests(WholeKubernetes whole) : IAsyncLifetime
{
    private static readonly string Manifests = Path.Combine(Repository.Root, "manifests");

    private InstalledOperator installation = null!;

    public async Task InitializeAsync() => installation = await InstalledOperator.CreateAsync(whole);

    public Task DisposeAsync() => installation.DisposeAsync().AsTask();

    // These pods only say that they run. tests/packages/kubernetes.sh runs the chart's test on real kubelets.
    [Fact]
    public async Task The_chart_is_installed_its_notes_lead_on_and_the_definition_outlives_it()
    {
        var notes = await installation.Helm.RunAsync(
            "install", "px", HelmChart.Folder, "--namespace", "apart", "--create-namespace", "--wait");
        await installation.Kubectl.RunAsync("wait", "--for=condition=Established", "--timeout=2m", "crd", "--all");

        foreach (Match command in Command().Matches(notes))
        {
            var tool = command.Groups["tool"].Value == "helm" ? installation.Helm : installation.Kubectl;
            var arguments = command.Groups["arguments"].Value.Replace("manifests", Manifests, StringComparison.Ordinal).Split(' ');
            await tool.RunAsync([.. arguments.Where(argument => argument != "--watch")]);
        }

        Assert.Equal(6, Command().Count(notes));
        await installation.Helm.RunAsync("uninstall", "px", "--namespace", "apart", "--wait");
        Assert.Contains("combined", await installation.Kubectl.RunAsync("get", "pxc"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Before_the_installation_paxosctl_says_that_the_definition_is_missing()
    {
        var run = await Cli.CommandLine.RunAsync(
            "operator", "status", "paxos", "--kubeconfig", Path.Combine(installation.Home, "kubeconfig"));

        Assert.Equal(1, run.ExitCode);
        Assert.Contains("does not know the kind PaxosCluster. Install the operator's chart", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_keep_the_definition_goes_with_the_chart()
    {
        await installation.Helm.RunAsync("install", "px", HelmChart.Folder, "--set", "crds.keep=false");
        Assert.NotEmpty(await installation.Kubectl.RunAsync("get", "crd", "-o", "name"));

        await installation.Helm.RunAsync("uninstall", "px");

        // The API server's finalizer can forget a deleted definition until its next change, so a change reminds it.
        foreach (var definition in await whole.Kubernetes.Api.ListAsync(Kind.Definition))
        {
            Assert.NotNull(definition["metadata"]!["deletionTimestamp"]);
            await installation.Kubectl.TryAsync(null, "wait", "--for=delete", "--timeout=30s", $"crd/{definition.Name}");
            await installation.Kubectl.TryAsync(null, "annotate", "crd", definition.Name, "reminded=true");
        }

        Assert.Empty(await whole.Kubernetes.Api.UntilAsync(Kind.Definition, definitions => definitions.Count == 0));
    }

    [Theory]
    [InlineData("-f", "install.yaml")]
    [InlineData("-k", "overlays/cluster-wide")]
    [InlineData("-k", "overlays/namespaced")]
    public async Task Manifests_are_applied_and_a_second_time_change_nothing(string option, string path)
    {
        var manifests = Path.Combine(Manifests, path);
        await installation.Kubectl.RunAsync("apply", option, manifests);

        var again = await installation.Kubectl.RunAsync("apply", option, manifests);

        var lines = again.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Where(line => !line.StartsWith("Warning:", StringComparison.Ordinal));
        Assert.All(lines, line => Assert.EndsWith(" unchanged", line, StringComparison.Ordinal));
        await installation.Kubectl.RunAsync(
            "--namespace", HelmChart.Namespace, "rollout", "status", "deployment/paxos-operator");
        Assert.Empty(await installation.Kubectl.RunAsync("get", "deploy", "-o", "name"));
    }

    [Fact]
    public async Task What_is_drawn_and_alerted_on_is_exported()
    {
        var api = await whole.Kubernetes.CreateNamespaceAsync();
        await installation.Helm.RunAsync("install", "px", HelmChart.Folder, "--namespace", api.Namespace);
        await installation.StartOperatorAsync(api.Namespace);
        foreach (var (sample, name) in new[] { ("minimal.yaml", "minimal"), ("documented.yaml", "paxos") })
        {
            await installation.Kubectl.RunAsync("apply", "-n", api.Namespace, "-f", Path.Combine(Manifests, "samples", sample));
            await api.UntilAsync(Kind.Cluster, name, cluster => (int?)cluster["status"]?["observedGeneration"] > 0);
        }

        using var logs = new LogRing(new LogRingOptions(), TimeProvider.System);
        var ofNodes = MetricsPage.Write(SampleStatus.Read(), logs, new EventCounters());
        var exported = Exported().Matches(await installation.MetricsAsync() + ofNodes).Select(match => match.Groups[1].Value).ToHashSet();
        using var chart = new HelmChart();

        var rule = (await chart.ObjectsAsync("--set", "monitoring.prometheusRule=true"))
            .Single(one => (string?)one["kind"] == "PrometheusRule")["spec"]!["groups"]!.AsArray()
            .SelectMany(group => group!["rules"]!.AsArray());
        var text = string.Join('\n', rule.Select(alert => (string)alert!["expr"]!)) + HelmChart.Read("dashboards/paxos.json");

        var named = Named().Matches(text).Select(match => match.Value).Distinct().ToList();
        Assert.InRange(named.Count, 10, 50);
        Assert.Empty(named.Except(exported).Except(rule.Select(one => (string?)one!["record"])));
    }

    // A step of the notes stands on a line of its own, indented.
    [GeneratedRegex(@"^  (?<tool>helm|kubectl) +(?<arguments>.*\S) *$", RegexOptions.Multiline)]
    private static partial Regex Command();

    [GeneratedRegex(@"^# TYPE (\w+) ", RegexOptions.Multiline)]
    private static partial Regex Exported();

    // But for the labels that a PodMonitor makes of a pod's.
    [GeneratedRegex(@"\bpaxos_(?!dev_)\w+")]
    private static partial Regex Named();
}
