using System.Net;
using System.Net.Sockets;
using Paxos.Disk;
using Paxos.Disk.Storage;
using Paxos.Node.Backup.Restore;
using Paxos.Node.Disk.Linux;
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
        [("ZooKeeper", "version-2"), ("Consul", "raft/raft.db"), ("PostgreSQL", "PG_VERSION")];

    /// <param name="restored">The output of etcd's snapshot restore in the data folder; null if there is none.</param>
    /// <returns>Warnings about the data folder.</returns>
    /// <exception cref="DataFolderException">The data folder is another store's, or misses its volume.</exception>
    /// <exception cref="IOException">A port cannot be opened.</exception>
    public static List<string> Run(NodeOptions options, RestoredFolder? restored)
    {
        foreach (var socket in options.Listeners.Select(listener => listener.EndPoint).OfType<UnixDomainSocketEndPoint>())
        {
            RemoveIfStale(socket);
        }

        if (options.Data is not { } data)
        {
            return [];
        }

        var member = options.IsEtcd ? MemberFolder.At(data) : new MemberFolder(data);
        CheckMemberFolder(member, options.IsEtcd, restored);
        if (WasUsed(data))
        {
            return [];
        }

        List<string> warnings = [];
        if (OtherStores.FirstOrDefault(other => Path.Exists(Path.Combine(member.Parent, other.Path))) is ({ } store, var path))
        {
            var fact = $"The data folder {member.Parent} has data of {store} ({path}), which this node cannot read.";
            if (!options.IsEtcd)
            {
                throw new DataFolderException($"{fact} Give an empty or new folder.");
            }

            // etcd starts there too, and keeps to member/.
            warnings.Add($"{fact} It starts empty.");
        }

        UnusedVolume.Check(options, member.Parent, warnings);
        foreach (var listener in options.Listeners)
        {
            CheckPort(listener.EndPoint);
        }

        return warnings;
    }

    /// <summary>Whether a node has already initialized this data folder.</summary>
    public static bool WasUsed(string data) =>
        new[] { data, $"{data}/acceptor", $"{data}/learner" }.Any(folder => File.Exists($"{folder}/{SuperblockFile.Name}"));

    // At every start with etcd's flags, because etcd or a restore may have written newer data since the last one.
    private static void CheckMemberFolder(MemberFolder member, bool isEtcd, RestoredFolder? restored)
    {
        var isBeside = WasUsed(member.Parent);
        var isInside = WasUsed(member.Folder);
        var refusal = (isEtcd, member.HasEtcdFiles) switch
        {
            (false, _) when isBeside => null,
            (false, _) when isInside =>
                $"belongs to a node with etcd's flags. Start the node with those, or give {member.Folder} as the data folder.",
            (true, _) when isBeside => "belongs to a node with one role. Start that node with its own settings, or give another folder.",
            (true, true) when isInside && restored?.IsImportStarted != true =>
                $"has this node's data in member/, and beside it the files of {(restored is null ? "an etcd" : "a restore")}. "
                + "To continue with the node's data, move member/snap and member/wal away. " + (restored is null
                    ? "Data that applications wrote to that etcd exists only there."
                    : "To restore, stop all members, and replace the whole of member/ in each."),
            (_, true) when restored is null =>
                "has data of etcd (member/), which this node cannot read. To migrate: stop the clients, run 'etcdctl snapshot save FILE' "
                + "against etcd, and stop all its members. Then make each member a new folder with 'etcdutl snapshot restore FILE', "
                + "and start the nodes there with etcd's flags.",
            _ => null,
        };
        if (refusal is not null)
        {
            throw new DataFolderException($"The data folder {member.Parent} {refusal} Nothing was changed.");
        }
    }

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
