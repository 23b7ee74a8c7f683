using System.Collections.Concurrent;
using System.Net;
using Paxos.Api.Text;
using Paxos.Kubernetes;

using Labels = (string Name, string Value)[];

namespace Paxos.Operator.Runtime;

/// <summary>
/// Counters and gauges in Prometheus' text format. Labels are kinds, verbs, codes and results, so their number is bounded. Only
/// info metrics name objects, and only while those exist. Thread-safe.
/// </summary>
public sealed class OperatorMetrics
{
    // Arrays are equal only to themselves, so the keys have the labels as text.
    private readonly ConcurrentDictionary<string, Sample> counters = new();
    private readonly ConcurrentDictionary<string, Func<IEnumerable<Sample>>> gauges = new();

    /// <summary>What each metric means. One that is missing here cannot be rendered.</summary>
    public static IReadOnlyDictionary<string, string> Help { get; } = new SortedDictionary<string, string>(StringComparer.Ordinal)
    {
        ["paxos_operator_api_requests_total"] = "Requests to the API server, by verb, resource and code.",
        ["paxos_operator_api_writes_total"] = "Requests to the API server that write, by verb and resource.",
        ["paxos_operator_cluster_info"] = "1 for each PaxosCluster, by cluster_namespace and paxos_dev_cluster.",
        ["paxos_operator_failing"] = "The number of objects whose last reconciliation failed, by resource type.",
        ["paxos_operator_leader"] = "1 while this operator is the active one.",
        ["paxos_operator_list_age_seconds"] = "Seconds since the operator last listed a resource type from the API server.",
        ["paxos_operator_objects"] = "The number of objects in the operator's cache, by resource type.",
        ["paxos_operator_queue_depth"] = "The number of objects waiting to be reconciled, by resource type.",
        ["paxos_operator_reconciliation_seconds_count"] = "The number of reconciliations in the duration sum, by resource.",
        ["paxos_operator_reconciliation_seconds_sum"] = "The total duration of reconciliations in seconds, by resource.",
        ["paxos_operator_reconciliations_total"] = "Reconciliations, by resource and result.",
        ["paxos_operator_watch_events_total"] = "Events that watches have delivered, by resource.",
        ["paxos_operator_watch_restarts_total"] = "Watches that had to be opened again, by resource and reason.",
    };

    /// <summary>Counts a request. Writes are also counted separately.</summary>
    public void RecordRequest(ApiRequest request, HttpStatusCode code)
    {
        Labels labels = [("verb", request.Method.Method), ("resource", request.Type.Resource)];
        Add("paxos_operator_api_requests_total", [.. labels, ("code", $"{(int)code}")]);
        if (request.Method != HttpMethod.Get)
        {
            Add("paxos_operator_api_writes_total", labels);
        }
    }

    /// <summary>Counts a watch event.</summary>
    public void RecordWatchEvent(string resource) => Add("paxos_operator_watch_events_total", [("resource", resource)]);

    /// <summary>Counts an end of a watch; <paramref name="reason"/> is ended, expired or failed.</summary>
    public void RecordWatchEnd(string resource, string reason) =>
        Add("paxos_operator_watch_restarts_total", [("resource", resource), ("reason", reason)]);

    /// <summary>Counts a call of a controller and adds up the durations; <paramref name="result"/> is success or failure.</summary>
    public void RecordReconciliation(string resource, string result, TimeSpan duration)
    {
        Add("paxos_operator_reconciliations_total", [("resource", resource), ("result", result)]);
        Add("paxos_operator_reconciliation_seconds_sum", [("resource", resource)], duration.TotalSeconds);
        Add("paxos_operator_reconciliation_seconds_count", [("resource", resource)]);
    }

    /// <summary>Adds a gauge whose value is read on each scrape.</summary>
    public void AddGauge(string name, Labels labels, Func<double> value) =>
        gauges[KeyOf(name, labels)] = () => [new(name, labels, value())];

    /// <summary>Adds a gauge with the value 1 for each set of labels. They are read on each scrape.</summary>
    public void AddInfo(string name, Func<IEnumerable<Labels>> labels) =>
        gauges[name] = () => labels().Select(set => new Sample(name, set, 1));

    public string Render()
    {
        var text = new PrometheusText();
        Render(text.Counter, counters.Values);
        Render(text.Gauge, gauges.Values.SelectMany(read => read()));
        return text.ToString();
    }

    private static void Render(Func<string, string, PrometheusText> begin, IEnumerable<Sample> samples)
    {
        foreach (var family in samples.OrderBy(it => KeyOf(it.Name, it.Labels), StringComparer.Ordinal).GroupBy(it => it.Name))
        {
            var text = begin(family.Key, Help[family.Key]);
            foreach (var sample in family)
            {
                text.Sample(sample.Value, sample.Labels);
            }
        }
    }

    private static string KeyOf(string name, Labels labels) => $"{name} {string.Join(' ', labels)}";

    private void Add(string name, Labels labels, double value = 1) =>
        counters.AddOrUpdate(KeyOf(name, labels), new Sample(name, labels, value), (_, sum) => sum with { Value = sum.Value + value });

    private sealed record Sample(string Name, Labels Labels, double Value);
}
