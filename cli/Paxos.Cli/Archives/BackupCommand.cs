using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;

namespace Paxos.Cli.Archives;

/// <summary><c>backup now|list|verify</c>, and the commands of <see cref="RestoreCommands"/>. Only <c>now</c> needs a cluster.</summary>
/// <remarks>
/// The archive is a folder or S3 prefix with base backups and the log between them, as in PostgreSQL's point-in-time recovery. A learner (a
/// node that stores the keys) uploads them. A slot is a log index, and a timeline is one branch of a cluster's history.
/// </remarks>
internal static class BackupCommand
{
    public static Command Create(CommandBinder binder) => new("backup", "Manages backups in the archive, and point-in-time recovery.")
    {
        CreateNow(binder),
        CreateList(binder),
        CreateVerify(binder),
        RestoreCommands.CreateRestore(binder),
        RestoreCommands.CreateExport(binder),
        AbandonCommand.Create(binder),
    };

    private static Command CreateNow(CommandBinder binder)
    {
        var wait = new Option<bool>("--wait") { Description = "Waits until the backup is in the archive." };
        var reinitialize = new Option<bool>("--reinitialize") { Description = "Reinitializes the archive in a folder that was emptied." };
        var command = new Command("now", "Makes a backup of everything written so far.") { wait, reinitialize };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var state = await RequestStateAsync(new() { Reinitialize = parsed.GetValue(reinitialize) });
            using var progress = new SlowProgress(context.Environment, () => state.HasPercent
                ? $"{state.Learner} has uploaded {state.Percent}%"
                : $"{state.Learner} is writing a snapshot");
            while (parsed.GetValue(wait) && FindRequestedBackup() is null)
            {
                await Task.Delay(CommandContext.PauseAfterFailure, cancellationToken);
                state = await RequestStateAsync(new() { Slot = state.WantedSlot });
                progress.Update();
            }

            if (FindRequestedBackup() is not { } completed)
            {
                context.Printer.Print(
                    new JsonObject { ["slot"] = state.WantedSlot },
                    output =>
                        output.WriteLine($"{state.Learner} is making a backup. 'paxosctl backup list' lists it once it is complete."));
                return;
            }

            var name = new BaseName(
                new(completed.Slot), completed.Revision, DateTimeOffset.FromUnixTimeMilliseconds(completed.Date), completed.Bytes, default);
            var history = new HistoryId(Archive.ParseClusterId(state.ClusterId) ?? 0, HistoryId.ParseTimeline(state.Timeline) ?? 0);
            var backup = new ListedBackup(name, history, Check: null);
            context.Printer.Print(backup.ToJson(), output => ListedBackup.WriteTable(output, [backup]));

            // WantedSlot is the log position that a backup must reach to satisfy this request.
            ArchivedBackup? FindRequestedBackup() => state.Backups.FirstOrDefault(backup => backup.Slot >= state.WantedSlot);

            async Task<ArchiveState> RequestStateAsync(BackUpRequest request) => await context.CallAsync(
                Effect.None, (channel, options) => channel.Backups.BackUpAsync(request, options), cancellationToken) switch
            {
                { Failure: not "" } it => throw CommandFailure.Rejected($"{it.Learner}: {PrintableText.FromText(it.Failure)}"),
                { Blank: true } => throw CommandFailure.Rejected("Nothing was written to the store yet, so there is nothing to back up."),
                var it => it,
            };
        });
    }

    private static Command CreateList(CommandBinder binder)
    {
        var cluster = PointArguments.CreateCluster();
        var command = new Command("list", "Lists the backups, and the time ranges that can be restored.") { cluster };
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var id = PointArguments.ParseCluster(parsed.GetValue(cluster));
            using var archive = await arguments.OpenAsync(parsed, context, cancellationToken);
            var point = id is null ? await arguments.CompleteAsync(new(), parsed, context, cancellationToken) : new() { ClusterId = id };
            var now = context.Environment.Time.GetUtcNow();
            var listing = await ArchiveArguments.RunAsync(context, it => new ArchiveListing(archive, point, now, it), cancellationToken);
            context.Printer.Print(listing.ToJson(), listing.Write);
        });
    }

    private static Command CreateVerify(CommandBinder binder)
    {
        var name = new Argument<string?>("NAME") { Description = "One backup; default: everything.", Arity = ArgumentArity.ZeroOrOne };
        var cluster = PointArguments.CreateCluster();
        var timeline = PointArguments.CreateTimeline();
        var command = new Command("verify", "Verifies each backup by replaying the log onto the previous one.") { name, cluster, timeline };
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var point = new RestorePoint
            {
                ClusterId = PointArguments.ParseCluster(parsed.GetValue(cluster)),
                Timeline = PointArguments.ParseTimeline(parsed.GetValue(timeline)),
                Backup = parsed.GetValue(name),
            };
            using var archive = await arguments.OpenAsync(parsed, context, cancellationToken);
            point = await arguments.CompleteAsync(point, parsed, context, cancellationToken);

            // The cluster is asked first, so that the archive must have whatever it calls archived.
            var state = point is { Running: null } or { Backup: not null } ? null : await context.QueryAsync(
                async (channel, options) => await channel.Backups.GetArchiveAsync(new GetArchiveRequest(), options), cancellationToken);
            var clock = Stopwatch.StartNew();
            var verification = await ArchiveArguments.RunAsync(
                context,
                it => RestoreForecast.Verify(archive, point, context.Environment.Time, it, context.WriteWarning),
                cancellationToken);
            if (state is not null && point.Running == verification.History)
            {
                verification = verification with { Shortfall = FindShortfall(state, verification) };
            }

            // Proven counts the base backups that match a replay of the log onto the previous backup.
            var document = new JsonObject
            {
                ["clusterId"] = $"{verification.History.ClusterId:x16}",
                ["timeline"] = $"{verification.History.Timeline:x8}",
                ["good"] = verification.IsGood,
                ["verdict"] = verification.Verdict is { } verdict ? ArchiveListing.ToJson(verdict) : null,
                ["shortfall"] = verification.Shortfall,
                ["provenBackups"] = verification.Proven,
                ["revisions"] = verification.Revisions,
                ["damage"] = new JsonArray([.. verification.Damage.Select(sentence => (JsonNode)sentence)]),
            };
            context.Printer.Print(document, output => output.WriteLine(verification.Describe(clock.Elapsed)));
            if (verification.Damage.Count > 0)
            {
                throw CommandFailure.Rejected("The archive is damaged. "
                    + "'paxosctl backup now' makes a full backup that does not depend on the damaged objects.");
            }

            if (!verification.IsGood)
            {
                var reason = verification.Verdict is { IsRestorable: false } failed ? $"{failed.Outcome}" : "the archive is behind";
                throw CommandFailure.Rejected($"A restore would not give the newest state: {reason}.");
            }
        });
    }

    // A learner before 0.9.0 reports only failures.
    private static string? FindShortfall(ArchiveState state, Verification verification) => state switch
    {
        { Stall: not "" } => PrintableText.FromText(state.Stall),
        { Failure: not "" } => PrintableText.FromText($"{state.Learner}: {state.Failure}"),
        _ when state.ArchivedSlot > verification.End.Number =>
            $"It ends at slot {verification.End}, and the cluster has uploaded up to slot {state.ArchivedSlot}. "
            + "Check that this is the cluster's archive and not a copy. If it is, run 'paxosctl backup now --wait'.",
        _ => null,
    };
}
