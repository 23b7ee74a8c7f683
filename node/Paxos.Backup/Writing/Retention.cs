using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Writing;

/// <summary>
/// Deletes expired archive objects, one per step and on its own thread, so that uploads never wait for it. An object expires only if it is
/// old by both the wall clock and cluster time, the log's monotonic clock, which cannot run ahead (rule H7 in protocol.md). A history is
/// the base backups and log of one timeline of a cluster.
/// </summary>
/// <remarks>
/// Only the learner that uploads to the backup archive deletes, and only while the newest state can be restored. Each pass finds the
/// oldest base backup that the retention period needs, and deletes everything before it, then abandoned uploads, then expired former
/// timelines. A base backup consists of data objects (parts) and a manifest that completes it.
/// </remarks>
public sealed class Retention(Archiver archiver, Func<Archive> open, ArchiveOptions options, TimeProvider time) : IDisposable
{
    // Log segments are listed again after this many deletions, so that only the first page of a listing is ever read.
    private const int SegmentsPerListing = 9_000;

    // Some expired records of wall-clock jumps (ListSteps) are kept, because a clock may have gone wrong before the oldest backup.
    private const int ExpiredClockJumpsKept = 100;

    private static readonly TimeSpan PassIntervalMax = TimeSpan.FromHours(1);

    // After this time, an incomplete base backup of a former uploader counts as abandoned.
    private static readonly TimeSpan UploadTimeMax = TimeSpan.FromDays(1);

    private static readonly Slot AfterAllSlots = new(ulong.MaxValue - 1);

    private IEnumerator<string>? deletionPass;
    private long? passStartedAt;

    // Expired objects stay until the next pass, so with hourly passes the shortest retention would take twice its space.
    private TimeSpan PassInterval => new[] { options.Keep / 10, PassIntervalMax }.Min();

    /// <returns>Whether it has deleted an object.</returns>
    /// <exception cref="BackupException">A request to the archive failed. The next pass starts over.</exception>
    public bool Step()
    {
        if (archiver is not { Position: { } position, Progress: { IsUploader: true, Tail.NeedsBase: false, Failure: null } progress }
            || progress.Record.Verdict is { NeedsBackup: true })
        {
            return false;
        }

        if (deletionPass is null && time.HasPassed(passStartedAt, PassInterval))
        {
            passStartedAt = time.GetTimestamp();
            var id = new HistoryId(position.ClusterId, progress.Record.Timeline);
            deletionPass = Delete(id, new Clocks(time.GetUtcNow(), position.ClusterTime)).GetEnumerator();
        }

        // The field is cleared first, so that a pass that throws is dropped. A pass that ends or throws closes the archive itself.
        var current = deletionPass;
        deletionPass = null;
        deletionPass = current?.MoveNext() == true ? current : null;
        return deletionPass is not null;
    }

    public void Dispose() => deletionPass?.Dispose();

    // Manifests go first, so that no base backup is ever listed without its parts.
    private static IEnumerable<string> ListBefore(ClusterArchive history, Slot oldestKept, int clockJumpsKept)
    {
        var paths = history.ListBases().Where(name => name.Slot < oldestKept).Select(history.PathOf)
            .Concat(history.ListPartPaths(slot => slot < oldestKept))
            .Concat(history.ListLabels().Where(label => label.Slot < oldestKept).Select(history.PathOf))
            .Concat(history.ListSteps().TakeWhile(step => step.Slot < oldestKept).SkipLast(clockJumpsKept).Select(history.PathOf))
            .Concat(ListRolesBefore(history, oldestKept));
        return paths.Concat(ListSegmentsTo(history, oldestKept)).Concat(ListTagsBefore(history, oldestKept));
    }

    // The marks since the last witness say what the cluster was at the oldest backup.
    private static IEnumerable<string> ListRolesBefore(ClusterArchive history, Slot oldestKept)
    {
        var expired = history.ListRoles().TakeWhile(mark => mark.Slot < oldestKept).ToList();
        var firstKept = oldestKept == AfterAllSlots ? oldestKept : expired.FindLast(mark => mark.IsWitness)?.Slot;
        return expired.Where(mark => mark.Slot < firstKept).Select(history.PathOf);
    }

    // The last run of segments may reach into the log that is kept, so its tag stays while there is any.
    private static IEnumerable<string> ListTagsBefore(ClusterArchive history, Slot oldestKept)
    {
        var expired = history.ListTags().FindAll(tag => tag.Slot < oldestKept);
        var lastRun = oldestKept == AfterAllSlots ? null : expired.FindLast(tag => tag.Kind == TagKind.LogKey);
        return expired.Where(tag => tag != lastRun).Select(history.PathOf);
    }

    private static IEnumerable<string> ListSegmentsTo(ClusterArchive history, Slot last)
    {
        var from = Slot.None;
        while (history.ListSegments(from).TakeWhile(name => name.First <= last).Where(name => name.Last <= last)
            .Take(SegmentsPerListing).ToList() is [_, ..] page)
        {
            foreach (var name in page)
            {
                yield return history.PathOf(name);
            }

            from = page[^1].Last.Next;
        }
    }

    private IEnumerable<string> Delete(HistoryId id, Clocks now)
    {
        using var archive = open();
        foreach (var path in ListExpired(archive.Of(id), now).Concat(ListExpiredTimelines(archive, id, now)))
        {
            archive.Delete(path);
            yield return path;
        }
    }

    // Checks are verification records, and bases are base backups. Parts without a manifest are abandoned uploads if they precede the
    // "settled" backup: the newest one older than UploadTimeMax.
    private IEnumerable<string> ListExpired(ClusterArchive history, Clocks now)
    {
        var checks = history.ListChecks();
        var labels = history.ListLabels();
        var listed = history.ListBases();
        var bases = listed.FindAll(name => !name.IsDamaged(checks));
        var settled = bases.FindLast(name => IsOlder(name, UploadTimeMax));
        var unfinished = settled is null ? [] : history.ListPartPaths(slot => slot < settled.Slot && !listed.Exists(it => it.Slot == slot));

        // The newest backup before the retention period is needed to restore the start of that period. At least two are kept.
        if (bases.SkipLast(1).LastOrDefault(name => IsOlder(name, options.Keep)) is not { } oldestKept)
        {
            return unfinished;
        }

        var lastFull = checks.FindLast(check => check.IsOfEverything && check.IsResult);
        var oldChecks = checks.SkipLast(1).Where(check => check.To < oldestKept.Slot && check != lastFull).Select(history.PathOf);
        return ListBefore(history, oldestKept.Slot, ExpiredClockJumpsKept).Concat(oldChecks).Concat(unfinished);

        // A label object stores a base backup's cluster time. An unlabelled backup is at least as old as the next labelled backup.
        bool IsOlder(BaseName name, TimeSpan age) =>
            labels.Find(label => label.Slot >= name.Slot) is { } label && now.AgeOf(name.Date, label.ClusterTime) >= age;
    }

    // A former timeline's age counts from the start of its child timeline. It does not expire if a cloned cluster has written to it since.
    // Its marker, the object that names its parent, is kept so that the ancestry stays known.
    private IEnumerable<string> ListExpiredTimelines(Archive archive, HistoryId id, Clocks now)
    {
        if (id.Timeline == 0 || new HistoryCatalog(archive, id.ClusterId) is not { All.Count: > 1 } catalog)
        {
            return [];
        }

        var lineage = catalog.All.Where(history => history.Id == id && history.Bases.Count > 1).SelectMany(catalog.ListLineage).ToList();
        return lineage.Zip(lineage.Skip(1), (child, parent) => (Child: child, Parent: parent))
            .TakeWhile(it => it.Child.Supersedes(it.Parent))
            .SkipWhile(it => now.AgeOf(it.Child.Marker!.Date, it.Child.Marker.ClusterTime) < options.Keep)
            .Reverse().Select(it => it.Parent.Archive)
            .SelectMany(old => ListBefore(old, AfterAllSlots, clockJumpsKept: 0).Concat(old.ListChecks().Select(old.PathOf)));
    }

    private readonly record struct Clocks(DateTimeOffset Date, long ClusterTime)
    {
        public TimeSpan AgeOf(DateTimeOffset date, long clusterTime) =>
            TimeSpan.FromMilliseconds(Math.Min((Date - date).TotalMilliseconds, ClusterTime - clusterTime));
    }
}
