using System.Globalization;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Tls;

namespace Paxos.Cli.Local;

/// <summary>
/// The folder of a local cluster: <c>cluster.yaml</c>, <c>logs/NAME.log</c>, <c>pids/NAME</c>, and a folder <c>NAME</c> for each node with
/// data. Logs are outside the data folders, so that a node can recognise an empty disk.
/// </summary>
/// <param name="root">The folder as the user gave it: relative paths stay relative.</param>
internal sealed class LocalDirectory(string root, IReadOnlyList<LocalNode> layout)
{
    // This first line marks a cluster.yaml that paxosctl wrote. Without it the folder belongs to something else, and nothing in it is
    // changed.
    private const string ClusterFileHeader = "# Written by 'paxosctl local'; written anew at each start.";
    private const int TailLines = 20;

    public string Root => root;

    /// <summary>The file with the acceptors and every node's peer address.</summary>
    public string ClusterFile => ClusterFileIn(root);

    public string TlsRoot => Path.Combine(root, "tls");

    /// <summary>Exists while the cluster uses TLS. The certificates outlast it, so that clients can keep their CA.</summary>
    public string TlsMarker => Path.Combine(root, "tls-enabled");

    /// <summary>Null for a cluster in plaintext.</summary>
    public TlsFolder? Tls => File.Exists(TlsMarker) ? new(TlsRoot, TimeProvider.System) : null;

    /// <summary>The backup archive's settings, as YAML; empty if no archive is configured.</summary>
    public string ArchiveSettings => ReadSettings(ArchiveFile);

    /// <summary>The settings for replicating another cluster, as YAML; empty if there are none.</summary>
    public string ReplicaSettings => ReadSettings(ReplicaFile);

    private string ReplicaFile => Path.Combine(root, "replica.yaml");

    private string ArchiveFile => Path.Combine(root, "archive.yaml");

    // The restore settings. The file stays until the nodes are ready, so that an interrupted restore resumes at the next start.
    private string RestoreFile => Path.Combine(root, "begin-from.yaml");

    /// <summary>The client endpoints. With TLS they use the root user's certificate, in case authentication is enabled.</summary>
    public IReadOnlyList<Endpoint> Endpoints =>
    [
        .. layout.Select(node => node.ClientPort).OfType<int>()
            .Select(port => new Endpoint("127.0.0.1", port) { Settings = new(Tls?.ConnectAs(TlsFolder.RootUser)) }),
    ];

    public static string ClusterFileIn(string root) => Path.Combine(root, "cluster.yaml");

    public static bool IsWrittenByPaxosctl(string file) => File.Exists(file) && File.ReadLines(file).FirstOrDefault() == ClusterFileHeader;

    public static string PeerLine(LocalNode node) => $"  - {node.Name}=127.0.0.1:{node.PeerPort}";

    /// <summary>Whether any node has stored data here.</summary>
    public bool HasData => layout.Any(node => Directory.Exists(DataOf(node)));

    public string DataOf(LocalNode node) => Path.Combine(root, node.Name);

    public bool IsEmptied(LocalNode node) => !Directory.Exists(DataOf(node)) || !Directory.EnumerateFileSystemEntries(DataOf(node)).Any();

    /// <summary>The file with a node's standard output and error.</summary>
    public string LogOf(LocalNode node) => Path.Combine(root, "logs", $"{node.Name}.log");

    /// <exception cref="CommandFailure">The folder is another user's, or has files that paxosctl did not write.</exception>
    public void CheckIsOurs()
    {
        const string Advice = "Name an empty or new folder with --directory.";
        if (!Directory.Exists(root))
        {
            return;
        }

        if (!NativeMethods.IsWritable(root))
        {
            throw CommandFailure.Rejected($"'{root}' is read-only or another user's, so it is left alone. {Advice}");
        }

        // The cluster file is missing after a start that was interrupted, and where only the nodes' data folders were copied.
        var wasUsed = HasData || (File.Exists(Path.Combine(root, "lock")) && Directory.Exists(Path.Combine(root, "pids")));
        var foreignPath = File.Exists(ClusterFile) switch
        {
            true => IsWrittenByPaxosctl(ClusterFile) ? null : ClusterFile,
            false when wasUsed => null,
            false => Directory.EnumerateFileSystemEntries(root).FirstOrDefault(entry => Path.GetFileName(entry) != "lost+found"),
        };
        if (foreignPath is not null)
        {
            throw CommandFailure.Rejected($"'{foreignPath}' was not written by paxosctl, so '{root}' is left alone. {Advice}");
        }
    }

    /// <summary>Locks the folder for one command, and creates it where it is missing.</summary>
    /// <returns>The lock, which ends when it is disposed or the process exits.</returns>
    /// <exception cref="CommandFailure">Another command uses the folder, or paxosctl did not create it.</exception>
    public FileStream Lock()
    {
        CheckIsOurs();
        Directory.CreateDirectory(Path.Combine(root, "logs"));
        Directory.CreateDirectory(Path.Combine(root, "pids"));
        try
        {
            return new FileStream(Path.Combine(root, "lock"), FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (IOException exception)
        {
            throw CommandFailure.Rejected($"Another 'paxosctl local' is running in '{root}': {exception.Message}");
        }
    }

    /// <summary>
    /// Replaces the cluster file atomically. An unchanged file is not rewritten, so that nodes can restart on a full disk.
    /// </summary>
    public void WriteClusterFile()
    {
        var acceptors = layout.Where(node => node.IsAcceptor);
        string[] lines =
        [
            ClusterFileHeader,
            "acceptors:", .. acceptors.Select(PeerLine),
            "peers:", .. layout.Select(PeerLine),

            // The web UI may show keys, because the nodes listen only on loopback.
            "pageShowKeys: true",
            .. (ArchiveSettings + ReplicaSettings + ReadSettings(RestoreFile)).Split('\n', StringSplitOptions.RemoveEmptyEntries),
        ];
        if (File.Exists(ClusterFile) && File.ReadLines(ClusterFile).SequenceEqual(lines))
        {
            return;
        }

        var temporaryFile = $"{ClusterFile}.new";
        File.WriteAllLines(temporaryFile, lines);
        File.Move(temporaryFile, ClusterFile, overwrite: true);
    }

    /// <summary>Saves YAML settings that are added to the cluster file. An empty string deletes them.</summary>
    /// <param name="restoreSettings">The restore settings; null leaves them unchanged.</param>
    public void SetArchive(string archiveSettings, string? restoreSettings)
    {
        WriteSettings(ArchiveFile, archiveSettings);
        WriteSettings(RestoreFile, restoreSettings);
    }

    /// <summary>Saves <see cref="ReplicaSettings"/>.</summary>
    public void SetReplica(string settings) => WriteSettings(ReplicaFile, settings);

    /// <summary>The recorded process id of a node; null if there is none.</summary>
    public int? RecordedPid(LocalNode node) =>
        File.Exists(PidFileOf(node))
        && int.TryParse(File.ReadAllText(PidFileOf(node)).Trim(), CultureInfo.InvariantCulture, out var pid)
        && pid > 0
            ? pid
            : null;

    public void RecordPid(LocalNode node, int pid) =>
        File.WriteAllText(PidFileOf(node), pid.ToString(CultureInfo.InvariantCulture) + "\n");

    public void DeletePid(LocalNode node) => File.Delete(PidFileOf(node));

    /// <summary>Starts a new log for a node, and keeps the previous one beside it.</summary>
    public void RotateLog(LocalNode node)
    {
        var log = LogOf(node);
        if (File.Exists(log))
        {
            File.Move(log, $"{log}.previous", overwrite: true);
        }
    }

    public IReadOnlyList<string> LogTail(LocalNode node, int lines = TailLines)
    {
        if (!File.Exists(LogOf(node)))
        {
            return [];
        }

        var tail = new Queue<string>(lines);
        foreach (var line in File.ReadLines(LogOf(node)))
        {
            if (tail.Count == lines)
            {
                tail.Dequeue();
            }

            tail.Enqueue(line);
        }

        return [.. tail];
    }

    /// <summary>Deletes the nodes' data and logs, and nothing else in the folder.</summary>
    /// <exception cref="CommandFailure">The folder has data but no cluster file of paxosctl.</exception>
    public void DeleteData()
    {
        var folders = layout.Select(DataOf).Append(Path.Combine(root, "logs")).Where(Directory.Exists).ToArray();
        if (!File.Exists(ClusterFile) && HasData)
        {
            throw CommandFailure.Rejected(
                $"'{root}' has no cluster.yaml that paxosctl wrote, so its data is not deleted. Delete the data yourself, "
                + "or name another folder with --directory.");
        }

        foreach (var folder in folders)
        {
            Directory.Delete(folder, recursive: true);
        }

        Directory.CreateDirectory(Path.Combine(root, "logs"));
    }

    private static string ReadSettings(string file) => File.Exists(file) ? File.ReadAllText(file) : "";

    private static void WriteSettings(string file, string? settings)
    {
        if (settings == "")
        {
            File.Delete(file);
        }
        else if (settings is not null && settings != ReadSettings(file))
        {
            File.WriteAllText(file, settings);
        }
    }

    private string PidFileOf(LocalNode node) => Path.Combine(root, "pids", node.Name);
}
