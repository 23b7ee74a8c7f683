using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using static Paxos.Node.Protos.Etcd.RangeRequest.Types;
using static Paxos.Node.Tests.ClientApi.Etcd.EtcdPort;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>A kind of small request.</summary>
internal sealed record Kind(string Name, Func<Operations, Call> Draw)
{
    /// <summary>A queue's worker: it writes, and reads the oldest key.</summary>
    public static Kind Queue { get; } =
        new("queue", draw => draw.Marked(null, draw.Sorted(SortTarget.Create, SortOrder.Ascend))) { FollowsEmptyPoll = true };

    public static IReadOnlyList<Kind> All { get; } =
        [.. OfReads(), .. OfTransactions(), .. OfWrites(), .. OfLeases(), .. Others(), .. Own()];

    /// <summary>What its calls use up. Such a kind is in no mix, where it would change the results of the others.</summary>
    public Parts Consumes { get; init; }

    /// <summary>Whether the last such call that the nodes have seen must be one that found the wide prefix empty.</summary>
    public bool FollowsEmptyPoll { get; init; }

    /// <summary>Whether a call may rightly take long to begin: it waits for a lock, or reads the whole store first.</summary>
    public bool Waits { get; init; }

    private static IEnumerable<Kind> OfReads() =>
    [
        .. Operations.Reads.Select(read => new Kind($"range-{read.Name}", draw => read.Draw(draw).Alone())),
        new("range-stream", draw =>
        {
            var list = draw.Pick(draw.List(draw.Store.Large, 10), draw.List(draw.Store.Wide, 50_000));
            return Call.OfStream<RangeStreamResponse>(list.Request.RequestRange, list.BytesMin, parts =>
            {
                var merged = new RangeStreamResponse();
                parts.ToList().ForEach(merged.MergeFrom);
                list.Check(new() { ResponseRange = merged.RangeResponse });
            });
        }),
        new("watch-history", WatchHistory),
        new("watch-wide", WatchWide),
    ];

    private static IEnumerable<Kind> OfTransactions() =>
    [
        Queue,
        .. Operations.Reads.Select(read => new Kind($"txn-{read.Name}", draw => draw.Marked(null, read.Draw(draw)))),
        new("swap", draw => draw.FailingSwap(draw.Get(draw.Store.Large, 0))),
        new("swap-gets", draw => draw.FailingSwap(draw.Many(10, 10, () => draw.Get(draw.Store.Large)))),
        new("txn-large-gets", draw => draw.Marked(draw.Absent(), draw.Many(2, 16, () => draw.Get(draw.Store.Large)))),
        new("txn-medium-gets", draw => draw.Marked(null, draw.Many(50, 127, () => draw.Get(draw.Store.Medium)))),
        new("compare-value", draw => draw.Marked(draw.ValueDiffers())),
        new("compare-values", draw => draw.Marked(draw.ValuesDiffer())),
        new("compare-wide", draw => draw.Marked(draw.AllExist())),
        new("nested", draw => draw.Marked(draw.AnyCondition(), draw.Tree(depth: 3))),
        new("nested-reads", draw => Operations.Txn(draw.AnyCondition(), draw.Tree(depth: 3)).Alone()),
    ];

    private static IEnumerable<Kind> OfWrites() =>
    [
        new("put", draw => Operations.Put(draw.OwnKey).Alone()),
        new("put-keep", draw => draw.TouchLarge().Alone()),
        new("txn-keep-large", draw => draw.Marked(null, draw.TouchLarge())),
        new("txn-keep-medium", draw =>
        {
            var first = draw.Random.Next(draw.Store.Medium.Count - 20);
            return draw.Marked(null, [.. Enumerable.Range(first, 20).Select(number => draw.Touch(draw.Store.Medium, number))]);
        }),
        new("put-replace", draw => draw.Replace().Alone()) { Consumes = Parts.Large },
        new("delete-nothing", draw => draw.DeleteNothing().Alone()),
        new("delete-large", draw => draw.Delete(draw.Store.Large, slices: 25).Alone()) { Consumes = Parts.Large },
        new("delete-wide", draw => draw.Marked(null, draw.Delete(draw.Store.Wide, slices: 10))) { Consumes = Parts.Wide },
        new("compact", draw => Compact(draw.Store.HistoryStart + (draw.Caller % draw.Store.History.Count))) { Consumes = Parts.History },
        new("compact-old", draw => Compact(draw.Random.NextInt64(1, draw.Store.WideRevisions.First))),
    ];

    private static IEnumerable<Kind> OfLeases() =>
    [
        new("lease-grant", _ => Call.Of<LeaseGrantResponse>(new LeaseGrantRequest { TTL = 5 }, 0, lease => Assert.Equal(5, lease.TTL))),
        new("lease-renew", draw => Call.Of<LeaseKeepAliveResponse>(
            new LeaseKeepAliveRequest { ID = LargeLease(draw) }, 0, lease => Assert.True(lease.TTL > 0))),
        new("lease-time", draw => Call.Of<LeaseTimeToLiveResponse>(
            new LeaseTimeToLiveRequest { ID = LargeLease(draw) }, 0, lease => Assert.True(lease.TTL > 0))),
        new("lease-keys", draw =>
        {
            var request = new LeaseTimeToLiveRequest { ID = LargeLease(draw), Keys = true };
            var keys = draw.Store.KeysOf(request.ID);
            return Call.Of<LeaseTimeToLiveResponse>(
                request, keys * draw.Store.Wide[0].Length, lease => Assert.Equal(keys, lease.Keys.Distinct().Count()));
        }),
        new("lease-list", draw => Call.Of<LeaseLeasesResponse>(new LeaseLeasesRequest(), draw.Store.Leases, list =>
            Assert.Equal(draw.Store.Leases, list.Leases.Count(lease => lease.ID > 0 && lease.ID <= draw.Store.Leases)))),
        new("lease-revoke", draw =>
            Call.Of<LeaseRevokeResponse>(new LeaseRevokeRequest { ID = LargeLease(draw) }) with { Accepted = StatusCode.NotFound })
        {
            Consumes = Parts.Wide,
        },
        new("lock-new", draw => Lock(draw, draw.Name)),
        new("lock-shared", draw => Lock(draw, $"{draw.Name.Split('/')[0]}-{draw.Caller % 10}")) { Waits = true },
        new("campaign", draw => Call.Of<CampaignResponse>(
            new CampaignRequest { Name = Bytes($"elections/{draw.Name}"), Lease = OwnLease(draw) },
            0,
            won => Assert.Equal(OwnLease(draw), won.Leader.Lease))),
        new("election-leader", draw => Leader(draw, draw.Pick(draw.Store.Large, draw.Store.Wide))),
        new("election-observe", draw =>
            Leader(draw, draw.Store.Large) with { Method = Election.Descriptor.FindMethodByName("Observe"), IsEndless = true }),
    ];

    private static IEnumerable<Kind> Others() =>
    [
        new("hash", draw => draw.Pick(
            Call.Of<HashResponse>(new HashRequest()),
            Call.Of<HashKVResponse>(new HashKVRequest { Revision = draw.Pick(0, draw.Store.OldRevision) }))),
        new("snapshot", _ =>
        {
            var call = Call.OfStream<SnapshotResponse>(new SnapshotRequest(), 4 << 20, parts => Assert.NotEmpty(parts[0].Blob));
            return call with { IsEndless = true };
        })
        {
            Waits = true,
        },
        new("status", draw => draw.Pick(
            Call.Of<StatusResponse>(new StatusRequest(), 0, status => Assert.NotEmpty(status.Version)),
            Call.Of<MemberListResponse>(new MemberListRequest(), 0, list => Assert.NotEmpty(list.Members)),
            Call.Of<AlarmResponse>(new AlarmRequest(), 0, list => Assert.Empty(list.Alarms)),
            Call.Of<AuthStatusResponse>(new AuthStatusRequest(), 0, status => Assert.False(status.Enabled)))),
        new("defragment", _ => Call.Of<DefragmentResponse>(new DefragmentRequest())),
    ];

    private static IEnumerable<Kind> Own() =>
    [
        new("own-swap", draw =>
        {
            var key = draw.Store.Large[draw.Random.Next(draw.Store.Large.Count)];
            return Call.Of<Protos.CompareAndSetResponse>(new Protos.CompareAndSetRequest { Key = key }, 0, result =>
            {
                Assert.Equal((false, key), (result.Succeeded, result.Current.Key));

                // The API may leave a large value out.
                if (!result.Current.Value.IsEmpty)
                {
                    draw.Store.Check(draw.Store.Large, key, result.Current.Value);
                }
            });
        }),
        new("own-range", draw =>
        {
            var set = draw.Pick(draw.Store.Large, draw.Store.Medium, draw.Store.Wide);
            return Call.Of<Protos.RangeResponse>(new Protos.RangeRequest { Key = set.Start, RangeEnd = set.End }, set.ValueBytes, page =>
            {
                Assert.Equal((set.Count, page.Kvs.Count < set.Count), (page.Count, page.More));
                Assert.All(page.Kvs, pair => draw.Store.Check(set, pair.Key, pair.Value));
            });
        }),
        new("own-write", draw => draw.Pick(
            Call.Of<Protos.WriteResponse>(new Protos.AppendRequest { Value = draw.OwnKey }),
            Call.Of<Protos.WriteResponse>(new Protos.PutRequest { Key = draw.OwnKey }),
            Call.Of<Protos.DeleteRangeResponse>(
                new Protos.DeleteRangeRequest { Key = draw.OwnKey }, 0, it => Assert.Equal(0, it.Deleted)))),
        new("own-browse", draw => draw.Pick(
            Call.Of<Protos.ListKeysResponse>(new Protos.ListKeysRequest { Search = Bytes("absent") }, 0, list => Assert.Empty(list.Rows)),
            Call.Of<Protos.ListKeysResponse>(new Protos.ListKeysRequest(), 0, list => Assert.NotEmpty(list.Rows)),
            Call.Of<Protos.ListVersionsResponse>(
                new Protos.ListVersionsRequest { Key = draw.Store.History[0] }, 0, list => Assert.NotEmpty(list.Versions)),
            Call.Of<Protos.ListLeasedKeysResponse>(
                new Protos.ListLeasedKeysRequest { Prefix = draw.Store.Wide.Start }, 0, list => Assert.NotEmpty(list.Keys)))),
        new("own-usage", draw => Call.Of<Protos.GetUsageResponse>(
            new Protos.GetUsageRequest { Prefix = draw.Store.Wide.Start }, 0, it => Assert.Equal(draw.Store.Wide.Count, it.Total.Keys))),
        new("own-status", draw => draw.Pick(
            Call.Of<Protos.NodesResponse>(new Protos.NodesRequest(), 0, list => Assert.NotEmpty(list.Nodes)),
            Call.Of<Protos.StatusResponse>(new Protos.StatusRequest(), 0, status => Assert.NotEmpty(status.Name)),
            Call.Of<Protos.Top>(new Protos.GetTopRequest()),
            Call.Of<Protos.ListQuotasResponse>(new Protos.ListQuotasRequest { StoreBounds = true }, 0, list => Assert.Empty(list.Quotas)))),
    ];

    private static long LargeLease(Operations draw) => 1 + draw.Random.Next(DrawnStore.LargeLeases);

    private static long OwnLease(Operations draw) => DrawnStore.LargeLeases + 1 + draw.Caller;

    private static Call Compact(long revision) =>
        Call.Of<CompactionResponse>(new CompactionRequest { Revision = revision }) with { Accepted = StatusCode.OutOfRange };

    private static Call Lock(Operations draw, string name) => Call.Of<LockResponse>(
        new LockRequest { Name = Bytes($"locks/{name}"), Lease = OwnLease(draw) },
        0,
        held => Assert.Equal($"locks/{name}/{OwnLease(draw):x}", held.Key.ToStringUtf8())) with
    {
        Then = held => Call.Of<UnlockResponse>(new UnlockRequest { Key = ((LockResponse)held).Key }),
    };

    private static Call Leader(Operations draw, KeySet set) => Call.Of<LeaderResponse>(
        new LeaderRequest { Name = Bytes(set.Prefix) }, set.ValueBytes, leader => draw.Store.Check(set, leader.Kv.Key, leader.Kv.Value));

    private static Call Watch(KeySet set, long from, long bytes, Action<List<Event>> check)
    {
        var create = new WatchCreateRequest { Key = set.Start, RangeEnd = set.End, StartRevision = from, PrevKv = true };
        var request = new WatchRequest { CreateRequest = create };
        var call = Call.OfStream<WatchResponse>(request, bytes, responses => check([.. responses.SelectMany(response => response.Events)]));
        return call with { IsEndless = true };
    }

    private static Call WatchHistory(Operations draw)
    {
        var (store, set) = (draw.Store, draw.Store.History);
        var values = set.Count * ((2 * DrawnStore.HistoryVersions) - 1);
        return Watch(set, store.HistoryStart, (long)values * set.ValueBytes, events =>
        {
            Assert.Equal(set.Count * DrawnStore.HistoryVersions, events.Count);
            var pairs = events.SelectMany(change => new[] { change.Kv, change.PrevKv }).OfType<KeyValue>().ToList();
            Assert.Equal(values, pairs.Count);
            pairs.ForEach(pair => store.Check(set, pair.Key, pair.Value, pair.Version));
        });
    }

    private static Call WatchWide(Operations draw)
    {
        var (store, set) = (draw.Store, draw.Store.Wide);
        return Watch(set, store.WideRevisions.First, set.Count * set[0].Length, events =>
        {
            Assert.Equal(store.WideRevisions.First, events[0].Kv.ModRevision);
            Assert.Distinct(events.Select(change => change.Kv.Key));
            events.ForEach(change => store.Check(set, change.Kv.Key, change.Kv.Value));
        });
    }
}
