using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Backup.Reading;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary><c>undo</c>: takes back one change, or reverts keys to an earlier state, with ordinary writes while the store serves.</summary>
/// <remarks>
/// The earlier state is read from the store if it still has that revision, and otherwise rebuilt from the backup archive. The plan is the
/// difference between that state and the baseline: the current revision, or <c>--seen-revision</c>. Without <c>--yes</c> the command only
/// prints the plan, and the options that apply exactly that plan.
/// </remarks>
internal sealed class UndoCommand
{
    private readonly Option<long> revision = TypedOptions.Number(
        "--revision", "Takes back only the change of this revision. Keys that have changed again stay.", 0, long.MaxValue, 0);

    private readonly Option<string?> to = new("--to")
    {
        Description = $"The time to revert to, {Moment.Forms}. Requires a backup archive.",
        HelpName = "MOMENT",
    };

    private readonly Option<long> toRevision = TypedOptions.Number(
        "--to-revision", "The revision to revert to, instead of a point in time.", 0, long.MaxValue, 0);

    private readonly Option<long> seenRevision = TypedOptions.Number(
        "--seen-revision", "Skips keys changed after this revision, which a run without --yes prints.", 0, long.MaxValue, 0);

    private readonly Option<bool> deletesNewKeys = new("--delete-new-keys")
    {
        Description = "Also deletes the keys that were created since. One that replaced a deleted key gets that key's value.",
    };

    private readonly Option<bool> withoutLeases = new("--without-leases")
    {
        Description = "Also restores keys whose lease has expired, without a lease.",
    };

    private readonly Option<bool> yes = new("--yes") { Description = "Applies the changes; without it only the plan is shown." };
    private readonly Command command;
    private readonly KeyArguments keys;
    private readonly HistoryArguments histories;
    private readonly ArchiveArguments archives;

    private UndoCommand()
    {
        command = new("undo", "Takes back a change, or reverts keys to an earlier state, while the store stays online.")
        {
            revision, to, toRevision, seenRevision, deletesNewKeys, withoutLeases, yes,
        };
        keys = new KeyArguments(command, optionalWith: revision);
        histories = new HistoryArguments(command);
        archives = new ArchiveArguments(command);
    }

    public static Command Create(CommandBinder binder)
    {
        var undo = new UndoCommand();
        return binder.Bind(undo.command, undo.RunAsync);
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

    private async Task RunAsync(ParseResult parsed, CommandContext context, CancellationToken cancellationToken)
    {
        var selection = keys.Read(parsed);
        var named = histories.Read(parsed);
        var change = parsed.GetValue(revision);
        var point = (change, parsed.GetValue(to), parsed.GetValue(toRevision)) switch
        {
            ( > 0, null, 0) when parsed.GetValue(seenRevision) > 0 || parsed.GetValue(deletesNewKeys) => throw CommandFailure.Usage(
                "--revision leaves every later change as it is, so it takes no --seen-revision or --delete-new-keys. Leave them out."),
            ( > 0, null, 0) => named with { Revision = change - 1 },
            (0, { } text, 0) => named with { At = ArchiveArguments.ParsePointInTime(to.Name, text, context.Environment) },
            (0, null, > 0 and var number) => named with { Revision = number },
            _ => throw CommandFailure.Usage(
                "'undo' needs one of --revision, --to and --to-revision. 'paxosctl history' shows the revisions."),
        };
        var header = await selection.ReadHeaderAsync(context, cancellationToken);
        await (change > 0
            ? TakeBackAsync(parsed, selection, point, header, context, cancellationToken)
            : RevertAsync(parsed, selection, point, header, context, cancellationToken));
    }

    private async Task RevertAsync(
        ParseResult parsed, KeySelection selection, RestorePoint point, ResponseHeader now, CommandContext context, CancellationToken token)
    {
        var baseline = parsed.GetValue(seenRevision) is > 0 and var given ? given : now.Revision;
        var store = new RangePages(context, selection);
        var number = point.NamesHistory ? 0 : point.Revision ?? 0;
        await CheckRevisionsAsync(store, number, baseline, now.Revision, token);
        var (earlier, target) = (store.ReadAsync(number, token), $"--to-revision {point.Revision}");
        if (number == 0 || !await store.HasAsync(number, token))
        {
            using var archive = await archives.OpenAsync(parsed, context, token);
            var start = await HistoryArguments.CompleteAsync(point, now.ClusterId, context, token);
            var archived = await ArchivedKeys.ReadAsync(archive, start, context, token);
            earlier = archived.Select(selection);

            // This cluster may have used an earlier cluster's revisions for other writes, so only the time identifies such a state.
            target = point.At is not { } at ? target
                : archived.ClusterId == start.ClusterId ? $"--to-revision {archived.State.Revision}"
                : $"--to {at.UtcDateTime:O}";
        }

        using var undo = new Undo(context, new EarlierStateScope(parsed.GetValue(deletesNewKeys)), parsed.GetValue(withoutLeases));
        var current = baseline == now.Revision ? null : store.ReadAsync(now.Revision, token);
        await undo.PlanAsync(store.ReadAsync(baseline, token), earlier, current, token);
        await FinishAsync(undo, $"{target}{HistoryArguments.Format(point)} --seen-revision {baseline}", parsed, context, token);
    }

    /// <param name="prior">The revision before the change.</param>
    private async Task TakeBackAsync(
        ParseResult parsed, KeySelection selection, RestorePoint prior, ResponseHeader now, CommandContext context, CancellationToken token)
    {
        var change = parsed.GetValue(revision);
        var point = await HistoryArguments.CompleteAsync(prior, now.ClusterId, context, token);
        if (change > now.Revision || !HistoryArguments.IsOwn(point, now.ClusterId))
        {
            throw CommandFailure.Usage($"--revision must be a change of this store, which is at revision {now.Revision}. It is "
                + $"{change}{HistoryArguments.Format(prior)}. To bring keys from another history, use --to-revision.");
        }

        using var archive = await new RangePages(context, selection).HasAsync(change - 1, token)
            ? null
            : await archives.OpenAsync(parsed, context, token);
        var scope = new RevisionScope(change);
        await ReadChangesAsync();
        var range = scope.Range ?? throw CommandFailure.Rejected(
            $"Revision {change} has changed none of these keys in this store. 'paxosctl history' shows the revisions.");
        var store = new RangePages(context, range);
        var earlier = archive is null
            ? store.ReadAsync(change - 1, token)
            : (await ArchivedKeys.ReadAsync(archive, point, context, token)).Select(range);
        using var undo = new Undo(context, scope, parsed.GetValue(withoutLeases));
        await undo.PlanAsync(store.ReadAsync(now.Revision, token), earlier, current: null, token);
        await FinishAsync(undo, $"--revision {change}{HistoryArguments.Format(prior)}", parsed, context, token);

        async Task ReadChangesAsync()
        {
            var reached = change;
            using var progress = new SlowProgress(context.Environment, () => $"Reading changes: revision {reached} of {now.Revision}");
            var reader = new ChangeReader(selection, found =>
            {
                scope.Add(found);
                reached = found.Revision;
                progress.Update();
            });
            if (archive is not null)
            {
                await ArchiveArguments.RunAsync(context, it => reader.ReadArchive(archive, point, since: default, change - 1, it), token);
            }

            await reader.ReadStoreAsync(context, archive is null ? change : change + 1, now.Revision, token);
            if (reader.FindUnread(change, now.Revision) is { } unread)
            {
                throw CommandFailure.Rejected($"Revision {unread} is compacted and not in the archive, so it is unknown which keys it has "
                    + $"changed. Nothing was written. Look at the plan of --to-revision {change - 1} instead.");
            }
        }
    }

    private async Task FinishAsync(Undo undo, string options, ParseResult parsed, CommandContext context, CancellationToken token)
    {
        options += string.Concat(new[] { deletesNewKeys, withoutLeases }.Where(parsed.GetValue).Select(it => $" {it.Name}")) + " --yes";
        var shouldWrite = parsed.GetValue(yes);
        context.Printer.PrintMessage(undo.Plan.ToString());
        var document = undo.Plan.ToJson();
        if (await undo.FindBlockerAsync(token) is { } blocker)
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
        var (written, skipped) = await undo.WriteAsync(token);
        skipped += undo.Plan.CountOf(UndoAction.KeepChanged);
        document["written"] = written;
        document["left"] = skipped;
        context.Printer.Print(document, output => output.WriteLine($"Keys written: {written}, left because they had changed: {skipped}."));
    }
}
