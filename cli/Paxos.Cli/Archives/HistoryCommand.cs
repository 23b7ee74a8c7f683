using System.CommandLine;
using System.Text.Json.Nodes;
using Paxos.Administration.Reporting;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;

namespace Paxos.Cli.Archives;

/// <summary>
/// <c>history</c>: lists the changes of keys. Dates and users come from the archived log; changes that are not archived come from the
/// store.
/// </summary>
internal sealed class HistoryCommand(int limit)
{
    // The newest changes, sorted by revision and then by the order in which they were read.
    private readonly SortedDictionary<(long Revision, long Order), KeyChange> changes = [];
    private List<BlindSpan> blindSpans = [];
    private long totalChanges;

    public static Command Create(CommandBinder binder)
    {
        var limit = TypedOptions.Number("--limit", "The maximum number of changes to show, counted from the newest.", 1, 1_000_000, 1_000);
        var since = new Option<string?>("--since")
        {
            Description = "Searches the backup archive for changes since about this time.",
            HelpName = "MOMENT",
        };
        var command = new Command("history", "Shows who changed a key, and when.") { limit, since };
        var keys = new KeyArguments(command);
        var histories = new HistoryArguments(command);
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var selection = keys.Read(parsed);
            var history = new HistoryCommand((int)parsed.GetValue(limit));
            var reader = new ChangeReader(selection, history.Add);
            var from = parsed.GetValue(since) is { } text
                ? ArchiveArguments.ParsePointInTime(since.Name, text, context.Environment)
                : default;
            var named = histories.Read(parsed);
            var header = await selection.ReadHeaderAsync(context, cancellationToken);
            var point = await HistoryArguments.CompleteAsync(named, header.ClusterId, context, cancellationToken);
            try
            {
                var access = named.NamesHistory
                    ? await arguments.ResolveAsync(parsed, context, cancellationToken)
                    : await arguments.FindAsync(parsed, context, cancellationToken);
                using var archive = access?.Open(context.Environment.ReadVariable, cancellationToken);
                if (archive is not null)
                {
                    await ArchiveArguments.RunAsync(context, it => reader.ReadArchive(archive, point, from, 0, it), cancellationToken);
                    history.blindSpans = await ArchiveArguments.RunAsync(
                        context, it => ListBlindSpans(new HistoryCatalog(archive), point, from, it), cancellationToken);
                }
            }
            catch (BackupException failure) when (!arguments.IsNamed(parsed, context) && !named.NamesHistory)
            {
                context.WriteWarning($"The cluster's archive cannot be read, and is skipped: {PrintableText.FromText(failure.Message)}");
            }

            if (HistoryArguments.IsOwn(point, header.ClusterId))
            {
                await reader.ReadStoreAsync(context, first: 1, header.Revision, cancellationToken);
            }

            history.Print(context, reader);
        });
    }

    private static List<BlindSpan> ListBlindSpans(HistoryCatalog catalog, RestorePoint point, DateTimeOffset from, WorkProgress progress) =>
    [
        .. catalog.ListLineage(catalog.Choose(point)).SelectMany(history => new Testimony(history, progress).ListBlindSpans(from))
            .Where(span => span.MayHideChanges).OrderBy(span => span.From),
    ];

    private void Add(KeyChange change)
    {
        changes.Add((change.Revision, totalChanges++), change);
        if (changes.Count > limit)
        {
            changes.Remove(changes.First().Key);
        }
    }

    private void Print(CommandContext context, ChangeReader reader)
    {
        var document = new JsonArray([.. changes.Values.Select(change => new JsonObject
        {
            ["revision"] = change.Revision,
            ["date"] = change.Date is { } date ? Moment.Format(date) : null,
            ["user"] = change.User,
            ["operation"] = change.Operation,
            ["bytes"] = change.Bytes,
            ["key"] = PrintableText.FromBytes(change.Key),
        })]);
        context.Printer.Print(document, output => Table.Write(
            output,
            ["REVISION", "DATE", "USER", "OPERATION", "SIZE", "KEY"],
            changes.Values.Select(IReadOnlyList<string> (change) =>
            [
                $"{change.Revision}", change.Date is { } date ? Moment.Format(date) : "", PrintableText.FromText(change.User ?? ""),
                change.Operation, change.Operation == "put" ? GoText.Size(change.Bytes) : "", PrintableText.FromBytes(change.Key),
            ])));
        foreach (var span in blindSpans)
        {
            var start = span.From > DateTimeOffset.MinValue ? Moment.Format(span.From) : "the archive's start";
            var end = span.To < DateTimeOffset.MaxValue ? Moment.FormatNext(span.To) : "the archive's end";
            context.WriteWarning($"From {start} to {end}, these may not be the primary's changes, because {span.Reason}.");
        }

        if (totalChanges > limit)
        {
            context.WriteWarning($"These are the newest {limit} of {totalChanges} changes; --limit shows more.");
        }
        else if (reader.FirstRevision is > 2 and var first)
        {
            context.WriteWarning($"Changes before revision {first} are compacted, and were not found in an archive.");
        }
    }
}
