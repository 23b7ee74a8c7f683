using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>
/// Draws requests. There are few keys, so that requests affect each other, and at most twelve, because etcd's sort is stable only up to
/// that number. Wrong requests are drawn, too: empty and inverted ranges, compacted and future revisions, unknown leases.
/// </summary>
/// <param name="random">The source of all draws.</param>
/// <param name="world">The keys, revisions and leases that exist.</param>
internal sealed class RequestGenerator(Random random, World world)
{
    // Long enough that no lease ends while the tests run.
    private const int TimeToLive = 3_600;
    private const long TooLongToLive = 9_000_000_001;

    private static readonly string[] Keys = ["a", "aa", "ab", "b", "ba", "bb", "c", "d", "da", "e", "\u00e9", "f\0"];
    private static readonly string[] Ends = ["\0", "b", "c", "e", "a", "zz"];

    private readonly TransactionGenerator transactions = new(random);
    private long lastLease = 1_000;

    /// <summary>The requests between two looks at the watches, by their share in a hundred; compactions come after the look.</summary>
    public IReadOnlyList<Func<IMessage>> Round()
    {
        (Func<IMessage> Draw, int Count)[] shares =
        [
            (Range, 18), (Put, 17), (DeleteRange, 7), (Transaction, 16), (Watch, 6),
            (Grant, 6), (Revoke, 6), (KeepAlive, 6), (LeaseTimeToLive, 6), (Leases, 6),
        ];
        var round = shares.SelectMany(share => Enumerable.Repeat(share.Draw, share.Count)).ToArray();
        random.Shuffle(round);
        return round;
    }

    /// <summary>
    /// Mostly a revision that can be compacted; never so many of them that nothing old is left to read. Not 0 before all others, which etcd
    /// takes and which does nothing.
    /// </summary>
    public CompactionRequest Compaction() => new()
    {
        Revision = random.Next(4) switch
        {
            0 when world.Compacted > 0 => world.Compacted - random.Next(2),
            0 or 1 => world.Revision + random.Next(1, 10),
            _ => Math.Min(world.Compacted + random.Next(1, 20), world.Revision),
        },
        Physical = Chance(30),
    };

    private RangeRequest Range()
    {
        var request = new RangeRequest
        {
            Key = Key(),
            RangeEnd = End(),
            Limit = Chance(30) ? random.Next(4) : 0,
            Revision = Revision(),
            Serializable = Chance(20),
            KeysOnly = Chance(15),
            CountOnly = Chance(10),
        };
        if (Chance(40))
        {
            request.SortOrder = (RangeRequest.Types.SortOrder)random.Next(3);
            request.SortTarget = (RangeRequest.Types.SortTarget)random.Next(5);

            // Without a direction etcd 3.4 applies the limit before it sorts; later versions sort first.
            request.Limit = request.SortOrder == RangeRequest.Types.SortOrder.None ? 0 : request.Limit;
        }

        if (Chance(20))
        {
            request.MinModRevision = Bound();
            request.MaxModRevision = Bound();
            request.MinCreateRevision = Bound();
            request.MaxCreateRevision = Bound();
        }

        return request;
    }

    private PutRequest Put()
    {
        var request = new PutRequest { Key = Key(), Value = Value(), Lease = AnyLease(), PrevKv = Chance(40) };
        if (Chance(10))
        {
            request.IgnoreValue = true;
            request.Value = Chance(70) ? ByteString.Empty : request.Value;

            // Whether a missing lease or a missing key is named first is another question in 3.4 than later.
            request.Lease = 0;
        }

        if (Chance(10))
        {
            request.IgnoreLease = true;
            request.Lease = Chance(70) ? 0 : request.Lease;
        }

        return request;
    }

    private DeleteRangeRequest DeleteRange() => new()
    {
        Key = Key(),
        RangeEnd = Chance(60) ? ByteString.Empty : End(),
        PrevKv = Chance(50),
    };

    private TxnRequest Transaction() => transactions.Draw(Range, Put, DeleteRange, Key, Value, world);

    private LeaseGrantRequest Grant() => new()
    {
        ID = Chance(20) && world.Leases.Count > 0 ? Any(world.Leases) : ++lastLease,
        TTL = Chance(10) ? TooLongToLive : TimeToLive + random.Next(100),
    };

    private LeaseRevokeRequest Revoke() => new() { ID = SomeLease() };

    private LeaseKeepAliveRequest KeepAlive() => new() { ID = SomeLease() };

    private LeaseTimeToLiveRequest LeaseTimeToLive() => new() { ID = SomeLease(), Keys = Chance(60) };

    private LeaseLeasesRequest Leases() => new();

    private WatchCreateRequest Watch()
    {
        var request = new WatchCreateRequest
        {
            Key = Key(),
            RangeEnd = End(),
            PrevKv = Chance(40),
            ProgressNotify = Chance(20),
            Fragment = Chance(20),

            // Not the revision of the compaction itself: etcd 3.4 has forgotten a deletion there, and 3.6 has not.
            StartRevision = random.Next(6) switch
            {
                0 => 0,
                1 => world.Revision + random.Next(1, 5),
                2 when world.Compacted > 1 => random.NextInt64(1, world.Compacted),
                _ => world.Compacted < world.Revision ? random.NextInt64(world.Compacted, world.Revision) + 1 : 0,
            },
        };
        if (Chance(20))
        {
            request.Filters.Add((WatchCreateRequest.Types.FilterType)random.Next(2));
        }

        return request;
    }

    private long Revision() => random.Next(20) switch
    {
        0 => world.Revision + random.Next(1, 5),
        1 => Math.Max(world.Compacted - random.Next(1, 3), 0),
        < 6 => random.NextInt64(Math.Max(world.Compacted, 1), world.Revision + 1),
        6 => -1,
        _ => 0,
    };

    private long Bound() => Chance(50) ? 0 : random.NextInt64(Math.Max(world.Revision - 40, 0), world.Revision + 2);

    private long AnyLease() => random.Next(10) switch
    {
        0 => 77,
        < 4 when world.Leases.Count > 0 => Any(world.Leases),
        _ => 0,
    };

    private long SomeLease() => Chance(25) || world.Leases.Count == 0 ? 77 : Any(world.Leases);

    private ByteString Key() => Chance(3) ? ByteString.Empty : ByteString.CopyFromUtf8(Any(Keys));

    private ByteString End() => Chance(30) ? ByteString.Empty : ByteString.CopyFromUtf8(Any(Ends));

    private ByteString Value() => Chance(10) ? ByteString.Empty : ByteString.CopyFromUtf8($"v{random.Next(20)}");

    private bool Chance(int percent) => random.Next(100) < percent;

    private T Any<T>(IReadOnlyList<T> things) => things[random.Next(things.Count)];
}
