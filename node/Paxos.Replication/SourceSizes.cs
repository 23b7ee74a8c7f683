using System.Numerics;
using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Replication;

/// <summary>Streams a snapshot of an etcd, and adds every version in it to <paramref name="Sizes"/>.</summary>
public sealed record SurveySource(SourceSizes Sizes) : SourceCall;

/// <summary>
/// How an etcd's bytes are spread over its keys and its last revisions. etcd builds a whole response in memory, has no limit in bytes, and
/// tells sizes only in its snapshot. Versions are sampled in proportion to their size, so a range with few samples has few bytes.
/// </summary>
/// <param name="revision">A revision that the snapshot includes.</param>
public sealed class SourceSizes(FeederOptions options, long revision)
{
    /// <summary>How much of a key is kept. Nothing is known of the order of keys that share such a prefix.</summary>
    public const int KeyBytesMax = 1_024;

    // A page is twice its estimate about once in 100,000, and three times practically never.
    private const int SamplesPerPage = 32;
    private const long SampleMemoryMax = 32 << 20;
    private const int SampleOverheadBytes = 96;
    private const int SizeBits = 6;
    private const long UnknownBytes = int.MaxValue;

    // etcd decodes all history that a watch lacks, again for every 1,000 revisions that it sends.
    private const long HistoryBytesMax = 8 << 20;

    private readonly Prng random = new((ulong)revision);
    private readonly SortedDictionary<byte[], long> samples = new(KeyComparer.Instance);
    private readonly SortedDictionary<long, long> versionsBySize = [];
    private readonly long[] bytesByAge = new long[options.HistoryRevisions + 1];
    private byte[][]? sortedKeys;
    private long sampleMemory;
    private bool hasVersions;

    private bool IsKnown => hasVersions && sampleMemory <= SampleMemoryMax;

    /// <summary>Adds a version. Repeated and compacted ones only make the estimates more cautious.</summary>
    /// <param name="bytes">The size of key and value.</param>
    public void Add(ReadOnlySpan<byte> key, long modRevision, long bytes, bool isTombstone)
    {
        hasVersions = true;
        if (modRevision > revision - bytesByAge.Length)
        {
            bytesByAge[Math.Max(0, revision - modRevision)] += bytes + StoreLimits.ChangeOverheadBytes;
        }

        if (!isTombstone)
        {
            var shift = Math.Max(0, BitOperations.Log2((ulong)bytes) - SizeBits);
            var rounded = bytes >> shift << shift;
            versionsBySize[rounded] = versionsBySize.GetValueOrDefault(rounded) + 1;
            Sample(key[..Math.Min(key.Length, KeyBytesMax)], bytes + StoreLimits.KeyOverheadBytes);
        }
    }

    /// <summary>The end of a range that has about a page of bytes, unless its size is not known.</summary>
    public (ReadOnlyMemory<byte> RangeEnd, bool IsSizeKnown) FindPage(ReadOnlyMemory<byte> from)
    {
        if (!IsKnown)
        {
            return (KeyRange.Unbounded, IsSizeKnown: false);
        }

        sortedKeys ??= [.. samples.Keys];
        var index = Array.BinarySearch(sortedKeys, from[..Math.Min(from.Length, KeyBytesMax)].ToArray(), KeyComparer.Instance);
        var bytes = index >= 0 ? samples[sortedKeys[index]] : 0;
        var end = index >= 0 ? index + 1 : ~index;
        while (end < sortedKeys.Length && bytes + samples[sortedKeys[end]] <= options.PageBytes)
        {
            bytes += samples[sortedKeys[end++]];
        }

        return (end < sortedKeys.Length ? sortedKeys[end] : KeyRange.Unbounded, bytes < UnknownBytes);
    }

    /// <summary>The oldest revision from which a watch costs etcd little memory.</summary>
    public long FindHistoryStart()
    {
        var age = 0;
        for (var bytes = bytesByAge[0]; hasVersions && age + 1 < bytesByAge.Length && bytes + bytesByAge[age + 1] <= HistoryBytesMax; age++)
        {
            bytes += bytesByAge[age + 1];
        }

        return revision - age;
    }

    /// <summary>What so many keys take in this store, if they are the smallest versions, and if they are the largest.</summary>
    public (long Least, long Most) EstimateStoreBytes(long keys)
    {
        var overhead = keys * KeySpace.LiveBytesOf(keyBytes: 0, valueBytes: 0);
        var most = SumFirst(versionsBySize.Reverse(), keys);
        return (overhead + SumFirst(versionsBySize, keys), overhead + most + (most >> SizeBits));
    }

    private static long SumFirst(IEnumerable<KeyValuePair<long, long>> sizes, long count)
    {
        var sum = 0L;
        foreach (var (bytes, versions) in sizes)
        {
            sum += bytes * Math.Min(versions, count);
            count -= Math.Min(versions, count);
        }

        return sum;
    }

    private void Sample(ReadOnlySpan<byte> key, long bytes)
    {
        var stride = Math.Max(1, options.PageBytes / SamplesPerPage);
        if (IsKnown && random.Next(1, stride) <= bytes)
        {
            var copy = key.ToArray();
            sampleMemory += samples.TryGetValue(copy, out var earlier) ? 0 : key.Length + SampleOverheadBytes;
            samples[copy] = key.Length == KeyBytesMax ? UnknownBytes : Math.Max(earlier, Math.Max(stride, bytes));
        }
    }
}
