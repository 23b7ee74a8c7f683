using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Api.Backups;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Output;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary><c>snapshot status</c>, with the output of etcdutl 3.6. It needs no cluster.</summary>
internal static class SnapshotStatus
{
    public static Command Create(CommandBinder binder)
    {
        var file = Operand.Create("FILE", "A snapshot of this store or of etcd.");
        var skipsHash = new Option<bool>("--skip-hash-check") { Description = "Skips the snapshot's hash check." };
        var command = new EtcdctlCommand("status", "Checks a snapshot, and shows its hash, revision, keys and size.") { file, skipsHash };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            await using var snapshot = File.OpenRead(parsed.GetValue(file) is { Length: > 0 } path
                ? path
                : throw EtcdctlFailure.BadArguments("snapshot status requires exactly one argument"));
            var index = SavedSnapshot.Read(snapshot, checksHash: !parsed.GetValue(skipsHash), context, cancellationToken);
            if (!SnapshotTrailer.IsPresent(snapshot))
            {
                context.WriteWarning("The file ends without a hash, so only its structure was checked. To restore it, give "
                    + "--skip-hash-check to 'etcdutl snapshot restore' or 'paxosctl snapshot copy'.");
            }

            if (index.HasUsers)
            {
                context.WriteError(
                    $"The snapshot has {index.Users.Count} users and {index.Roles.Count} roles; authentication is "
                    + (index.RequiresLogin ? "enabled." : "disabled."));
            }

            index.DescribeOmissions().ToList().ForEach(context.WriteWarning);
            Print(index, printer);
        });
    }

    private static void Print(BackupIndex index, EtcdctlPrinter printer)
    {
        string[] cells =
            [$"{index.Checksum:x}", $"{index.Head.Revision}", $"{index.Keys.Count}", GoText.Size(index.Bytes), index.StorageVersion];
        printer.Print(
            () => new JsonObject
            {
                ["hash"] = index.Checksum,
                ["revision"] = index.Head.Revision,
                ["totalKey"] = index.Keys.Count,
                ["totalSize"] = index.Bytes,
                ["version"] = index.StorageVersion,
            },
            () => printer.Output.WriteLine(string.Join(", ", cells)),
            fields =>
            {
                fields.Add("Hash", index.Checksum);
                fields.Add("Revision", index.Head.Revision);
                fields.Add("Keys", index.Keys.Count);
                fields.Add("Size", index.Bytes);
                fields.Add("Version", index.StorageVersion);
            },
            () => FramedTable.Write(printer.Output, ["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE", "VERSION"], [cells]));
    }
}
