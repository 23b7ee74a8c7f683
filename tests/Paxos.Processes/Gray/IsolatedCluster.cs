using Grpc.Core;
using Paxos.Cli.Local;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes.Isolation;
using Paxos.Processes.Slowness;

namespace Paxos.Processes.Gray;

/// <summary>One process of an <see cref="IsolatedCluster"/>.</summary>
/// <param name="Client">Null if it serves no clients.</param>
internal sealed record IsolatedMember(
    string Name, NodeNetwork Network, int PeerPort, int ProcessId, StoreClient? Client, Func<Task<bool>> LeadsAsync);

/// <summary>A running cluster of ours or of etcd with the default timings, each process in a network namespace of its own.</summary>
internal sealed class IsolatedCluster : IAsyncDisposable
{
    private readonly Undo undo = new(new Progress(Console.Error));
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-isolated-").FullName;
    private readonly List<IsolatedMember> members = [];
    private IReadOnlyList<NodeNetwork> networks = [];

    public IReadOnlyList<IsolatedMember> Members => members;

    public IEnumerable<IsolatedMember> Serving => members.Where(member => member.Client is not null);

    /// <summary>Our nodes; null for etcd.</summary>
    public ProcessCluster? Nodes { get; private set; }

    /// <summary>Lays out our nodes; none runs yet.</summary>
    public async Task<ProcessCluster> PlaceAsync(string program, IReadOnlyList<LocalNode> layout, bool hasTls, params string[] settings)
    {
        networks = await Networks.MakeAsync(layout.Count, undo);
        var places = new List<NodePlace>();
        foreach (var (node, network) in layout.Zip(networks))
        {
            var script = await WriteLauncherAsync(network, program, $"--listen-address {network.Address}");
            places.Add(new NodePlace(node, network.Address, script));
        }

        var cluster = Nodes = new ProcessCluster(MakeFolder("cluster"), places, hasTls, settings);
        undo.Add("the nodes", () => cluster.DisposeAsync().AsTask());
        return cluster;
    }

    public async Task StartAsync(string program, bool isCombined, bool hasTls = false, bool hasArchive = false)
    {
        var layout = isCombined ? ClusterShape.PlaceCombined(3) : new ClusterShape().Place();
        string[] archive = hasArchive ? [$"archive: {MakeFolder("archive")}"] : [];

        // The benchmark also runs the last release, whose clusters are open without being asked.
        var knowsInsecure = (await Command.RunAsync(folder, program, "--help")).Contains("--insecure ", StringComparison.Ordinal);
        string[] access = hasTls ? ["clientCertAuth: true"] : knowsInsecure ? ["insecure: true"] : [];
        var cluster = await PlaceAsync(program, layout, hasTls, [.. archive, .. access]);
        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        members.AddRange(cluster.Nodes.Select((node, index) => new IsolatedMember(
            node.Name,
            networks[index],
            layout[index].PeerPort,
            node.ProcessId,
            cluster.Clients.SingleOrDefault(client => client.Endpoint == $"{node.Host}:{node.ClientPort}"),
            async () => node.Holds("proposer") && await node.LookAsync() is { ProposerState: "Leading" })));
    }

    public async Task StartEtcdAsync(string program)
    {
        networks = await Networks.MakeAsync(3, undo);
        var cluster = networks
            .Select((network, index) =>
                new EtcdMember($"member{index}", $"{folder}/member{index}", [.. network.Enter, program]) { Host = network.Address })
            .ToArray();
        foreach (var (etcd, network) in cluster.Zip(networks))
        {
            etcd.StartIn(cluster);
            var client = new StoreClient(etcd.Host, etcd.ClientPort, StoreClient.LongTimeout);
            undo.Add(etcd.Name, () => StopAsync(etcd, client));
            members.Add(new IsolatedMember(etcd.Name, network, etcd.PeerPort, etcd.ProcessId, client, () => EtcdLeadsAsync(client)));
        }

        foreach (var member in members)
        {
            await Wait.UntilAsync($"{member.Name} serves", () => ServesAsync(member, TimeSpan.FromSeconds(1)));
        }
    }

    /// <summary>Whether a put and then a linearizable get succeed, each in time.</summary>
    public static async Task<bool> ServesAsync(IsolatedMember member, TimeSpan timeout)
    {
        using var caller = new StoreCaller(member.Client!.Another(timeout), timeout);
        try
        {
            var revision = await caller.PutAsync(member.Name);
            return (await caller.GetAsync(member.Name)).Kvs is [var read] && read.ModRevision >= revision
                ? true
                : throw new InvalidOperationException($"{member.Name} does not return its put of revision {revision}.");
        }
        catch (RpcException)
        {
            return false;
        }
    }

    /// <returns>Null if none of the others leads.</returns>
    public async Task<IsolatedMember?> FindLeaderAsync(IsolatedMember? except = null)
    {
        foreach (var member in members.Where(member => member != except))
        {
            if (await member.LeadsAsync())
            {
                return member;
            }
        }

        return null;
    }

    public async ValueTask DisposeAsync()
    {
        await undo.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    private static async Task<bool> EtcdLeadsAsync(StoreClient client)
    {
        var deadline = DateTime.UtcNow + StoreClient.LongTimeout;
        var status = await new Maintenance.MaintenanceClient(client.Channel).StatusAsync(new StatusRequest(), deadline: deadline);
        return status.Leader == status.Header.MemberId;
    }

    private static async Task StopAsync(EtcdMember etcd, StoreClient client)
    {
        client.Dispose();
        await etcd.KillAsync();
        etcd.Dispose();
    }

    private string MakeFolder(string name) => Directory.CreateDirectory(Path.Combine(folder, name)).FullName;

    private async Task<string> WriteLauncherAsync(NodeNetwork network, string program, string arguments)
    {
        var script = Path.Combine(folder, $"{network.Address}.sh");
        await File.WriteAllTextAsync(script, $"#!/bin/sh\nexec {string.Join(' ', network.Enter)} '{program}' \"$@\" {arguments}\n");
        await Shell.RunAsync("chmod", "u+x", script);
        return script;
    }
}
