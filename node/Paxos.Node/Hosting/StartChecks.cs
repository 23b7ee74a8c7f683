using System.Net;
using System.Net.Sockets;
using Paxos.Node.Backup.Restore;
using Paxos.Node.Disk;
using Paxos.Node.Disk.Storage;
using Paxos.Node.Settings;

namespace Paxos.Node.Hosting;

/// <summary>
/// Checks that come before a node's first write. The first start binds the data folder to the node's name, so one that is going to fail
/// must not get that far.
/// </summary>
internal static class StartChecks
{
    // Paths that identify another database's folder. Other files are allowed: users keep settings and logs beside the data.
    private static readonly (string Store, string Path)[] OtherStores =
        [("ZooKeeper", "version-2"), ("Consul", "raft"), ("PostgreSQL", "PG_VERSION")];

    /// <param name="restored">The output of etcd's snapshot restore in the data folder; null if there is none.</param>
    /// <exception cref="DataFolderException">The data folder is another store's, or misses its volume.</exception>
    /// <exception cref="IOException">A port cannot be opened.</exception>
    public static void Run(NodeOptions options, RestoredFolder? restored)
    {
        foreach (var socket in options.Listeners.Select(listener => listener.EndPoint).OfType<UnixDomainSocketEndPoint>())
        {
            RemoveIfStale(socket);
        }

        if (options.Data is not { } data)
        {
            return;
        }

        // With etcd's flags, check at every start: etcd or a restore may have written newer data since the last run.
        var hasEtcdData = Path.Exists($"{data}/member/snap") || Path.Exists($"{data}/member/wal");
        if (options.IsEtcd && hasEtcdData && WasUsed(data) && restored?.IsImportStarted != true)
        {
            throw new DataFolderException(
                $"The data folder {data} has this node's data, "
                + $"and beside it member/ from {(restored is null ? "an etcd that was started there" : "a restore")}. "
                + "Nothing was changed. To continue with the node's data, move member/ away. " + (restored is null
                    ? "Data that applications wrote to that etcd exists only in member/."
                    : "To restore, stop all members, and give each a data folder that contains only the restored member/ folder."));
        }

        if (restored is null && hasEtcdData && !WasUsed(data))
        {
            throw new DataFolderException(
                $"The data folder {data} has data of etcd (member/), which this node cannot read. Nothing was changed. To migrate: "
                + "stop the clients, run 'etcdctl snapshot save FILE' against etcd, stop all its members, "
                + "start each node with an empty or new folder, and run 'paxosctl --endpoints HOST:PORT snapshot restore FILE' once. "
                + "A node started with etcd's flags also accepts a folder made by 'etcdutl snapshot restore'.");
        }

        if (WasUsed(data))
        {
            return;
        }

        if (OtherStores.FirstOrDefault(other => Path.Exists(Path.Combine(data, other.Path))) is ({ } store, var path))
        {
            throw new DataFolderException(
                $"The data folder {data} has data of {store} ({path}), which this node cannot read. Give an empty or new folder.");
        }

        UnusedVolume.Check(options, data);
        foreach (var listener in options.Listeners)
        {
            CheckPort(listener.EndPoint);
        }
    }

    /// <summary>Whether a node has already initialized this data folder.</summary>
    public static bool WasUsed(string data) =>
        new[] { data, $"{data}/acceptor", $"{data}/learner" }.Any(folder => File.Exists($"{folder}/{SuperblockFile.Name}"));

    // Removes the socket file that a killed process left behind. A non-empty file, or a socket in use, is kept.
    private static void RemoveIfStale(UnixDomainSocketEndPoint endpoint)
    {
        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified) { Blocking = false };
            try
            {
                socket.Connect(endpoint);
            }
            catch (SocketException failure) when (failure.SocketErrorCode == SocketError.ConnectionRefused
                && new FileInfo(endpoint.ToString()) is { Exists: true, Length: 0 })
            {
                File.Delete(endpoint.ToString());
            }
        }
        catch (Exception failure) when (failure is SocketException or UnauthorizedAccessException)
        {
            // There is no such file, or opening the port will say what is wrong with it.
        }
    }

    private static void CheckPort(EndPoint endpoint)
    {
        try
        {
            // Only for Tcp does the runtime set SO_REUSEADDR, without which the closed connections of a former process block the port.
            var protocol = endpoint is IPEndPoint ? ProtocolType.Tcp : ProtocolType.Unspecified;
            using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, protocol);
            socket.Bind(endpoint);
        }
        catch (SocketException failure)
        {
            throw new IOException($"Failed to bind to address {endpoint}: {failure.Message.ToLowerInvariant()}.", failure);
        }
    }
}
