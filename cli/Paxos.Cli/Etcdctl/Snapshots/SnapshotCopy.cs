using System.CommandLine;
using Paxos.Administration.Reporting;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Backup.Reading;
using Paxos.Cli.Archives;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary><c>snapshot copy</c>: writes the state that a restore would load as a new file, with a hash and without history.</summary>
/// <remarks>
/// Leaving out the users is a property of a file, and no setting of the nodes. A setting would stay in their configuration, and open the
/// store again at the next restore.
/// </remarks>
internal static class SnapshotCopy
{
    public static Command Create(CommandBinder offline)
    {
        var source = new Argument<string>("FILE") { Description = "A snapshot of this store or of etcd." };
        var target = new Argument<string>("NEW") { Description = "The new file." };
        var skipsUsers = new Option<bool>("--without-users")
        {
            Description = "Leaves out users and roles, and disables authentication: for tests, or when root's password is lost.",
        };
        var skipsHash = SavedSnapshot.CreateSkipHashOption();
        var command = new Command("copy", "Copies a snapshot's keys, revisions and leases to a new file, for a restore.")
        {
            source, target, skipsUsers, skipsHash,
        };
        return offline.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var path = parsed.GetRequiredValue(target);
            RestoreCommands.CheckIsNew(target.Name, path);
            await using var file = File.OpenRead(parsed.GetRequiredValue(source));
            var index = SavedSnapshot.ReadForRestore(file, !parsed.GetValue(skipsHash), context, cancellationToken, keepsHistory: true);
            if (parsed.GetValue(skipsUsers) && index.HasUsers)
            {
                LeaveOutUsers(index, context);
            }

            var store = await ArchiveArguments.RunAsync(
                context,
                progress => SavedSnapshot.Decode(file, () => EtcdImport.Load(index, progress, ScratchValues.CreateSpill()).Store),
                cancellationToken);
            var head = new SnapshotHead { ClusterId = index.Head.ClusterId, RescuedSlot = index.Head.RescuedSlot };
            await RestoreCommands.WriteAsync(path, BackupFile.LayOut(store.Snapshot()), head, context, cancellationToken);
            context.Printer.PrintMessage($"Copied {store.KeyCount} keys of revision {store.Revision} to {PrintableText.FromText(path)}.");
        });
    }

    private static void LeaveOutUsers(BackupIndex index, CommandContext context)
    {
        context.WriteWarning($"The snapshot's {index.Users.Count} users and {index.Roles.Count} roles are left out. Give the new "
            + "cluster --initial-root-password-file, or whoever reaches a client port can read and write every key.");
        index.Users.Clear();
        index.Roles.Clear();
        index.RequiresLogin = false;
    }
}
