using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Api.Network;
using Paxos.Backup.Format;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;
using Paxos.Store;

namespace Paxos.Cli.Archives;

/// <param name="Date">Null for a change that was read from the live store, which keeps no timestamps.</param>
internal sealed record KeyChange(long Revision, byte[] Key, string Operation, int Bytes, DateTimeOffset? Date = null, string? User = null);

/// <summary>Reads the changes of keys, from the backup archive and then from the store. Each is reported once.</summary>
/// <remarks>
/// The archived log is replayed onto a base backup, oldest history first: the clusters from which this one was restored, and their
/// timelines (branches of history, as in PostgreSQL). Then a watch adds the changes that the archive lacks. A chain is a gapless run of
/// base backups and log within a timeline.
/// </remarks>
internal sealed class ChangeReader(KeySelection keys, Action<KeyChange> report)
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(100);

    // The revisions whose changes are known from the archive, and from the store.
    private readonly List<(long After, long Last)> archived = [];
    private (long After, long Last)? watched;

    /// <summary>The first revision that was read.</summary>
    public long FirstRevision => Known.Select(range => range.After + 1).DefaultIfEmpty().Min();

    private IEnumerable<(long After, long Last)> Known => watched is { } range ? archived.Append(range) : archived;

    /// <summary>The first revision of a span whose change is unknown; null if all were read.</summary>
    public long? FindUnread(long first, long last) =>
        Known.Order().Aggregate(first, (next, range) => range.After < next ? Math.Max(next, range.Last + 1) : next) is var unread
        && unread <= last ? unread : null;

    /// <param name="since">Changes before about this time are not needed.</param>
    /// <param name="after">Nor are those up to about this revision.</param>
    public bool ReadArchive(Archive archive, RestorePoint point, DateTimeOffset since, long after, WorkProgress progress)
    {
        var catalog = new HistoryCatalog(archive);
        var chains = new List<(History History, BaseName First, RecoveryTarget End)>();
        foreach (var ancestor in Ancestor.ListAll(catalog, catalog.Choose(point)))
        {
            var timeline = ancestor.History.Archive;

            // A restore's jump has no changes.
            archived.AddRange(ancestor.RestoredAt is { } origin ? [(origin.Revision, origin.NextRevision)] : []);
            chains.InsertRange(
                0,
                from chain in Chain.ListAll(timeline, progress)
                let end = ancestor.FindEnd(chain.End)
                let inherited = chain.Bases.Where(name => name.Slot <= end.SlotMin).ToList()
                where chain.To >= since && inherited.Count > 0
                select (ancestor.History, inherited.FindLast(name => name.Date <= since || name.Revision <= after) ?? inherited[0], end));
        }

        foreach (var (history, first, end) in chains.Skip(chains.FindLastIndex(chain => chain.First.Revision <= after)))
        {
            ReadLog(new Replay(history, first, progress), end);
        }

        return true;
    }

    /// <summary>Reads from <paramref name="first"/>, or from the oldest revision that the store has.</summary>
    public Task ReadStoreAsync(CommandContext context, long first, long last, CancellationToken cancellationToken)
    {
        watched = (first - 1, first - 1);
        return context.RunAsync(Effect.None, (channel, _) => WatchAsync(channel, last, cancellationToken), cancellationToken);
    }

    private void ReadLog(Replay replay, RecoveryTarget end)
    {
        replay.State.Observe((key, operation) =>
        {
            if (keys.Contains(key.Key.Span) && !IsArchived(key.ModRevision))
            {
                var (caller, inner) = operation is null ? default : Caller.Unwrap(operation);
                var changeType = !key.IsTombstone
                    ? "put"
                    : inner switch { null => "expire", RevokeLeaseOperation => "revoke", _ => "delete" };
                report(new KeyChange(key.ModRevision, key.Key.ToArray(), changeType, key.Value.Length, replay.Date, caller?.Name));
            }
        });
        try
        {
            replay.ApplyTo(end);
        }
        finally
        {
            archived.Add((replay.Base.Revision, replay.State.Store.Revision));
        }
    }

    private bool IsArchived(long revision) => archived.Exists(range => range.After < revision && revision <= range.Last);

    // An attempt at another endpoint continues where the last one has failed.
    private async Task<bool> WatchAsync(EndpointChannel channel, long last, CancellationToken cancellationToken)
    {
        while (watched!.Value.Last < last)
        {
            using var watch = channel.Etcd.Watches.Watch(cancellationToken: cancellationToken);
            var create = new WatchCreateRequest { Key = keys.Key, RangeEnd = keys.End, StartRevision = watched.Value.Last + 1 };
            await watch.RequestStream.TryWriteAsync(new() { CreateRequest = create });
            await FollowAsync(watch, last, cancellationToken);
        }

        return true;
    }

    // Only a watch that has caught up responds to a progress request. Returns early if a compaction cancels the watch.
    private async Task FollowAsync(
        AsyncDuplexStreamingCall<WatchRequest, WatchResponse> watch, long last, CancellationToken cancellationToken)
    {
        while (watched!.Value.Last < last)
        {
            var next = watch.ResponseStream.MoveNext(cancellationToken);
            while (await Task.WhenAny(next, Task.Delay(ProgressInterval, cancellationToken)) != next)
            {
                await watch.RequestStream.TryWriteAsync(new() { ProgressRequest = new() });
            }

            var response = await next ? watch.ResponseStream.Current : null;
            if (response is null or { Canceled: true })
            {
                watched = response?.CompactRevision is > 0 and { } compacted ? (compacted - 1, compacted - 1)
                    : throw new RpcException(new Status(StatusCode.Unavailable, $"the watch was cancelled. {response?.CancelReason}"));
                return;
            }

            foreach (var pair in response.Events.Select(it => it.Kv).Where(it => it.ModRevision <= last && !IsArchived(it.ModRevision)))
            {
                report(new KeyChange(pair.ModRevision, pair.Key.ToByteArray(), pair.Version == 0 ? "delete" : "put", pair.Value.Length));
            }

            // A watch that allows no fragments gets each revision in one response.
            var reached = response.Created ? 0 : response.Events is [.., var newest] ? newest.Kv.ModRevision : response.Header.Revision;
            watched = (watched.Value.After, Math.Max(watched.Value.Last, reached));
        }
    }
}
