using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Backups;
using Paxos.Api.Files;
using Paxos.Backup.Etcd;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Deployment.Yaml;
using Paxos.Node.Protos;

namespace Paxos.Cli.Archives;

/// <summary><c>backup restore</c> and <c>backup export</c>. Both rebuild the state locally, and neither touches a cluster.</summary>
/// <remarks>
/// Both load a base backup from the archive, and replay the archived log up to the recovery point; a slot is a log index. <c>export</c>
/// writes the result as an etcd snapshot file. <c>restore</c> only prints the settings with which the learners of a new cluster (the nodes
/// that store the keys) repeat the same restore when they start.
/// </remarks>
internal static class RestoreCommands
{
    public static Command CreateRestore(CommandBinder binder)
    {
        var target = new Option<string?>("--target")
        {
            Description = "Writes the learners' restore settings to this new file.",
            HelpName = "FILE",
        };
        var command = new Command("restore", "Tests a restore locally, and prints the settings that restore a new cluster from it.")
        {
            target,
        };
        var pointArguments = new PointArguments(command);
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var point = pointArguments.Read(parsed, context.Environment);
            var path = parsed.GetValue(target);
            CheckIsNew("--target", path);
            var access = await arguments.ResolveAsync(parsed, context, cancellationToken);
            var clock = Stopwatch.StartNew();
            point = await arguments.CompleteAsync(point, parsed, context, cancellationToken);
            var (replay, id, pinnedPoint) = await ReplayAsync(access, point, context, cancellationToken);

            // The node settings that start with "begin" configure the restore source.
            var settings = new JsonObject { ["restoreFrom"] = $"{access.Location}#{pinnedPoint}" };
            (string Name, string? Path)[] files =
                [("beginKeyFile", access.KeyFile), ("beginCredentials", access.Credentials), ("beginCaFile", access.CaFile)];
            foreach (var file in files.Where(file => file.Path is not null))
            {
                settings[file.Name] = Path.GetFullPath(file.Path!);
            }

            if (path is not null)
            {
                await File.WriteAllTextAsync(path, YamlWriter.Write(settings), cancellationToken);
            }

            var document = ToJson(replay, id);
            document["settings"] = settings;
            context.Printer.Print(document, output =>
            {
                Table.WriteFacts(output, [.. Describe(replay, id, context), ("Took", $"{clock.Elapsed.TotalSeconds:0.0} s here")]);
                output.WriteLine("\nStart a new cluster with empty data folders, and give every learner these settings"
                    + (path is null ? $":\n\n{YamlWriter.Write(settings).TrimEnd()}" : $": {path}"));
                output.WriteLine("\nIn a PaxosCluster, give spec.bootstrap.fromBackup the archive's destination, and:\n");
                output.WriteLine($"clusterId: \"{id.ClusterId:x16}\"");
                output.Write(pinnedPoint.Timeline is { } timeline ? $"timeline: \"{timeline:x8}\"\n" : "");

                // In a pair, the archive may not have witnessed that time.
                output.WriteLine(point.Revision is not null || !replay.IsAlone
                    ? $"revision: \"{replay.State.Store.Revision}\""
                    : $"at: \"{replay.Date.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.fff'Z'}\"");
            });
        });
    }

    public static Command CreateExport(CommandBinder binder)
    {
        var file = new Argument<string>("FILE") { Description = "The new file." };
        var command = new Command("export", "Writes a recovery point as a snapshot file, which etcd's tools read.") { file };
        var pointArguments = new PointArguments(command);
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var point = pointArguments.Read(parsed, context.Environment);
            var path = parsed.GetRequiredValue(file);
            CheckIsNew("FILE", path);
            var access = await arguments.ResolveAsync(parsed, context, cancellationToken);
            point = await arguments.CompleteAsync(point, parsed, context, cancellationToken);
            var (replay, id, _) = await ReplayAsync(access, point, context, cancellationToken);
            var head = new SnapshotHead { ClusterId = id.ClusterId };
            await WriteAsync(path, BackupFile.LayOut(replay.State.Store.Snapshot()), head, context, cancellationToken);
            context.Printer.Print(
                ToJson(replay, id), output => Table.WriteFacts(output, [.. Describe(replay, id, context), ("File", path)]));
        });
    }

    public static void CheckIsNew(string name, string? path)
    {
        if (path is not null && (path.Length == 0 || Path.Exists(path) || !Directory.Exists(Path.GetDirectoryName(Path.GetFullPath(path)))))
        {
            throw CommandFailure.Usage($"{name} must be a new file in a folder that exists. It is '{PrintableText.FromText(path)}'.");
        }
    }

    // Also returns the recovery point pinned to a log slot, so that it selects the same state while the archive keeps growing.
    private static Task<(Replay Replay, HistoryId Id, RestorePoint Exact)> ReplayAsync(
        ArchiveAccess access, RestorePoint point, CommandContext context, CancellationToken cancellationToken) => ArchiveArguments.RunAsync(
        context,
        progress =>
        {
            using var archive = access.Open(context.Environment.ReadVariable, cancellationToken);
            var plan = RestorePlan.Make(archive, point, context.Environment.Time.GetUtcNow());
            var replay = Replay.Run(plan, progress, context.WriteWarning);
            var id = plan.History.Id;
            return (replay, id, new RestorePoint
            {
                ClusterId = id.ClusterId,
                Timeline = archive.ListHistories().Count(other => other.ClusterId == id.ClusterId) > 1 ? id.Timeline : null,
                Revision = point.Revision,
                Slot = replay.State.AppliedTo,
            });
        },
        cancellationToken);

    public static async Task WriteAsync(
        string path, BoltWriter file, SnapshotHead head, CommandContext context, CancellationToken cancellationToken)
    {
        var partialPath = $"{path}.part";
        var bytesLeft = file.Length;
        using var progress = new SlowProgress(context.Environment, () => $"Writing the file: {GoText.Size(bytesLeft)} left");
        try
        {
            File.Delete(partialPath);
            await using (var output = SnapshotFile.CreatePrivate(partialPath))
            {
                await foreach (var (bytes, remaining) in BackupFile.EncodeAsync(file, head))
                {
                    await output.WriteAsync(bytes, cancellationToken);
                    bytesLeft = remaining;
                    progress.Update();
                }

                output.Sync();
            }

            File.Move(partialPath, path);
            DiskSync.SyncName(path);
        }
        finally
        {
            File.Delete(partialPath);
        }
    }

    private static JsonObject ToJson(Replay replay, HistoryId id) => new()
    {
        ["clusterId"] = $"{id.ClusterId:x16}",
        ["timeline"] = $"{id.Timeline:x8}",
        ["date"] = Moment.Format(replay.CurrentAt),
        ["revision"] = replay.State.Store.Revision,
        ["keys"] = replay.State.Store.KeyCount,
        ["bytes"] = replay.State.Store.Bytes,
        ["authEnabled"] = replay.State.Store.Access.State.IsEnabled,
    };

    private static (string, string)[] Describe(Replay replay, HistoryId id, CommandContext context)
    {
        var store = replay.State.Store;
        var authentication = store.Access.State.IsEnabled
            ? "authentication is enabled"
            : "authentication is disabled, so the restored store is open to every client";
        var lag = replay.IsLagging ? $", or later up to {Moment.FormatNext(replay.Date)}: the replica lagged" : "";
        var localTime = TimeZoneInfo.ConvertTime(replay.CurrentAt, context.Environment.Time.LocalTimeZone);
        return
        [
            ("Cluster", $"{id}"),
            ("State of", $"{Moment.Format(replay.CurrentAt)}, which is {localTime:yyyy-MM-dd HH:mm:ss zzz} here{lag}"),
            ("Revision", $"{store.Revision}"),
            ("Keys", $"{store.KeyCount}; {GoText.Size(store.Bytes)} with their history"),
            ("Users", $"{store.Access.Users.Count}; {authentication}"),
            ("Made of", $"the backup {replay.Base.Title} and {replay.State.AppliedTo.Number - replay.Base.Slot.Number} slots of the log"),
        ];
    }
}
