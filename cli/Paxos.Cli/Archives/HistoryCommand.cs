using System.CommandLine;
using System.Text.Json.Nodes;
using Grpc.Core;
using Paxos.Api.Network;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Cli.Connections;
using Paxos.Cli.Output;
using Paxos.Node.Protos.Etcd;
using Paxos.Protocol.Store;
using Slot = Paxos.Protocol.Log.Slot;

namespace Paxos.Cli.Archives;

/// <summary>
/// <c>history</c>: lists the changes of keys. Dates and users come from the archived log; changes that are not archived come from the
/// store.
/// </summary>
/// <remarks>
/// First the archived log is replayed onto a base backup, and each change of a selected key is recorded. Then a watch from the store's
/// oldest revision adds the changes that the archive lacks. The archive has one or more timelines (branches of history), as in PostgreSQL.
/// A chain is a gapless run of base backups and log within a timeline, and a slot is a log index.
/// </remarks>
internal sealed class HistoryCommand(KeySelection keys, int limit)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(100);

    // The newest changes, sorted by revision and then by the order in which they were read.
    private readonly SortedDictionary<(long Revision, long Order), Change> changes = [];
    private readonly List<(long After, long Last)> archivedRanges = [];
    private readonly SortedSet<string> gaps = new(StringComparer.Ordinal);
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
        var arguments = new ArchiveArguments(command);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var selection = keys.Read(parsed);
            var history = new HistoryCommand(selection, (int)parsed.GetValue(limit));
            var from = parsed.GetValue(since) is { } text
                ? ArchiveArguments.ParsePointInTime(since.Name, text, context.Environment)
                : default;
            var header = await selection.ReadHeaderAsync(context, cancellationToken);
            try
            {
                using var archive = (await arguments.FindAsync(parsed, context, cancellationToken))
                    ?.Open(context.Environment.ReadVariable, cancellationToken);
                if (archive is not null)
                {
                    var runningTimeline = await ArchiveArguments.QueryHistoryAsync(context, cancellationToken);
                    var point = new RestorePoint { ClusterId = header.ClusterId, Running = runningTimeline };
                    await ArchiveArguments.RunAsync(context, it => history.ReadArchive(archive, point, from, it), cancellationToken);
                }
            }
            catch (BackupException failure) when (!arguments.IsNamed(parsed, context))
            {
                context.WriteWarning($"The cluster's archive cannot be read, and is skipped: {PrintableText.FromText(failure.Message)}");
            }

            var compacted = await context.RunAsync(
                Effect.None, (channel, _) => history.ReadStoreAsync(channel, header.Revision, cancellationToken), cancellationToken);
            history.Print(context, compacted);
        });
    }

    // An earlier timeline is read only up to the slot where the cluster branched from it.
    private bool ReadArchive(Archive archive, RestorePoint point, DateTimeOffset since, WorkProgress progress)
    {
        var catalog = new HistoryCatalog(archive, point.ClusterId);
        Slot? branchSlot = null;
        foreach (var timeline in catalog.ListLineage(catalog.Choose(point)))
        {
            gaps.UnionWith(timeline.Archive.ListSuperseded().Where(it => it.To >= since).Select(it => it.Sentence));
            foreach (var chain in Chain.ListAll(timeline.Archive, progress).Where(chain => chain.To >= since))
            {
                var end = Slot.Min(chain.End, branchSlot ?? chain.End);
                var first = chain.Bases.LastOrDefault(name => name.Date <= since) ?? chain.Bases[0];
                if (first.Slot <= end)
                {
                    ReadLog(new Replay(timeline, first, progress), end);
                }
            }

            // SharedTo is the last log slot that this timeline shares with its parent, which is read next.
            branchSlot = new[] { branchSlot, timeline.Marker?.SharedTo }.Min();
        }

        return true;
    }

    private void ReadLog(Replay replay, Slot end)
    {
        replay.State.Observe((key, operation) =>
        {
            if (keys.Contains(key.Key.Span))
            {
                var (caller, inner) = operation is null ? default : Caller.Unwrap(operation);
                var changeType = !key.IsTombstone
                    ? "put"
                    : inner switch { null => "expire", RevokeLeaseOperation => "revoke", _ => "delete" };
                Add(new Change(key.ModRevision, key.Key.ToArray(), changeType, key.Value.Length, replay.Date, caller?.Name));
            }
        });
        try
        {
            replay.ApplyTo(RecoveryTarget.Of(end));
        }
        finally
        {
            archivedRanges.Add((replay.Base.Revision, replay.State.Store.Revision));
        }
    }

    /// <returns>The first revision that the store still has.</returns>
    private async Task<long> ReadStoreAsync(EndpointChannel channel, long endRevision, CancellationToken cancellationToken)
    {
        // Drops what a failed attempt at another endpoint has added.
        changes.Where(pair => pair.Value.Date is null).ToList().ForEach(pair => changes.Remove(pair.Key));
        for (var from = 1L; ;)
        {
            using var watch = channel.Etcd.Watches.Watch(cancellationToken: cancellationToken);
            var create = new WatchCreateRequest { Key = keys.Key, RangeEnd = keys.End, StartRevision = from };
            await watch.RequestStream.TryWriteAsync(new() { CreateRequest = create });
            if (await FollowAsync(watch, endRevision, cancellationToken) is not (> 0 and var compacted))
            {
                return from;
            }

            from = compacted;
        }
    }

    // Only a watch that has caught up responds to a progress request. Returns the compacted revision if compaction cancels the watch.
    private async Task<long> FollowAsync(
        AsyncDuplexStreamingCall<WatchRequest, WatchResponse> watch, long endRevision, CancellationToken cancellationToken)
    {
        while (true)
        {
            var next = watch.ResponseStream.MoveNext(cancellationToken);
            while (await Task.WhenAny(next, Task.Delay(ProgressInterval, cancellationToken)) != next)
            {
                await watch.RequestStream.TryWriteAsync(new() { ProgressRequest = new() });
            }

            var response = await next ? watch.ResponseStream.Current : null;
            if (response is null or { Canceled: true })
            {
                return response?.CompactRevision is > 0 and { } compacted ? compacted
                    : throw new RpcException(new Status(StatusCode.Unavailable, $"the watch was cancelled. {response?.CancelReason}"));
            }

            foreach (var pair in response.Events.Select(change => change.Kv).Where(pair => pair.ModRevision <= endRevision))
            {
                if (!archivedRanges.Exists(range => range.After < pair.ModRevision && pair.ModRevision <= range.Last))
                {
                    Add(new Change(pair.ModRevision, pair.Key.ToByteArray(), pair.Version == 0 ? "delete" : "put", pair.Value.Length));
                }
            }

            if (!response.Created
                && (response.Events is [.., var last] ? last.Kv.ModRevision - 1 : response.Header.Revision) >= endRevision)
            {
                return 0;
            }
        }
    }

    private void Add(Change change)
    {
        changes.Add((change.Revision, totalChanges++), change);
        if (changes.Count > limit)
        {
            changes.Remove(changes.First().Key);
        }
    }

    private void Print(CommandContext context, long compacted)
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
        foreach (var gap in gaps)
        {
            context.WriteWarning($"{gap} for a time. Its changes may be missing here, and this cluster's own of that time were given up.");
        }

        if (totalChanges > limit)
        {
            context.WriteWarning($"These are the newest {limit} of {totalChanges} changes; --limit shows more.");
        }
        else if (archivedRanges.Select(range => range.After + 1).Append(compacted).Min() is > 2 and var first)
        {
            context.WriteWarning($"Changes before revision {first} are compacted, and were not found in an archive.");
        }
    }

    /// <param name="Date">Null for a change that was read from the live store, which keeps no timestamps.</param>
    private sealed record Change(long Revision, byte[] Key, string Operation, int Bytes, DateTimeOffset? Date = null, string? User = null);
}
