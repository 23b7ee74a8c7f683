using Paxos.Processes;
using Paxos.Processes.Isolation;
using Paxos.Processes.Load;

namespace Paxos.Chaos.Aging;

/// <summary>Three combined nodes that begin with an old release, and take on TLS, users and an archive as these come.</summary>
internal sealed class AgedCluster
{
    private const string FirstWithTls = "0.4.0";
    private const string FirstWithArchive = "0.5.0";
    private const int Mebibytes = 256;

    // Small files make a cluster go through the snapshots and segments of months in an hour.
    private static readonly string[] SmallFiles = ["journalSegmentMebibytes: 4", "snapshotMebibytes: 4"];

    private readonly Progress progress;
    private readonly List<string> settings = ["replaceAfterSeconds: 1"];
    private bool nodesHaveTls;
    private bool clientsHaveTls;
    private int rolls;

    public AgedCluster(string folder, Undo undo, Progress progress)
    {
        this.progress = progress;
        Archive = Directory.CreateDirectory(Path.Combine(folder, "archive")).FullName;
        Processes = Place(Path.Combine(folder, "cluster"), () => Limit(undo), SmallFiles);
        undo.Add("the nodes", () => Processes.DisposeAsync().AsTask());
    }

    public ProcessCluster Processes { get; }

    public string Archive { get; }

    /// <summary>Three combined nodes with TLS, which do not run yet.</summary>
    public static ProcessCluster Place(string folder, Func<string> program, params string[] settings) =>
        new(folder, [.. ClusterShape.PlaceCombined(3).Select(node => new NodePlace(node, "127.0.0.1", program()))], hasTls: true, settings);

    /// <summary>New connections to all nodes, as root once there is TLS.</summary>
    public FailoverRoute Connect() =>
        new(Processes.Clients.Select(client => client.Endpoint), clientsHaveTls ? Processes.Tls!.As("root") : null);

    /// <summary>Starts the cluster, and upgrades it until it runs the node under test within its memory limit.</summary>
    public async Task GrowUpAsync(StandingKeys keys, CancellationToken cancellationToken)
    {
        var limited = Processes.Nodes.ToDictionary(node => node, node => node.Program);
        foreach (var version in Releases.Rollable)
        {
            cancellationToken.ThrowIfCancellationRequested();
            progress.Say($"Building version {version}, unless that was done before.");
            var program = await Releases.BuildNodeAsync(version);
            await (version == Releases.Rollable[0] ? StartAsync(program) : RollAsync($"to {version}", node => node.Program = program));
            await AdoptFeaturesAsync(version);
            using var route = Connect();
            await keys.WriteAsync(route, version);
        }

        await RollAsync("to this version", node => node.Program = limited[node]);
    }

    private static string Limit(Undo undo)
    {
        var cgroup = new MemoryCgroup(Mebibytes, NodeUnderTest.Path);
        undo.Add("a node's cgroup", () => Task.Run(cgroup.Dispose));
        return cgroup.Program;
    }

    private async Task StartAsync(string program)
    {
        foreach (var node in Processes.Nodes)
        {
            node.Program = program;
            Processes.Configure(node, certificates: null);
            node.Start();
        }

        await Processes.UntilReadyAsync();
    }

    private async Task AdoptFeaturesAsync(string version)
    {
        switch (version)
        {
            case FirstWithTls:
                const string AllowPlain = "allowPlain: [client, peer, web]";
                nodesHaveTls = true;
                settings.Add(AllowPlain);
                await RollAsync("to TLS beside plaintext");
                await Task.WhenAll(Processes.Nodes.Select(UntilPeersHaveTlsAsync));
                clientsHaveTls = true;
                settings.Remove(AllowPlain);
                settings.Add("clientCertAuth: true");
                await RollAsync("to TLS alone");
                await Processes.EnableUsersAsync();
                break;
            case FirstWithArchive:
                settings.AddRange([$"archive: {Archive}", $"archiveKeep: {Curve.ArchiveKeep.TotalHours}h"]);
                await RollAsync("to an archive");
                break;
        }
    }

    private Task UntilPeersHaveTlsAsync(ClusterNode node) =>
        Processes.UntilAsync($"{node.Name} has TLS links only", async () => await node.LookAsync() is { PlainPeerConnections: 0 });

    private async Task RollAsync(string what, Action<ClusterNode>? change = null)
    {
        using var route = Connect();
        var summary = await Round.RunAsync($"roll{++rolls}", route, seed: (ulong)rolls, async load =>
        {
            foreach (var node in Processes.Nodes)
            {
                await node.StopAsync();
                change?.Invoke(node);
                Processes.Configure(node, nodesHaveTls ? Processes.Tls : null, settings);
                node.Start();
                await Processes.UntilReadyAsync();
                await load.UntilAcknowledgedAsync(50, load.Now);
            }
        });
        progress.Say($"Rolled {what}: {summary}");
    }
}
