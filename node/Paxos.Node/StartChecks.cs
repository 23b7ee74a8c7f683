using System.Net;
using System.Net.Sockets;
using Paxos.Node.Disk;
using Paxos.Node.Disk.Storage;
using Paxos.Node.Settings;

namespace Paxos.Node;

/// <summary>
/// Checks that come before a node's first write. The first start binds the data folder to the node's name, so one that is going to fail
/// must not get that far.
/// </summary>
internal static class StartChecks
{
    // Files of other kinds are no obstacle: people keep a node's settings and its log beside its data.
    private static readonly (string Store, string Path)[] OtherStores =
        [("etcd", "member/snap"), ("ZooKeeper", "version-2"), ("Consul", "raft"), ("PostgreSQL", "PG_VERSION")];

    /// <exception cref="DataFolderException">The data folder is another store's.</exception>
    /// <exception cref="IOException">A port cannot be opened.</exception>
    public static void Run(NodeOptions options)
    {
        if (options.Data is not { } data || WasUsed(data))
        {
            return;
        }

        if (OtherStores.FirstOrDefault(other => Path.Exists(Path.Combine(data, other.Path))) is ({ } store, var path))
        {
            throw new DataFolderException(
                $"The data folder {data} has data of {store} ({path}), which this node cannot read. Give an empty or new folder.");
        }

        foreach (var port in options.ClientPorts.Prepend(options.PeerPort).Prepend(options.WebPort))
        {
            CheckPort(new IPEndPoint(options.ListenAddress, port));
        }
    }

    private static bool WasUsed(string data) =>
        new[] { data, $"{data}/acceptor", $"{data}/learner" }.Any(folder => File.Exists($"{folder}/{SuperblockFile.Name}"));

    private static void CheckPort(IPEndPoint endpoint)
    {
        try
        {
            using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(endpoint);
        }
        catch (SocketException failure)
        {
            throw new IOException($"Failed to bind to address {endpoint}: {failure.Message.ToLowerInvariant()}.", failure);
        }
    }
}
