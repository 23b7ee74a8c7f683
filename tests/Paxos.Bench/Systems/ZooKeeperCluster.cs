using System.Diagnostics;
using System.Globalization;
using Paxos.Cli.CommandLine;

namespace Paxos.Bench.Systems;

/// <summary>Three servers of Debian's ZooKeeper, with its own defaults: each syncs its log before it votes.</summary>
internal sealed class ZooKeeperCluster : ISystem
{
    /// <summary>What the tables call it.</summary>
    public const string SystemName = "zookeeper";

    private const string Jars = "/usr/share/java";
    private const string Jar = $"{Jars}/zookeeper.jar";
    private const int Members = 3;

    private readonly string folder = SystemStart.NewFolder();
    private readonly Process[] processes;

    /// <summary>Starts them. Their clients wait until they serve.</summary>
    public ZooKeeperCluster()
    {
        var ids = Enumerable.Range(1, Members).ToArray();
        var servers = ids.Select(id => $"server.{id}=127.0.0.1:{FreePorts.Take()}:{FreePorts.Take()}").ToArray();
        Endpoints = [.. ids.Select(_ => new Endpoint("127.0.0.1", FreePorts.Take()))];
        processes = [.. ids.Select(id => Start(id, servers))];
    }

    /// <summary>Whether the server and the client's library are there.</summary>
    public static bool IsInstalled => File.Exists(Jar) && ZooKeeperSession.IsInstalled;

    /// <summary>The version of its server.</summary>
    public static string Version => Path.GetFileNameWithoutExtension(Directory.GetFiles(Jars, "zookeeper-?.*.jar").FirstOrDefault(Jar));

    /// <inheritdoc/>
    public string Name => SystemName;

    /// <inheritdoc/>
    public IReadOnlyList<Endpoint> Endpoints { get; }

    /// <inheritdoc/>
    public IReadOnlyList<int> ProcessIds => [.. processes.Select(process => process.Id)];

    /// <inheritdoc/>
    public Task<double> AllocatedBytesAsync() => Task.FromResult(double.NaN);

    /// <inheritdoc/>
    public Task WithoutLeaderAsync(Func<IReadOnlyList<Endpoint>, Task> meanwhile) =>
        throw new InvalidOperationException("Only the part requests measures ZooKeeper.");

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var process in processes)
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }

        Directory.Delete(folder, recursive: true);
    }

    private Process Start(int id, IEnumerable<string> servers)
    {
        var data = Directory.CreateDirectory(Path.Combine(folder, $"server{id}")).FullName;
        var settings = Path.Combine(data, "zoo.cfg");
        File.WriteAllText(Path.Combine(data, "myid"), id.ToString(CultureInfo.InvariantCulture));
        File.WriteAllLines(
            settings,
            [
                "tickTime=2000", "initLimit=10", "syncLimit=5", $"dataDir={data}", "admin.enableServer=false",
                "clientPortAddress=127.0.0.1", $"clientPort={Endpoints[id - 1].Port}", .. servers,
            ]);

        // Debian's jar brings no logger, and would warn of that.
        return Process.Start(
            "java", ["-cp", $"{Jars}/slf4j-nop.jar:{Jar}", "org.apache.zookeeper.server.quorum.QuorumPeerMain", settings]);
    }
}
