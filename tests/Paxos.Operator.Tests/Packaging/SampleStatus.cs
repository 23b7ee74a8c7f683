using System.Text.Json;
using Paxos.Node.Telemetry;
using Paxos.Protocol.Store;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>The golden status of a node with all roles, from which every metric is made.</summary>
internal static class SampleStatus
{
    public static NodeStatus Read()
    {
        var path = Path.Combine(Repository.Root, "tests", "Paxos.Node.Tests", "Telemetry", "status-everything.json");
        var status = JsonSerializer.Deserialize(File.ReadAllText(path), NodeJson.Default.NodeStatus)!;

        // The document names no prefix and no mode, and some metrics need them.
        var quotas = new QuotaStatus { Uses = [new(new("app/"u8.ToArray(), 1 << 20), 1 << 18)] };
        return status with { Mode = ClusterMode.Primary, Learner = status.Learner! with { Quotas = quotas } };
    }
}
