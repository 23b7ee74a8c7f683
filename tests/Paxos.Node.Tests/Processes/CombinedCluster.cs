using Paxos.Processes;

namespace Paxos.Node.Tests.Processes;

/// <summary>Real nodes that each hold all roles.</summary>
internal static class CombinedCluster
{
    /// <summary>Lays out the nodes; none runs yet.</summary>
    public static ProcessCluster Place(int nodes, IReadOnlyDictionary<string, string> variables, params string[] settings)
    {
        var cluster = new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-cluster-").FullName,
            [.. ClusterShape.PlaceCombined(nodes).Select(node => new NodePlace(node, "127.0.0.1", NodeUnderTest.Path))],
            settings);
        cluster.SetVariables(variables);
        return cluster;
    }

    /// <summary>Starts nodes with many workers.</summary>
    public static Task<ProcessCluster> StartAsync(int nodes, params string[] settings) =>
        StartAsync(nodes, RuntimeVariables.ManyWorkers, settings);

    public static async Task<ProcessCluster> StartAsync(int nodes, IReadOnlyDictionary<string, string> variables, params string[] settings)
    {
        var cluster = Place(nodes, variables, settings);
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
