using Paxos.Processes;

namespace Paxos.Node.Tests.Released;

internal static class ClusterVersions
{
    /// <summary>Waits until every node that runs this build reports the cluster version.</summary>
    public static async Task UntilClusterVersionAsync(this ProcessCluster cluster, string version)
    {
        foreach (var node in cluster.Nodes.Where(node => node.IsRunning && node.Program == NodeUnderTest.Path))
        {
            await cluster.UntilAsync($"{node.Name} reports {version}", async () => (await node.LookAsync())?.ClusterVersion == version);
        }
    }
}
