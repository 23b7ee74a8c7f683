using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Node.Observability.Pages;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Operator.Runtime;
using static Paxos.Testing.GeneratedPage;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>The pages of the manual that follow the resource, the metrics and the alerts.</summary>
public sealed partial class ReferenceTests
{
    [Fact]
    public void The_reference_has_every_field_of_the_resources() => Check(
        "resource.md",
        new ResourceReference("PaxosCluster", "paxosclusters.yaml").Write()
        + new ResourceReference("PaxosBackup", "paxosbackups.yaml").Write());

    [Fact]
    public void The_reference_has_every_metric()
    {
        using var logs = new LogRing(new LogRingOptions(), TimeProvider.System);

        Check("metrics.md", string.Concat(
            $"\n## Metrics of nodes\n{Metrics(MetricsPage.Write(SampleStatus.Read(), logs, new EventCounters()))}",
            $"\n## Metrics of etcd\n{Metrics(EtcdMetrics.Write(SampleStatus.Read(), new()))}",
            "\n## Metrics of the operator\n",
            List(OperatorMetrics.Help.Select(pair => $"{Code(pair.Key)}: {pair.Value}"))));
    }

    [Fact]
    public void Each_alert_links_its_own_runbook_and_each_runbook_has_an_alert()
    {
        var runbooks = File.ReadLines(Path.Combine(Repository.Root, "docs", "operate", "runbooks.md"))
            .Where(line => line.StartsWith("## ", StringComparison.Ordinal)).Select(line => line[3..]);

        var alerts = Alerts(YamlJson.Read(HelmChart.Read("alerts/paxos.yaml")).Single());

        Assert.Equal(runbooks.Select(name => (name, $"docs/operate/runbooks.md#{name.ToLowerInvariant()}")), alerts);
    }

    [Fact]
    [Trait("Area", "kubernetes")]
    public async Task The_links_of_alerts_lead_to_where_the_manual_is_served()
    {
        using var chart = new HelmChart();

        var objects = await chart.ObjectsAsync("--set", "monitoring.prometheusRule=true,monitoring.manualUrl=https://example.com/d/");

        var alerts = Alerts(objects.Single(one => (string?)one["kind"] == "PrometheusRule")["spec"]!);
        Assert.All(alerts, alert => Assert.Equal($"https://example.com/d/operate/runbooks.md#{alert.Name.ToLowerInvariant()}", alert.Link));
    }

    private static IEnumerable<(string Name, string Link)> Alerts(JsonNode rules) => rules["groups"]!.AsArray()
        .SelectMany(group => group!["rules"]!.AsArray())
        .Where(rule => rule!["record"] is null)
        .Select(alert => ((string)alert!["alert"]!, (string?)alert["annotations"]!["runbook_url"] ?? ""));

    private static string Metrics(string page) => List(
        from family in Family().Matches(page)
        let labels = string.Join(',', Label().Matches(family.Groups["samples"].Value).Select(label => label.Value).Except(["le"]))
        let name = family.Groups["name"].Value + (labels.Length == 0 ? "" : $"{{{labels}}}")
        let type = family.Groups["type"].Value
        select $"{Code(name)}{(type == "gauge" ? "" : $" ({type})")}: {family.Groups["help"].Value}");

    [GeneratedRegex(@"# HELP (?<name>\w+) (?<help>.*)\n# TYPE \w+ (?<type>\w+)\n(?<samples>(?:[^#].*\n)*)")]
    private static partial Regex Family();

    [GeneratedRegex(@"(?<=[{,])\w+(?==)")]
    private static partial Regex Label();
}
