using System.Collections.Concurrent;
using System.Text;
using Paxos.Linearizability.ByRevision;
using Paxos.Linearizability.Models;
using Paxos.Primitives;
using Paxos.Store;
using Paxos.Testing.Store;

namespace Paxos.Processes.Load;

/// <summary>What the loops of a load ask for, and what they have learned from the answers. May be used from any thread.</summary>
/// <remarks>
/// Each family of keys is deleted in its own way, so that the judge can tell whose deletion a watch has seen: <c>group/</c> as a range,
/// <c>leased/</c> by leases, <c>objects/</c> one by one, <c>records/</c> and <c>quiet/</c> never. No two writes have the same
/// value.
/// </remarks>
internal sealed class Requests(string prefix)
{
    private const int Objects = 6;

    // Old revisions are taken from so many of the newest, and compactions keep at most half of them: some are gone, some are not.
    private const int RecentRevisions = 200;

    // Above what the node's fast path takes.
    private const int MediumBytes = 40 << 10;
    private const int LargeBytes = 128 << 10;

    private readonly ConcurrentDictionary<string, long> modRevisions = new();
    private long first;
    private long newest;
    private int number;
    private int records;
    private int largeLeft;

    /// <summary>The store's revision before the load's first write.</summary>
    public long First => Volatile.Read(ref first);

    /// <summary>All keys of the load.</summary>
    public RangeOperation All { get; } = Under(prefix);

    /// <summary>The keys of one family.</summary>
    public RangeOperation Family(string name) => Under($"{prefix}/{name}");

    /// <summary>The next writes are large, until they make up so many MiB.</summary>
    public void WriteLarge(int mebibytes) => Volatile.Write(ref largeLeft, (mebibytes << 20) / LargeBytes);

    /// <summary>A revision that the store has had during the load, and may have compacted.</summary>
    public long Recent(Prng random) => Math.Max(First, Volatile.Read(ref newest) - random.Next(0, RecentRevisions));

    /// <summary>A revision to compact to.</summary>
    public long Compactable(Prng random) => Volatile.Read(ref newest) - random.Next(0, RecentRevisions / 2);

    /// <summary>A put of a key that is new, and stays.</summary>
    public PutOperation Record() => Put($"records/{Interlocked.Increment(ref records)}");

    /// <param name="bytes">The size of the value; 0 for a short one.</param>
    public PutOperation Put(string name, int bytes = 0) =>
        new(Key(name), Bytes($"{prefix}-{Interlocked.Increment(ref number)}{(bytes > 0 ? $"*{bytes}" : "")}"));

    public Operation Write(Prng random)
    {
        var name = $"objects/{random.Next(1, Objects)}";
        if (Volatile.Read(ref largeLeft) > 0 && Interlocked.Decrement(ref largeLeft) >= 0)
        {
            return Put(name, LargeBytes);
        }

        var bytes = random.Chance(0.02) ? MediumBytes : 0;
        var hasPrevious = random.Chance(0.5);
        var group = Family("group");
        return random.Next(1, 20) switch
        {
            <= 5 => Record(),
            <= 8 => Put(name, bytes) with { ReturnsPrevious = hasPrevious },
            <= 14 => Guarded(name, Put(name, bytes)),
            15 => Guarded(name, new DeleteRangeOperation(Key(name), default)),
            16 => new DeleteRangeOperation(Key(name), default) { ReturnsPrevious = hasPrevious },
            <= 19 => new TransactionOperation([], [Put($"group/{random.Next(3, 4)}"), Put($"group/{random.Next(1, 2)}")], []),
            _ => new DeleteRangeOperation(group.Key, group.RangeEnd) { ReturnsPrevious = hasPrevious },
        };
    }

    /// <summary>A read, which is the first page of a list if it has a limit.</summary>
    public (RangeOperation Range, bool IsSerializable) Read(Prng random)
    {
        var one = Get($"objects/{random.Next(1, Objects)}");
        var list = Family("objects") with { Key = Key("group/") };
        return random.Next(1, 10) switch
        {
            <= 3 => (one, false),
            <= 5 => (Get($"records/{Volatile.Read(ref records)}"), false),
            6 => (one with { Revision = Recent(random) }, false),
            <= 8 => (list with { Limit = random.Next(4, 12) }, false),
            _ => (random.Chance(0.5) ? one : list, true),
        };
    }

    public void Learn(StoreCall call)
    {
        if (ReportedRevisions.Place(call) is { Revision: var revision })
        {
            Interlocked.CompareExchange(ref first, revision, 0);
            for (var known = 0L; known < revision;)
            {
                known = Interlocked.CompareExchange(ref newest, revision, known);
            }
        }

        if (call is { Operation: TransactionOperation { Comparisons: [var guard] }, Result: TransactionResult { Results: [var step] } })
        {
            modRevisions[ModelStore.Text(guard.Key)] = step switch
            {
                WrittenResult written => written.Revision,
                RangeResult { KeyValues: [var current] } => current.ModRevision,
                _ => 0,
            };
        }
    }

    private static byte[] Bytes(string text) => Encoding.Latin1.GetBytes(text);

    private static RangeOperation Under(string folder) => new(Bytes($"{folder}/"), Bytes($"{folder}0"), 0, 0, 0);

    private byte[] Key(string name) => Bytes($"{prefix}/{name}");

    private RangeOperation Get(string name) => new(Key(name), default, 0, 0, 0);

    // As Kubernetes writes: only if the key is as it was last seen, and otherwise the key is read.
    private TransactionOperation Guarded(string name, Operation write) => new(
        [new(Key(name), default, KeyField.ModRevision, Relation.Equal, modRevisions.GetValueOrDefault($"{prefix}/{name}"), default)],
        [write],
        [Get(name)]);
}
