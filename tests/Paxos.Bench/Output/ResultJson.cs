using System.Text.Json;
using System.Text.Json.Nodes;
using Paxos.Bench.Growing;

namespace Paxos.Bench.Output;

/// <summary>The results for programs: every sample, not only medians.</summary>
internal static class ResultJson
{
    /// <summary>All of them as one object.</summary>
    public static JsonObject Make(Results results) => new()
    {
        ["machine"] = results.Machine,
        ["versions"] = results.Versions,
        ["requests"] = new JsonArray([.. results.Requests.SelectMany(run => run.Value.SelectMany(system => system.Value.Select(sample =>
            new JsonObject
            {
                ["workload"] = run.Key.Workload.ToString().ToLowerInvariant(),
                ["workers"] = run.Key.Workers,
                ["system"] = system.Key,
                ["perSecond"] = Math.Round(sample.PerSecond, 1),
                ["p50Ms"] = sample.MedianMilliseconds,
                ["p99Ms"] = sample.SlowMilliseconds,
                ["p999Ms"] = sample.TailMilliseconds,
                ["processorUs"] = Math.Round(sample.ProcessorMicroseconds, 1),
                ["allocatedKiB"] = double.IsNaN(sample.AllocatedKibibytes) ? null : Math.Round(sample.AllocatedKibibytes, 1),
                ["failed"] = sample.Failed,
            })))]),
        ["paired"] = JsonSerializer.SerializeToNode(results.Paired, JsonSerializerOptions.Web),
        ["growth"] = JsonSerializer.SerializeToNode(results.Growth, JsonSerializerOptions.Web),
        ["failoverSeconds"] = new JsonObject(results.Failovers.Select(system => KeyValuePair.Create(
            system.Key, (JsonNode?)new JsonArray([.. system.Value.Select(wait => (JsonNode)Math.Round(wait.TotalSeconds, 3))])))),
        ["acceptors"] = JsonSerializer.SerializeToNode(results.Acceptors, JsonSerializerOptions.Web),
        ["security"] = JsonSerializer.SerializeToNode(results.Security, JsonSerializerOptions.Web),
        ["memory"] = JsonSerializer.SerializeToNode(results.Memory, JsonSerializerOptions.Web),
        ["overload"] = JsonSerializer.SerializeToNode(results.Overload, JsonSerializerOptions.Web),
        ["stages"] = new JsonArray([.. results.Stages.Select(stage => new JsonObject
        {
            ["name"] = stage.Name,
            ["perSecond"] = Math.Round(stage.PerSecond, 1),
            ["details"] = stage.Details,
        })]),
    };

    /// <summary>The curves in what <see cref="Make"/> gave at some time; none where it had none.</summary>
    public static IReadOnlyList<Point> GrowthIn(string json) =>
        JsonNode.Parse(json)?["growth"]?.Deserialize<Point[]>(JsonSerializerOptions.Web) ?? [];
}
