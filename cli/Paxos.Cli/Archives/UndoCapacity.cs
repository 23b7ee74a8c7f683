using Google.Protobuf;
using Paxos.Administration.Reporting;
using Paxos.Cli.Inspecting;
using Paxos.Node.Protos;

namespace Paxos.Cli.Archives;

/// <summary>
/// Checks that the writes of <c>paxosctl undo</c> fit the prefix quotas and the store-wide limits (bounds) on size, memory and disk. Writes
/// that free space come first, so the live keys never use more space than at the start or at the end.
/// </summary>
internal sealed class UndoCapacity(ListQuotasResponse limits)
{
    // The overhead that the store accounts for each key, and for each of its versions.
    private const int StoredKeyOverheadBytes = 160;
    private const int VersionOverheadBytes = 80;

    private readonly List<(Quota Quota, Growth Growth)> prefixes = [.. limits.Quotas.Select(quota => (quota, new Growth(0)))];
    private readonly List<(StoreBound Bound, Growth Growth)> bounds =
        [.. limits.StoreBounds.Select(bound => (bound, new Growth(bound.ValueBytesMax)))];

    private bool hasPuts;

    /// <summary>Whether the writes fit only if history is compacted meanwhile.</summary>
    public bool NeedsCompaction => hasPuts && bounds.Exists(it => it.Bound.UsedBytes + it.Growth.WithHistory > it.Bound.LimitBytes);

    /// <param name="oldBytes">The value's length before the write; null if the key does not exist.</param>
    /// <param name="newBytes">The value's length after the write; null if the key is deleted.</param>
    public void Add(ByteString key, int? oldBytes, int? newBytes)
    {
        hasPuts |= newBytes is not null;
        var affected = prefixes.Where(it => key.Span.StartsWith(it.Quota.Prefix.Span)).Select(it => it.Growth);
        foreach (var growth in affected.Concat(bounds.Select(it => it.Growth)))
        {
            growth.Add(key.Length, oldBytes, newBytes);
        }
    }

    /// <summary>Describes the limit that would refuse a write; null if none would.</summary>
    public string? FindExcess()
    {
        foreach (var (quota, growth) in prefixes.Where(it => it.Growth.HasGrowingEntry))
        {
            if (quota.UsedBytes + growth.Live > quota.LimitBytes)
            {
                return $"The prefix {PrintableText.FromBytes(quota.Prefix.Span)} would take {quota.UsedBytes + growth.Live} bytes, and its "
                    + $"quota is {quota.LimitBytes}. Raise that with 'paxosctl quota set', or undo fewer keys.";
            }
        }

        // A full store still accepts deletions.
        foreach (var (bound, growth) in hasPuts ? bounds : [])
        {
            // CompactedBytes is an upper bound of the usage after compaction. It is reported only if the nodes compact automatically.
            var needed = bound.HasCompactedBytes ? bound.CompactedBytes + growth.Live : bound.UsedBytes + growth.WithHistory;
            if (needed > bound.LimitBytes)
            {
                return $"The store would take {ByteSize.Format(needed)}{(bound.HasCompactedBytes ? "" : " with its history")}, and "
                    + $"{bound.Description}. Alternatively, undo fewer keys.";
            }
        }

        return null;
    }

    /// <param name="valueBytesMax">Values longer than this do not count towards the limit; 0 if all values count.</param>
    private sealed class Growth(long valueBytesMax)
    {
        /// <summary>The change in bytes if only the latest version of each key counts.</summary>
        public long Live { get; private set; }

        /// <summary>The change in bytes while the overwritten versions are still stored.</summary>
        public long WithHistory { get; private set; }

        public bool HasGrowingEntry { get; private set; }

        public void Add(int keyBytes, int? oldBytes, int? newBytes)
        {
            var deltaBytes = SizeOf(keyBytes, newBytes) - SizeOf(keyBytes, oldBytes);
            Live += deltaBytes;
            WithHistory += oldBytes is null ? deltaBytes : SizeOfVersion(newBytes ?? 0);
            HasGrowingEntry |= deltaBytes > 0;
        }

        private long SizeOf(int keyBytes, int? value) => value is { } bytes ? keyBytes + StoredKeyOverheadBytes + SizeOfVersion(bytes) : 0;

        private long SizeOfVersion(int bytes) => VersionOverheadBytes + (valueBytesMax == 0 || bytes <= valueBytesMax ? bytes : 0);
    }
}
