using System.CommandLine;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Cli.Streams;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Store.Engine;

namespace Paxos.Cli.Archives;

/// <summary><c>undo</c>: reverts keys to an earlier state with ordinary writes, while the store stays online.</summary>
/// <remarks>
/// The earlier state is read from the store if it still has that revision, and otherwise rebuilt from the backup archive. The plan is the
/// difference between that state and the baseline: the current revision, or <c>--seen-revision</c>. Without <c>--yes</c> the command only
/// prints the plan, and the options that apply exactly that plan.
/// </remarks>
internal static class UndoCommand
{
    /// <summary>The longest expected archiving lag. Even an idle cluster archives a log entry within this time.</summary>
    private static readonly TimeSpan ArchiveDelayMax = TimeSpan.FromSeconds(45);

    public static Command Create(CommandBinder binder)
    {
        var to = new Option<string?>("--to")
        {
            Description = $"The time to revert to, {Moment.Forms}. Requires a backup archive.",
            HelpName = "MOMENT",
        };
        var toRevision = TypedOptions.Number(
            "--to-revision", "The revision to revert to, instead of a point in time.", 0, long.MaxValue, 0);
        var seenRevision = TypedOptions.Number(
            "--seen-revision", "Skips keys changed after this revision, which a run without --yes prints.", 0, long.MaxValue, 0);
        var withoutLeases = new Option<bool>("--without-leases")
        {
            Description = "Also restores keys whose lease has expired, without a lease.",
        };
        var yes = new Option<bool>("--yes") { Description = "Applies the changes; without it only the plan is shown." };
        var command = new Command("undo", "Reverts keys to an earlier state while the store stays online.")
        {
            to, toRevision, seenRevision, withoutLeases, yes,
        };
        var keys = new KeyArguments(command);
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var selection = keys.Read(parsed);
            var revision = parsed.GetValue(toRevision);
            var point = (parsed.GetValue(to), revision) switch
            {
                ({ } text, 0) => new RestorePoint { At = ArchiveArguments.ParsePointInTime(to.Name, text, context.Environment) },
                (null, > 0) => new RestorePoint { Revision = revision },
                _ => throw CommandFailure.Usage("'undo' needs either --to or --to-revision. 'paxosctl history' shows the revisions."),
            };
            var header = await selection.ReadHeaderAsync(context, cancellationToken);
            var baseline = parsed.GetValue(seenRevision) is > 0 and var given ? given : header.Revision;
            var store = new RangePages(context, selection);
            await CheckRevisionsAsync(store, revision, baseline, header.Revision, cancellationToken);
            StoreView? snapshot = null;
            var target = $"--to-revision {revision}";
            if (revision == 0 || !await store.HasAsync(revision, cancellationToken))
            {
                using var archive = await arguments.OpenAsync(parsed, context, cancellationToken);
                point = await SelectHistoryAsync(archive, point with { ClusterId = header.ClusterId }, context, cancellationToken);
                snapshot = await ReadArchiveAsync(archive, point, context, cancellationToken);

                // This cluster may have used an earlier cluster's revisions for other writes, so only the time identifies such a state.
                target = point.ClusterId == header.ClusterId ? $"--to-revision {snapshot.Revision}" : $"--to {point.At?.UtcDateTime:O}";
            }

            using var undo = new Undo(context, parsed.GetValue(withoutLeases));
            await undo.PlanAsync(
                store.ReadAsync(baseline, cancellationToken),
                snapshot is null ? store.ReadAsync(revision, cancellationToken) : SelectLiveKeys(snapshot, selection).ToAsyncEnumerable(),
                baseline == header.Revision ? null : store.ReadAsync(header.Revision, cancellationToken),
                cancellationToken);
            await RunAsync(undo, $"{target} --seen-revision {baseline} --yes", parsed.GetValue(yes), context, cancellationToken);
        });
    }

    private static async Task CheckRevisionsAsync(
        RangePages store, long target, long seenRevision, long newest, CancellationToken cancellationToken)
    {
        if (target > seenRevision || seenRevision > newest)
        {
            throw CommandFailure.Usage("--to-revision must be at most --seen-revision, which must be at most the store's revision, "
                + $"{newest}. They are {target} and {seenRevision}.");
        }

        if (!await store.HasAsync(seenRevision, cancellationToken))
        {
            throw CommandFailure.Rejected($"--seen-revision {seenRevision} is compacted. Leave it out, and look at the new plan.");
        }
    }

    private static async Task RunAsync(
        Undo undo, string options, bool shouldWrite, CommandContext context, CancellationToken cancellationToken)
    {
        var plan = undo.Plan;
        var expiredNote = plan.Expired == 0 ? ""
            : $" Skipped because their leases have expired: {plan.Expired}; --without-leases brings them back too.";
        context.Printer.PrintMessage(
            $"Keys to bring back: {plan.Recreated}, to change: {plan.Change}, to delete: {plan.Deleted}.{expiredNote}");
        var document = new JsonObject { ["comeBack"] = plan.Recreated, ["change"] = plan.Change, ["go"] = plan.Deleted };
        document["expired"] = plan.Expired;
        if (await undo.FindBlockerAsync(cancellationToken) is { } blocker)
        {
            var refusal = $"Nothing was written, because the undo could not finish. {blocker}";
            document["obstacle"] = shouldWrite ? throw CommandFailure.Rejected(refusal) : blocker;
            context.WriteWarning(refusal);
        }

        if (!shouldWrite)
        {
            document["options"] = options;
            context.Printer.Print(document, output => output.WriteLine($"Nothing was written. To apply exactly this plan, use: {options}"));
            return;
        }

        context.WriteError($"If this is interrupted, resume with: {options}");
        var (written, skipped) = await undo.WriteAsync(cancellationToken);
        document["written"] = written;
        document["left"] = skipped;
        context.Printer.Print(document, output => output.WriteLine($"Keys written: {written}, left because they had changed: {skipped}."));
    }

    // A time before a restore belongs to the cluster from which this one was restored.
    private static async Task<RestorePoint> SelectHistoryAsync(
        Archive archive, RestorePoint point, CommandContext context, CancellationToken cancellationToken)
    {
        point = point with { Running = await ArchiveArguments.QueryHistoryAsync(context, cancellationToken) };
        if (point.At is not { } at)
        {
            return point;
        }

        var catalog = await ArchiveArguments.RunAsync(context, _ => new HistoryCatalog(archive), cancellationToken);
        var lineage = catalog.ListLineage(catalog.Choose(point));
        var clusterId = lineage.Find(history => history.Marker?.Date <= at || history.Bases.Any(name => name.Date <= at))?.Id.ClusterId;
        if (clusterId is null || clusterId == point.ClusterId)
        {
            return point;
        }

        context.WriteWarning($"{Moment.Format(at)} is before this cluster was restored, so the keys are those of cluster {clusterId:x16}.");
        return point with { ClusterId = clusterId, Running = lineage.First(history => history.Id.ClusterId == clusterId).Id };
    }

    private static async Task<StoreView> ReadArchiveAsync(
        Archive archive, RestorePoint point, CommandContext context, CancellationToken cancellationToken)
    {
        // Wait until the archive reaches the target time. Otherwise writes just before that time would be missing, and be reverted too.
        var time = context.Environment.Time;
        var waiting = new ProgressLine(context.Environment);
        RestorePlan plan;
        while ((plan = await RunAsync(_ => RestorePlan.Make(archive, point, time.GetUtcNow()))).IsBeyondEnd)
        {
            if (time.GetUtcNow() - point.At > ArchiveDelayMax)
            {
                var end = Moment.Format(plan.History.LastWrite!.Value);
                throw CommandFailure.Rejected($"The archive ends at {end}, before the time given with --to. "
                    + "Give an earlier time, or use --to-revision.");
            }

            waiting.Show("Waiting until the archive reaches the time given with --to.");
            await Task.Delay(CommandContext.PauseAfterFailure, time, cancellationToken);
        }

        waiting.End();
        return await RunAsync(progress => Replay.Run(plan, progress, context.WriteWarning).State.Store.Snapshot());

        Task<TResult> RunAsync<TResult>(Func<WorkProgress, TResult> work) => ArchiveArguments.RunAsync(context, work, cancellationToken);
    }

    private static IEnumerable<KeyValue> SelectLiveKeys(StoreView snapshot, KeySelection keys) => snapshot.ListNewest()
        .Where(entry => entry.ReadWithoutValue() is { IsTombstone: false } key && keys.Contains(key.Key.Span))
        .Select(entry => entry.Read())
        .Select(key => new KeyValue
        {
            Key = UnsafeByteOperations.UnsafeWrap(key.Key),
            Value = UnsafeByteOperations.UnsafeWrap(key.Value),
            Lease = key.Lease,
        });
}
