using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Real nodes that each hold all roles.</summary>
internal static class CombinedCluster
{
    public static async Task<ProcessCluster> StartAsync(int nodes, params string[] settings)
    {
        var cluster = new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-cluster-").FullName,
            [.. ClusterShape.PlaceCombined(nodes).Select(node => new NodePlace(node, "127.0.0.1", NodeUnderTest.Path))],
            settings);
        try
        {
            cluster.StartMissing();
            await cluster.UntilReadyAsync();
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }
}
