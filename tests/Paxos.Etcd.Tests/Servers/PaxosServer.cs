using Paxos.Cli.Local;
using Paxos.Processes;

namespace Paxos.Etcd.Tests.Servers;

/// <summary>Our nodes: processes that each hold all four roles.</summary>
internal sealed class PaxosServer : IServer
{
    private const string AllRoles = "proposer,acceptor,learner,client";
    private const string Loopback = "127.0.0.1";

    private readonly ProcessCluster cluster;

    private PaxosServer(IReadOnlyList<LocalNode> nodes, string[] settings)
    {
        Endpoints = [.. nodes.Select(node => $"{Loopback}:{node.ClientPort}")];
        cluster = new ProcessCluster(
            ServerFolder.Create(), [.. nodes.Select(node => new NodePlace(node, Loopback, NodeUnderTest.Path))], settings);
    }

    /// <inheritdoc/>
    public string Endpoint => Endpoints[0];

    /// <summary>host:port of every node's API.</summary>
    public IReadOnlyList<string> Endpoints { get; }

    public ProcessCluster Cluster => cluster;

    /// <summary>The node of that number, on free ports.</summary>
    public static LocalNode Place(int number) =>
        new($"node{number}", AllRoles, FreePorts.Take(), FreePorts.Take(), FreePorts.Take(), HasDisk: true);

    /// <summary>Starts that many nodes, node1 and so on, and waits until all are ready.</summary>
    public static async Task<PaxosServer> StartAsync(int processes = 1, params string[] settings)
    {
        var server = new PaxosServer([.. Enumerable.Range(1, processes).Select(Place)], settings);
        try
        {
            server.cluster.StartMissing();
            await server.cluster.UntilReadyAsync();
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public Task<string> EvidenceAsync() => cluster.EvidenceAsync();

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => cluster.DisposeAsync();
}
