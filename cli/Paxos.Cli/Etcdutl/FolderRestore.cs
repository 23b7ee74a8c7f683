using System.CommandLine;
using System.Text;
using Paxos.Administration.Failures;
using Paxos.Api.Backups;
using Paxos.Api.Files;
using Paxos.Backup.Etcd;
using Paxos.Backup.Storage;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Etcdctl;
using Paxos.Cli.Etcdctl.Snapshots;
using Paxos.Cli.Failures;

namespace Paxos.Cli.Etcdutl;

/// <summary><c>etcdutl snapshot restore</c>: makes a data folder from which a node with etcd's flags forms a new cluster.</summary>
internal sealed class FolderRestore
{
    private const string DefaultUrl = "http://localhost:2380";

    private readonly Option<string> data = Text("--data-dir", "A new or empty folder; NAME.etcd unless given.");
    private readonly Option<string> name = Text("--name", "This member's name.", "default");
    private readonly Option<string> cluster = Text("--initial-cluster", "All members, as NAME=URL.", $"default={DefaultUrl}");
    private readonly Option<string> urls = Text("--initial-advertise-peer-urls", "This member's peer URLs.", DefaultUrl);
    private readonly Option<long> bump = new("--bump-revision") { Description = "Added to the snapshot's revision." };
    private readonly Option<bool> marksCompacted = new("--mark-compacted") { Description = "Drops the history; needed with a bump." };
    private readonly Option<bool> skipsHash = SavedSnapshot.CreateSkipHashOption();

    public Command Create(CommandBinder offline)
    {
        var file = Operand.Create("FILE", "A snapshot of this store or of etcd.");
        var command = new EtcdctlCommand("restore", "Makes a member's data folder from a snapshot.")
        {
            file, data, name, cluster, urls, bump, marksCompacted, skipsHash,
            Text("--initial-cluster-token", "No effect: a restored cluster always gets a new id."),
            Text("--wal-dir", "No effect: the journal is in the data folder."),
            Text("--initial-memory-map-size", "No effect: no file is mapped."),
        };
        return offline.Bind(command, async (parsed, context, _, cancellationToken) =>
        {
            var manifest = new RestoreManifest(ReadBump(parsed), ReadMembers(parsed));
            var folder = ReadFolder(parsed);
            await using var snapshot = File.OpenRead(parsed.GetValue(file) is { Length: > 0 } path
                ? path
                : throw EtcdctlFailure.BadArguments("snapshot restore requires exactly one argument"));
            var index = SavedSnapshot.ReadForRestore(snapshot, checksHash: !parsed.GetValue(skipsHash), context, cancellationToken);
            await WriteAsync(snapshot, manifest, folder, cancellationToken);
            context.WriteError($"Restored {index.Keys.Count} keys of revision {index.Head.Revision} to {folder}.");
        });
    }

    private static Option<string> Text(string name, string description, string defaultValue = "") =>
        new(name) { Description = description, HelpName = "TEXT", DefaultValueFactory = _ => defaultValue };

    // The manifest comes last. A node refuses the folder without it, and so neither loads half a copy nor starts empty.
    private static async Task WriteAsync(FileStream snapshot, RestoreManifest manifest, string folder, CancellationToken cancellationToken)
    {
        var member = $"{folder}/member";
        FolderStore.CreateFolder($"{member}/snap");
        using var text = new MemoryStream(Encoding.UTF8.GetBytes(manifest.Format()));
        await CopyAsync(snapshot, $"{member}/snap/db", cancellationToken);
        await CopyAsync(text, $"{member}/{RestoreManifest.FileName}", cancellationToken);
    }

    private static async Task CopyAsync(Stream source, string path, CancellationToken cancellationToken)
    {
        await using var target = SnapshotFile.CreatePrivate(path);
        source.Position = 0;
        await source.CopyToAsync(target, cancellationToken);
        target.Sync();
        DiskSync.SyncName(path);
    }

    private string ReadFolder(ParseResult parsed)
    {
        var folder = Path.GetFullPath(parsed.GetValue(data) is { Length: > 0 } given ? given : $"{parsed.GetValue(name)}.etcd");
        var entries = Directory.Exists(folder) ? Directory.EnumerateFileSystemEntries(folder) : [];
        return entries.All(entry => Path.GetFileName(entry) == "lost+found")
            ? folder
            : throw CommandFailure.Rejected($"data-dir \"{folder}\" not empty. Move it away, or name another folder.");
    }

    private long ReadBump(ParseResult parsed) => parsed.GetValue(bump) switch
    {
        (< 0 or > SnapshotFile.RevisionMax) and var wrong =>
            throw EtcdctlFailure.BadArguments($"--bump-revision must be 0 to {SnapshotFile.RevisionMax}. It is {wrong}."),
        var number when parsed.GetValue(marksCompacted) == (number > 0) => number,
        _ => throw EtcdctlFailure.BadArguments("--mark-compacted and a --bump-revision above 0 need each other. Give both or neither."),
    };

    private List<(string Name, string Url)> ReadMembers(ParseResult parsed)
    {
        var list = parsed.GetRequiredValue(cluster);
        var ownName = parsed.GetRequiredValue(name);
        var ownUrls = parsed.GetRequiredValue(urls);
        return RestoreManifest.ParseMembers(list) is { } members && ownUrls.Split(',').Any(url => members.Contains((ownName, url)))
            ? [.. members.DistinctBy(member => member.Name).OrderBy(member => member.Name, StringComparer.Ordinal)]
            : throw CommandFailure.Rejected(
                "--initial-cluster must be a list of NAME=URL that has this member's --name and --initial-advertise-peer-urls, "
                + $"{ownName}={ownUrls}. It is \"{list}\".");
    }
}
