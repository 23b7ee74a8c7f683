using System.Diagnostics;
using Paxos.Administration.Connections;
using Paxos.Bench.Rounds;
using Paxos.Bench.Systems;
using Paxos.Processes;

namespace Paxos.Bench.Overload;

/// <summary>A cluster in which each process has a memory limit of its own.</summary>
internal sealed class LimitedCluster : IAsyncDisposable
{
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    private readonly List<MemoryCgroup> limits = [];
    private IMemberSystem? system;

    public string Name => system!.Name;

    public IReadOnlyList<IMember> Members => system!.Members;

    public IReadOnlyList<Endpoint> Endpoints => system!.Endpoints;

    /// <summary>The data folders of our nodes; none for etcd.</summary>
    public IReadOnlyList<string> DataFolders => [.. (system as PaxosCluster)?.Cluster.Nodes.Select(node => node.DataFolder) ?? []];

    /// <summary>The names of the processes that do not run.</summary>
    public IReadOnlyList<string> Ended => [.. Members.Where(member => member.ProcessId is null).Select(member => member.Name)];

    /// <summary>Starts a system, and returns when it answers.</summary>
    /// <param name="isApart">Whether our nodes have one role each.</param>
    /// <param name="limitOf">The limit in MiB of a process with these roles; etcd's members have none.</param>
    /// <exception cref="NotSupportedException">No cgroup can be made.</exception>
    public static async Task<LimitedCluster> StartAsync(
        string name, BenchArguments arguments, bool isApart, int quotaMebibytes, Func<string, int> limitOf, params string[] settings)
    {
        var cluster = new LimitedCluster();
        try
        {
            if (name == "etcd")
            {
                cluster.system = await EtcdCluster.StartAsync(
                    () => cluster.Limit(limitOf(string.Empty), arguments.Etcd ?? EtcdPrograms.Server),
                    $"--quota-backend-bytes={(long)quotaMebibytes << 20}");
                return cluster;
            }

            var program = await SystemStart.FindProgramAsync(name, arguments);
            cluster.system = await PaxosCluster.StartAsync(
                name,
                isApart ? new ClusterShape().Place() : PaxosCluster.PlaceCombined(),
                node => cluster.Limit(limitOf(node.Roles), program),
                [$"quotaMebibytes: {quotaMebibytes}", .. settings]);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts a member that does not run.</summary>
    /// <returns>The seconds until it is ready; null if it ends again, or does not become ready.</returns>
    public static async Task<double?> StartAsync(IMember member)
    {
        member.Start();
        return await UntilReadyAsync(member);
    }

    /// <summary>Starts all members that have ended, so that the next measurement has a whole cluster if it can.</summary>
    public Task ReviveAsync() => Task.WhenAll(Members.Where(member => member.ProcessId is null).Select(StartAsync));

    /// <summary>Waits until all processes together take less than a fifth of a core for a second, but not for ever.</summary>
    public async Task UntilIdleAsync()
    {
        var clock = Stopwatch.StartNew();
        var second = TimeSpan.FromSeconds(1);
        TimeSpan before;
        do
        {
            before = Sampling.ProcessorTimeOf(system!);
            await Task.Delay(second);
        }
        while (Sampling.ProcessorTimeOf(system!) - before > second / 5 && clock.Elapsed < ReadyTimeout);
    }

    public async ValueTask DisposeAsync()
    {
        if (system is not null)
        {
            await system.DisposeAsync();
        }

        limits.ForEach(limit => limit.Dispose());
    }

    private static async Task<double?> UntilReadyAsync(IMember member)
    {
        var clock = Stopwatch.StartNew();
        while (member.ProcessId is not null && clock.Elapsed < ReadyTimeout)
        {
            if (await member.IsReadyAsync())
            {
                return clock.Elapsed.TotalSeconds;
            }

            await Task.Delay(LookInterval);
        }

        return null;
    }

    private string Limit(int mebibytes, string program)
    {
        limits.Add(new MemoryCgroup(mebibytes, Path.GetFullPath(program)));
        return limits[^1].Program;
    }
}
