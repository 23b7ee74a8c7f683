using Grpc.Core;
using Paxos.Processes;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>Three nodes with all roles, or ten with one each.</summary>
public enum Layout
{
    Combined,
    Separate,
}

/// <summary>A cluster with default settings in which each node has 512 MiB.</summary>
internal sealed class LimitedNodes : IAsyncDisposable
{
    private const int Mebibytes = 512;

    private readonly List<MemoryCgroup> limits = [];

    public LimitedNodes(Layout layout, string program)
    {
        var nodes = layout == Layout.Combined ? ClusterShape.PlaceCombined(3) : new ClusterShape().Place();
        Cluster = new ProcessCluster(
            Directory.CreateTempSubdirectory("paxos-cluster-").FullName,
            [.. nodes.Select(node => new NodePlace(node, "127.0.0.1", program))]);
        Use(program);
    }

    public ProcessCluster Cluster { get; }

    /// <summary>The members that do not run, each with the end of its log.</summary>
    public IReadOnlyList<string> Ended =>
        [.. Cluster.Nodes.Where(node => !node.IsRunning).Select(node => $"{node.Name} has ended with {node.ExitCode}: {node.LogTail(1)}")];

    /// <summary>Whether the kernel enforces the limit. That takes root, and a native program, for which the heap leaves room.</summary>
    public static bool HasCgroups(string program) => Environment.IsPrivilegedProcess && !File.Exists($"{program}.dll");

    /// <summary>Sets the program of each node's next start.</summary>
    public void Use(string program)
    {
        foreach (var node in Cluster.Nodes)
        {
            if (HasCgroups(program))
            {
                limits.Add(new MemoryCgroup(Mebibytes, Path.GetFullPath(program)));
                (node.Program, node.Variables) = (limits[^1].Program, []);
            }
            else
            {
                (node.Program, node.Variables) = (program, [new("PAXOS_MEMORY_MEBIBYTES", $"{Mebibytes}")]);
            }
        }
    }

    /// <summary>Kills the nodes that run, and starts all.</summary>
    /// <returns>As <see cref="UntilServingAsync"/>.</returns>
    public async Task<bool> RestartAsync()
    {
        await Task.WhenAll(Cluster.Nodes.Where(node => node.IsRunning).Select(node => node.KillAsync()));
        Cluster.StartMissing();
        return await UntilServingAsync();
    }

    /// <summary>Waits until each client node has served a put, and each learner has executed them.</summary>
    /// <returns>False if a member has ended.</returns>
    /// <exception cref="TimeoutException">They do not serve in time.</exception>
    public async Task<bool> UntilServingAsync()
    {
        foreach (var client in Cluster.Clients)
        {
            await UntilAsync($"{client.Endpoint} serves a put", () => ServesAsync(client));
        }

        var applied = (await LookAtLearnersAsync()).Max();
        await UntilAsync("the learners have caught up", async () => (await LookAtLearnersAsync()).All(slot => slot >= applied));
        await UntilAsync(
            "all nodes are ready",
            async () => (await Task.WhenAll(Cluster.Nodes.Select(node => node.ObstacleAsync()))).All(obstacle => obstacle is null));
        return Cluster.Nodes.All(node => node.IsRunning);
    }

    public async ValueTask DisposeAsync()
    {
        await Cluster.DisposeAsync();
        limits.ForEach(limit => limit.Dispose());
    }

    private static async Task<bool> ServesAsync(StoreClient client)
    {
        try
        {
            return await client.PutAsync("serves", "") > 0;
        }
        catch (RpcException)
        {
            return false;
        }
    }

    private Task<ulong[]> LookAtLearnersAsync() =>
        Task.WhenAll(Cluster.Of("learner").Select(async node => await node.LookAsync() is { Condition: "Ready" } it ? it.AppliedTo : 0));

    private Task UntilAsync(string what, Func<Task<bool>> holds) =>
        Cluster.UntilAsync(what, async () => Cluster.Nodes.Any(node => !node.IsRunning) || await holds());
}
