using Paxos.Backup.Format;
using Paxos.Consensus.Log;

namespace Paxos.Backup.Reading;

/// <summary>A summary of one timeline of a cluster in an archive. Reading it takes a few listings, however long the log is.</summary>
/// <param name="Marker">Records where the timeline branched from its parent; null if that object is missing.</param>
/// <param name="Bases">The base backups, oldest first.</param>
/// <param name="End">Its last slot, even after a gap.</param>
/// <param name="LastWrite">The date of that slot; null if the history is empty.</param>
public sealed record History(
    ClusterArchive Archive, HistoryMarker? Marker, IReadOnlyList<BaseName> Bases, Slot End, DateTimeOffset? LastWrite)
{
    public HistoryId Id => Archive.Id;

    public IReadOnlyList<HistoryTag> Tags { get; init; } = [];

    /// <summary>Whether its owner has abandoned it, and nothing was uploaded since.</summary>
    public bool IsAbandoned => Tags.Any(tag => tag.Kind == TagKind.Abandoned && tag.Slot >= End);

    /// <summary>Whether the cluster is a replica that has begun a copy since its newest base backup.</summary>
    internal bool EndsInCopy => Tags.Any(tag => tag.Kind == TagKind.Copy && (Bases.Count == 0 || tag.Slot > Bases[^1].Slot));

    public static History Read(ClusterArchive archive) => Read(archive, knownEnd: Slot.None);

    /// <summary>Whether this history branched from another after that one's last write. It compares slots, not clocks.</summary>
    public bool Supersedes(History other) => Marker?.Parent == other.Id && other.End <= Marker.ParentEnd;

    /// <summary>The running hash of the log at a slot; null if the history lacks it.</summary>
    public ChainHash? FindHash(Slot slot) => Bases.FirstOrDefault(name => name.Slot == slot)?.Hash
        ?? (Archive.ListSegments(slot).FirstOrDefault() is { } segment && segment.First <= slot ? Archive.ReadHash(segment, slot) : null);

    /// <summary>Describes the history, so that a user can choose among several.</summary>
    public string Describe()
    {
        // The metadata of the newest base backup.
        var label = Archive.ListLabels().LastOrDefault();
        string?[] facts =
        [
            label is null ? null : $"uploaded by {label.Uploader}",
            Marker?.Parent is { } parent ? $"parent {parent}" : null,
            IsAbandoned ? "abandoned" : null,
            Bases is [var oldest, ..] ? $"from {Moment.FormatNext(oldest.Date)}" : "no backup",
            LastWrite is { } date ? $"last write {Moment.Format(date)}" : null,
            label is null ? null : $"{label.Keys} keys",
            Bases is [.., var newest] ? $"{newest.Bytes} bytes at revision {newest.Revision}" : null,
        ];
        return $"cluster {Id.ClusterId:x16}, timeline {Id.Timeline:x8} ({string.Join("; ", facts.OfType<string>())})";
    }

    /// <param name="knownEnd">Its end at an earlier reading. The log before that is not listed again.</param>
    internal static History Read(ClusterArchive archive, Slot knownEnd)
    {
        var bases = archive.ListBases();
        var lastBase = bases.LastOrDefault();
        var baseSlot = lastBase?.Slot ?? Slot.None;
        var lastSegment = archive.ListSegments(Slot.Max(baseSlot, knownEnd)).MaxBy(name => name.Last);
        if (lastSegment is null && knownEnd > baseSlot)
        {
            return Read(archive);
        }

        var (marker, tags) = archive.ReadMarkerAndTags();
        return new History(archive, marker, bases, lastSegment?.Last ?? baseSlot, lastSegment?.Date ?? lastBase?.Date) { Tags = tags };
    }
}
