using System.Globalization;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>The parts of a <see cref="DrawnStore"/> that a phase can use up.</summary>
[Flags]
internal enum Parts
{
    None = 0,
    Large = 1,
    Wide = 2,
    History = 4,
}

/// <summary>Numbered keys below a prefix.</summary>
/// <param name="ValueBytes">The least that a value has.</param>
internal sealed record KeySet(string Prefix, int Count, int ValueBytes)
{
    public ByteString Start => Bytes($"{Prefix}/");

    public ByteString End => Bytes($"{Prefix}0");

    public ByteString this[int number] => Bytes($"{Prefix}/{number:D6}");
}

/// <summary>A store whose sizes a seed draws. Each value follows from its key, so a response can be checked without a copy of it.</summary>
internal sealed class DrawnStore
{
    public const int HistoryVersions = 3;

    // The wide prefix belongs to the first leases, and the others have no keys.
    public const int LargeLeases = 2;

    private const int LeaseSeconds = 3_600;
    private const int PutsPerTxn = 125;
    private const int SpreadBytes = 1_000;

    private readonly byte[] pool = new byte[1_400_000];
    private readonly IReadOnlyList<StoreClient> clients;
    private readonly KV.KVClient keys;
    private readonly Lease.LeaseClient leases;
    private bool isFilled;

    public DrawnStore(int seed, IReadOnlyList<StoreClient> clients)
    {
        var random = new Random(seed);
        random.NextBytes(pool);
        this.clients = clients;
        keys = new(clients[0].Channel);
        leases = new(clients[0].Channel);

        // A learner of 512 MiB that holds these keys caches about 100 MiB of values.
        Large = new("large", random.Next(125, 150), random.Next(900_000, 1_100_000));
        Medium = new("medium", random.Next(1_000, 3_000), random.Next(2_000, 8_000));
        Wide = new("wide", random.Next(100, 200) * 1_000, random.Next(1, 40));
        History = new("history", random.Next(2, 5), Large.ValueBytes);
        Leases = random.Next(2_000, 6_000);
    }

    public KeySet Large { get; }

    public KeySet Medium { get; }

    public KeySet Wide { get; }

    /// <summary>Each of these keys has <see cref="HistoryVersions"/> values. They are written last.</summary>
    public KeySet History { get; }

    /// <summary>Their ids count from 1.</summary>
    public int Leases { get; }

    /// <summary>The revision of the first put of <see cref="History"/>. The others follow by version, and then by key.</summary>
    public long HistoryStart { get; private set; }

    /// <summary>A revision at which all parts are whole, and the keys of <see cref="History"/> have their first values.</summary>
    public long OldRevision { get; private set; }

    /// <summary>The revisions of the first and the last put of <see cref="Wide"/>.</summary>
    public (long First, long Last) WideRevisions { get; private set; }

    /// <summary>What has to be written before it can be read.</summary>
    public Parts Missing { get; set; } = Parts.Large | Parts.Wide | Parts.History;

    /// <summary>Whether a phase has run since the wide prefix was filled.</summary>
    public bool IsWideUsed { get; set; }

    private static CallOptions Options => new(deadline: DateTime.UtcNow + TimeLimits.Process);

    public override string ToString() =>
        string.Join(", ", new[] { Large, Medium, Wide }.Select(set => $"{set.Count} values of {set.ValueBytes} B")) + $", {Leases} leases";

    /// <summary>The keys of <see cref="Wide"/> that belong to a large lease.</summary>
    public int KeysOf(long lease) => lease == 1 ? Wide.Count / 4 * 3 : Wide.Count / 4;

    public ByteString ValueOf(KeySet set, int number, long version = 1)
    {
        var offset = ((number * 31) + (set == History ? (int)version * 7_919 : 0)) % 100_000;
        return UnsafeByteOperations.UnsafeWrap(pool.AsMemory(offset, set.ValueBytes + (set == Wide ? 0 : number % SpreadBytes)));
    }

    /// <summary>Asserts that a key is one of a set, and has its value.</summary>
    public void Check(KeySet set, ByteString key, ByteString value, long version = 1)
    {
        Assert.StartsWith($"{set.Prefix}/", key.ToStringUtf8(), StringComparison.Ordinal);
        var expected = ValueOf(set, int.Parse(key.Span[(set.Prefix.Length + 1)..], CultureInfo.InvariantCulture), version);
        Assert.True(expected == value, $"{key.ToStringUtf8()} has a wrong value of {value.Length} bytes; its own has {expected.Length}.");
    }

    /// <summary>Writes what is missing.</summary>
    /// <param name="poll">Is sent to each client node while the wide prefix is empty.</param>
    public async Task FillAsync(TxnRequest poll)
    {
        if (!isFilled)
        {
            await Parallel.ForAsync(LargeLeases + 1, Leases + 1, Workers(64), async (lease, _) => await GrantAsync(lease));
            await PutAsync(Medium, PutsPerTxn, _ => 0);
            isFilled = true;
        }

        if (Missing.HasFlag(Parts.Large))
        {
            await PutAsync(Large, perTxn: 1, _ => 0);
        }

        // Watches start at the wide prefix's first revision.
        if (Missing.HasFlag(Parts.Wide) || await IsCompactedAsync(WideRevisions.First))
        {
            Missing |= Parts.Wide;
            await FillWideAsync(poll);
        }

        // Old revisions must have all other parts too.
        if (Missing != Parts.None || await IsCompactedAsync(HistoryStart))
        {
            await FillHistoryAsync();
        }

        Missing = Parts.None;
    }

    /// <summary>Asserts that the parts that are not used up have all their keys, and reads the last value of each.</summary>
    public async Task CheckAsync()
    {
        foreach (var (set, part) in new[] { (Large, Parts.Large), (Wide, Parts.Wide), (Medium, Parts.None) })
        {
            if ((Missing & part) == Parts.None)
            {
                Assert.Equal(set.Count, (await keys.RangeAsync(new() { Key = set.Start, RangeEnd = set.End, Limit = 1 }, Options)).Count);
                var last = Assert.Single((await keys.RangeAsync(new() { Key = set[set.Count - 1] }, Options)).Kvs);
                Check(set, last.Key, last.Value);
            }
        }
    }

    private static ParallelOptions Workers(int count) => new() { MaxDegreeOfParallelism = count };

    private async Task GrantAsync(int lease) => await leases.LeaseGrantAsync(new() { ID = lease, TTL = LeaseSeconds }, Options);

    private async Task DeleteAsync(KeySet set) => await keys.DeleteRangeAsync(new() { Key = set.Start, RangeEnd = set.End }, Options);

    private async Task<long[]> PutAsync(KeySet set, int perTxn, Func<int, long> leaseOf)
    {
        var chunks = Enumerable.Range(0, set.Count).Chunk(perTxn).ToArray();
        var revisions = new long[chunks.Length];
        await Parallel.ForAsync(0, chunks.Length, Workers(4), async (chunk, _) =>
        {
            var puts = chunks[chunk].Select(number =>
                new RequestOp { RequestPut = new() { Key = set[number], Value = ValueOf(set, number), Lease = leaseOf(number) } });
            revisions[chunk] = (await keys.TxnAsync(new() { Success = { puts } }, Options)).Header.Revision;
        });
        return revisions;
    }

    private async Task FillWideAsync(TxnRequest poll)
    {
        // The prefix is to be as empty as a new one, without its deleted keys.
        await DeleteAsync(Wide);
        var emptied = await keys.PutAsync(new() { Key = Bytes("emptied") }, Options);
        await keys.CompactAsync(new() { Revision = emptied.Header.Revision, Physical = true }, Options);
        foreach (var client in clients)
        {
            await new KV.KVClient(client.Channel).TxnAsync(poll, Options);
        }

        for (var lease = 1; lease <= LargeLeases; lease++)
        {
            if ((await leases.LeaseTimeToLiveAsync(new() { ID = lease }, Options)).TTL < 0)
            {
                await GrantAsync(lease);
            }
        }

        var revisions = await PutAsync(Wide, PutsPerTxn, number => number < KeysOf(1) ? 1 : 2);
        WideRevisions = (revisions.Min(), revisions.Max());
        IsWideUsed = false;
    }

    private async Task FillHistoryAsync()
    {
        await DeleteAsync(History);
        for (var put = 0; put < HistoryVersions * History.Count; put++)
        {
            var (version, number) = Math.DivRem(put, History.Count);
            var response = await keys.PutAsync(new() { Key = History[number], Value = ValueOf(History, number, version + 1) }, Options);
            HistoryStart = put == 0 ? response.Header.Revision : HistoryStart;
            OldRevision = version == 0 ? response.Header.Revision : OldRevision;
        }
    }

    // A store that fills up compacts by itself.
    private async Task<bool> IsCompactedAsync(long revision)
    {
        try
        {
            await keys.RangeAsync(new() { Key = History.Start, Revision = revision }, Options);
            return false;
        }
        catch (RpcException failure) when (failure.StatusCode == StatusCode.OutOfRange)
        {
            return true;
        }
    }
}
