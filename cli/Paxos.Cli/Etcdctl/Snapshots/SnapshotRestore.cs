using System.CommandLine;
using Grpc.Core;
using Paxos.Api.Backups;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Streams;
using Paxos.Node.Protos;
using Paxos.Protocol.Store;

namespace Paxos.Cli.Etcdctl.Snapshots;

/// <summary>
/// <c>snapshot restore</c> writes a snapshot into a running, empty cluster through its API. etcd's command creates a data folder instead,
/// which does not suit this store, where the log and the keys may be on different nodes.
/// </summary>
/// <remarks>
/// The steps: verify and index the file, check that the cluster is empty and large enough, add roles and users, raise the revision, enable
/// authentication if the snapshot has it, then write leases, keys and prefix quotas.
/// </remarks>
internal static class SnapshotRestore
{
    public static Command Create(CommandBinder binder)
    {
        var file = Operand.Create("FILE", "A snapshot of this store or of etcd.");
        var bump = new Option<long>("--bump-revision")
        {
            Description = "Added to the snapshot's revision; must exceed the number of revisions written since the snapshot. "
                + "If it is not given, the revision comes from the clock where that is higher than the snapshot's.",
            HelpName = "NUMBER",
            DefaultValueFactory = _ => RevisionJump.Fixed,
        };
        var marksCompacted = new Option<bool>("--mark-compacted")
        {
            Description = "Only for compatibility with etcdutl: earlier revisions are always marked as compacted.",
            DefaultValueFactory = _ => true,
        };
        var skipsHash = new Option<bool>("--skip-hash-check")
        {
            Description = "Accepts a file without a valid hash, such as etcd's member/snap/db.",
        };
        var continues = new Option<bool>("--continue") { Description = "Resumes an interrupted restore of this file." };
        var skipsUsers = new Option<bool>("--without-users") { Description = "Skips users and roles, and does not enable authentication." };
        var command = new EtcdctlCommand(
            "restore", "Restores a snapshot into a running, empty cluster. Watches on earlier revisions get a compaction error.")
        {
            file, bump, marksCompacted, skipsHash, continues, skipsUsers,
        };
        return binder.Bind(command, async (parsed, context, printer, cancellationToken) =>
        {
            using var snapshot = File.OpenRead(parsed.GetValue(file) is { Length: > 0 } path
                ? path
                : throw EtcdctlFailure.BadArguments("snapshot restore requires exactly one argument"));
            long? bumpBy = parsed.GetResult(bump) is { Implicit: false } ? parsed.GetValue(bump) : null;
            if (bumpBy is < 0 or > SavedSnapshot.RevisionMax)
            {
                throw EtcdctlFailure.BadFeature($"--bump-revision must be 0 to {SavedSnapshot.RevisionMax}. It is {bumpBy}.");
            }

            if (!parsed.GetValue(marksCompacted))
            {
                throw EtcdctlFailure.BadArguments("--mark-compacted cannot be false, because no history is restored. Leave it out.");
            }

            var index = Read(snapshot, checksHash: !parsed.GetValue(skipsHash), context, cancellationToken);
            if (parsed.GetValue(skipsUsers) && index.HasUsers)
            {
                LeaveOutUsers(index, context);
            }

            printer.Output.WriteLine(await RestoreAsync(index, context, bumpBy, parsed.GetValue(continues), cancellationToken));
        });
    }

    /// <param name="bumpBy">What is added to the snapshot's revision; null to take the revision from the clock.</param>
    /// <returns>A summary message of what was restored.</returns>
    public static Task<string> RestoreAsync(
        FileStream snapshot, CommandContext context, long? bumpBy, bool continues, CancellationToken cancellationToken) =>
        RestoreAsync(Read(snapshot, checksHash: true, context, cancellationToken), context, bumpBy, continues, cancellationToken);

    private static void LeaveOutUsers(BackupIndex index, CommandContext context)
    {
        context.WriteWarning(
            $"The snapshot's {index.Users.Count} users and {index.Roles.Count} roles are not restored: unless this cluster has "
            + "authentication enabled, whoever reaches a client port can read and write every key.");
        index.Users.Clear();
        index.Roles.Clear();
        index.RequiresLogin = false;
    }

    public static BackupIndex Read(FileStream snapshot, bool checksHash, CommandContext context, CancellationToken cancellationToken)
    {
        var index = SavedSnapshot.Read(snapshot, checksHash, context, cancellationToken);
        return !checksHash || SnapshotTrailer.IsPresent(snapshot)
            ? index
            : throw new EtcdctlFailure(
                EtcdctlExitCode.Error,
                $"'{snapshot.Name}' ends without a hash. If it is a copy of etcd's member/snap/db, add --skip-hash-check.");
    }

    /// <inheritdoc cref="RestoreAsync(FileStream, CommandContext, long?, bool, CancellationToken)"/>
    public static async Task<string> RestoreAsync(
        BackupIndex index, CommandContext context, long? bumpBy, bool continues, CancellationToken cancellationToken)
    {
        var header = index.Head;
        var restoredKeys = new RestoredKeys(context);
        await restoredKeys.FindAsync(index.ReadPairs(), continues, cancellationToken);
        await RestoreLimits.CheckAsync(index, context, cancellationToken);
        SnapshotStatus.WarnOfOmissions(index, context);
        using var users = new RestoredUsers(index, context, cancellationToken);
        if (index.HasUsers)
        {
            await users.WriteAsync();
        }

        if (restoredKeys.Header.ClusterId != header.ClusterId || restoredKeys.Header.Revision < header.Revision)
        {
            await BumpRevisionAsync(context, header, bumpBy, cancellationToken);
        }

        await WriteAsync(index, restoredKeys, users, continues, cancellationToken);
        return $"Restored {restoredKeys.Count} keys and {index.Leases.Count} leases of revision {header.Revision}";
    }

    private static async Task WriteAsync(
        BackupIndex index, RestoredKeys restoredKeys, RestoredUsers users, bool continues, CancellationToken cancellationToken)
    {
        var retryHint = index.RequiresLogin ? "Run it again as root, with --continue." : "Run it again with --continue.";
        try
        {
            await users.EnableAsync();
            var context = restoredKeys.Context = users.Writer;
            var leases = new RestoredLeases(context);
            if (continues)
            {
                await leases.FindAsync(cancellationToken);
            }

            using var progress = new SlowProgress(
                context.Environment,
                () => $"{leases.Count} of {index.Leases.Count} leases, {restoredKeys.Count} of {index.Keys.Count} keys");
            foreach (var lease in index.Leases)
            {
                await leases.GrantAsync(lease, cancellationToken);
                progress.Update();
            }

            await restoredKeys.WriteAsync(index.ReadPairs(), leases, progress, cancellationToken);

            // Quotas are restored last, because the keys may exceed a quota that was lowered after they were written.
            foreach (var quota in index.Quotas)
            {
                var request = new SetQuotaRequest { Quota = quota, Force = true };
                await context.CallAsync(Effect.None, (channel, it) => channel.Usage.SetQuotaAsync(request, it), cancellationToken);
            }

            await users.FinishAsync();
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            throw new EtcdctlFailure(
                EtcdctlExitCode.Error,
                $"The file cannot be read any more ({exception.Message}). {restoredKeys.Count} keys are there. {retryHint}");
        }
        catch (CommandFailure failure)
        {
            throw new EtcdctlFailure(
                EtcdctlFailure.FromCommandFailure(failure).ExitCode,
                $"{failure.Message} The restore is not complete: {restoredKeys.Count} keys are there. {retryHint}");
        }
    }

    // Bumps the revision, because clients of the original cluster have seen later revisions than the snapshot's. A restore into the same
    // cluster needs no bump: its revisions continue anyway.
    private static async Task BumpRevisionAsync(
        CommandContext context, SnapshotHead header, long? bumpBy, CancellationToken cancellationToken)
    {
        var date = context.Environment.Time.GetUtcNow().ToUnixTimeMilliseconds();
        var request = new AdvanceRequest { Revision = header.Revision + bumpBy ?? RevisionJump.Above(header.Revision, date) };
        var revision = await context.RunAsync(
            Effect.None,
            async (channel, options) =>
            {
                try
                {
                    return (await channel.Etcd.Restoring.AdvanceAsync(request, options)).Revision;
                }
                catch (RpcException failure) when (failure.StatusCode == StatusCode.Unimplemented)
                {
                    return 0;
                }
            },
            cancellationToken);
        await context.Environment.Error.WriteLineAsync(revision > 0
            ? $"Revisions continue from {revision}."
            : "This cluster's version does not support --bump-revision, so revisions start over. "
                + "Restart every client that watched the old cluster.");
    }
}
