using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s.Models;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>The chart's PodMonitor against the pods that the operator makes.</summary>
[Trait("Area", "kubernetes")]
public sealed class PodMonitorTests : IDisposable
{
    private readonly HelmChart chart = new();

    public void Dispose() => chart.Dispose();

    [Theory]
    [InlineData("version: 0.9.0", "metrics")]
    [InlineData("version: 0.9.0-beta.1, insecure: true", "metrics")]
    [InlineData("version: 0.10.0, insecure: true, layout: Combined", "metrics")]
    [InlineData("version: 0.8.0", "web")]
    [InlineData("version: 0.8.0, tls: {source: Operator}")]
    public async Task Every_node_that_needs_no_password_for_it_is_scraped_once(string fields, params string[] ports)
    {
        var objects = await chart.ObjectsAsync("--set", "monitoring.podMonitor=true");
        var cluster = Samples.Valid($$"""
            apiVersion: paxos.dev/v1alpha1
            kind: PaxosCluster
            metadata: {name: orders}
            spec: {image: {repository: paxos-node}, acceptors: {storage: {size: 1Gi} }, {{fields}} }
            """);
        var monitors = objects.Where(one => (string?)one["kind"] == "PodMonitor").Select(one => one["spec"]!).ToList();

        Assert.All(
            DesiredObjects.Build(cluster).OfType<V1StatefulSet>(),
            workload => Assert.Equal(ports, monitors.SelectMany(monitor => Scraped(monitor, workload.Spec.Template))));
    }

    [Fact]
    public async Task The_empty_list_of_clusters_that_an_upgrade_reuses_is_ignored_and_any_other_is_refused()
    {
        Assert.Equal(await chart.TextAsync(), await chart.TextAsync("--set-json", "monitoring.tlsClusters=[]"));

        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => chart.TextAsync("--set", "monitoring.tlsClusters={prod/orders}"));

        Assert.Contains("monitoring.tlsClusters must be removed", refusal.Message, StringComparison.Ordinal);
    }

    private static IEnumerable<string> Scraped(JsonNode monitor, V1PodTemplateSpec pod) =>
        from container in pod.Spec.Containers
        where monitor["selector"]!["matchLabels"]!.AsObject().All(label => pod.GetLabel(label.Key) == (string?)label.Value)
        from port in container.Ports
        from endpoint in monitor["podMetricsEndpoints"]!.AsArray()
        where (string?)endpoint["port"] == port.Name && endpoint["relabelings"]!.AsArray().All(rule => Passes(rule!, pod, container))
        select port.Name;

    private static bool Passes(JsonNode rule, V1PodTemplateSpec pod, V1Container container)
    {
        var labels = pod.Labels().ToDictionary(it => $"__meta_kubernetes_pod_label_{Regex.Replace(it.Key, @"\W", "_")}", it => it.Value);
        labels["__meta_kubernetes_pod_container_name"] = container.Name;
        var value = labels.GetValueOrDefault((string)rule["sourceLabels"]![0]!, "");
        return Regex.IsMatch(value, $"^(?:{rule["regex"]})$") == ((string?)rule["action"] == "keep");
    }
}
