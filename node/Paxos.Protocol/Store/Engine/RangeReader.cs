using Paxos.Protocol.Store.Tree;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// Reads a range with etcd's rules: the count ignores limit and filters, the limit applies after filters and order, and the default order
/// is ascending.
/// </summary>
internal readonly struct RangeReader(KeyTree keys, long current)
{
    /// <summary>Reads at a revision that must be readable.</summary>
    /// <param name="bytesMax">The maximum size of the keys and values.</param>
    /// <param name="bytes">The size of the keys and values returned.</param>
    public RangeResult Read(RangeOperation range, long bytesMax, out long bytes)
    {
        var at = range.Revision <= 0 ? current : range.Revision;
        var keyRange = new KeyRange(range.Key, range.RangeEnd);
        var page = new RangePage(range, bytesMax);
        var count = range.HasCountOnly ? Count(keyRange, at)
            : range.SortBy == KeyField.Key && !range.IsDescending ? Fill(page, range, keyRange, at)
            : FillSorted(page, range, keyRange, at);
        bytes = page.Bytes;
        return new RangeResult(current, page.KeyValues, page.More, count);
    }

    private static bool IsWanted(RangeOperation range, in KeyVersion version) =>
        (range.MinModRevision == 0 || version.ModRevision >= range.MinModRevision)
        && (range.MaxModRevision == 0 || version.ModRevision <= range.MaxModRevision)
        && (range.MinCreateRevision == 0 || version.CreateRevision >= range.MinCreateRevision)
        && (range.MaxCreateRevision == 0 || version.CreateRevision <= range.MaxCreateRevision);

    private static int Compare(KeyField field, in KeyVersion one, in KeyVersion other) => field switch
    {
        KeyField.Version => one.Version.CompareTo(other.Version),
        KeyField.CreateRevision => one.CreateRevision.CompareTo(other.CreateRevision),
        KeyField.ModRevision => one.ModRevision.CompareTo(other.ModRevision),
        KeyField.Value => one.Value.Span.SequenceCompareTo(other.Value.Span),
        _ => 0,
    };

    // The index counts only present keys. Those at an older revision must be counted one by one.
    private long Count(KeyRange keyRange, long at)
    {
        if (at == current)
        {
            return keys.CountLive(keyRange);
        }

        var count = 0L;
        foreach (var history in keys.Within(keyRange))
        {
            count += history.TryReadAt(at, out _) ? 1 : 0;
        }

        return count;
    }

    private long Fill(RangePage page, RangeOperation range, KeyRange keyRange, long at)
    {
        var isCurrent = at == current;
        var walked = 0L;
        foreach (var history in keys.Within(keyRange))
        {
            if (isCurrent && page.More)
            {
                return keys.CountLive(keyRange);
            }

            if (!history.TryReadAt(at, out var version))
            {
                continue;
            }

            walked++;
            if (!page.More && IsWanted(range, version))
            {
                page.Add(history.Key, version);
            }
        }

        return walked;
    }

    private long FillSorted(RangePage page, RangeOperation range, KeyRange keyRange, long at)
    {
        var count = 0L;
        var wanted = new List<(ReadOnlyMemory<byte> Key, KeyVersion Version)>();
        foreach (var history in keys.Within(keyRange))
        {
            if (history.TryReadAt(at, out var version))
            {
                count++;
                if (IsWanted(range, version))
                {
                    wanted.Add((history.Key, version));
                }
            }
        }

        var direction = range.IsDescending ? -1 : 1;
        var keyDirection = range.SortBy == KeyField.Key ? direction : 1;
        wanted.Sort((one, other) =>
        {
            var order = direction * Compare(range.SortBy, one.Version, other.Version);
            return order != 0 ? order : keyDirection * KeyComparer.Instance.Compare(one.Key, other.Key);
        });
        for (var index = 0; index < wanted.Count && !page.More; index++)
        {
            page.Add(wanted[index].Key, wanted[index].Version);
        }

        return count;
    }
}

/// <summary>Collects the result of a range, up to the requested limit and the maximum size.</summary>
internal sealed class RangePage(RangeOperation range, long bytesMax)
{
    private readonly List<KeyValue> keyValues = [];

    public IReadOnlyList<KeyValue> KeyValues => keyValues;

    /// <summary>The size of the keys and values collected.</summary>
    public long Bytes { get; private set; }

    /// <summary>Whether a key did not fit. No other may be added after that.</summary>
    public bool More { get; private set; }

    /// <summary>Adds a key if there is room.</summary>
    public void Add(ReadOnlyMemory<byte> key, KeyVersion version)
    {
        if (range.HasKeysOnly)
        {
            version = version with { Value = default };
        }

        var size = key.Length + version.Value.Length + StoreLimits.KeyOverheadBytes;
        var isFull = range.Limit > 0 && keyValues.Count >= range.Limit;
        if (isFull || Bytes + size > bytesMax)
        {
            More = true;
            return;
        }

        Bytes += size;
        keyValues.Add(StoreView.ToKeyValue(key, version));
    }
}
