using System.Text.Json;
using Paxos.Node.Telemetry;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>The golden status of a node with all roles, from which every metric is made.</summary>
internal static class SampleStatus
{
    public static NodeStatus Read()
    {
        var path = Path.Combine(Repository.Root, "tests", "Paxos.Node.Tests", "Telemetry", "status-everything.json");
        var status = JsonSerializer.Deserialize(File.ReadAllText(path), NodeJson.Default.NodeStatus)!;

        // The document names no prefix, and the metrics of quotas need one.
        var quotas = new QuotaStatus { Uses = [new(new("app/"u8.ToArray(), 1 << 20), 1 << 18)] };
        return status with { Learner = status.Learner! with { Quotas = quotas } };
    }
}
