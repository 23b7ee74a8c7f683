using Google.Protobuf;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Bench.Calls;

/// <summary>The calls that are timed, and the data that they find.</summary>
internal static class CallCatalog
{
    public const string Prefix = "calls/";
    public const string User = "bench";
    public const string Password = "only-for-this-run";

    private const long Lease = 0x77;
    private const int SmallBytes = 200;
    private const int LargeBytes = 20_000;
    private const int ListedKeys = 2_000;

    private static readonly string SmallValue = RandomText(SmallBytes);
    private static readonly string LargeValue = RandomText(LargeBytes);

    /// <summary>What a new cluster is filled with.</summary>
    public static IEnumerable<CallStep> Data =>
    [
        Grant(Lease),
        Put("small", SmallValue),
        Put("large", LargeValue),
        .. Enumerable.Range(0, ListedKeys).Select(number => Put($"list/{number:0000}", RandomText(1_000))),
    ];

    /// <summary>The reads are first, because a snapshot of etcd and both stores' hashes grow with the history.</summary>
    public static IReadOnlyList<TimedCall> All { get; } = [.. KeyReads(), .. LeasesAndWatches(), .. Administration(), .. Writes()];

    private static TimedCall[] KeyReads() =>
    [
        new("small get", _ => [Range(new() { Key = Key("small") })]) { Arguments = ["get", $"{Prefix}small"] },
        new("large get", _ => [Range(new() { Key = Key("large") })]) { Arguments = ["get", $"{Prefix}large"] },
        new("serializable get", _ => [Range(new() { Key = Key("small"), Serializable = true })])
        {
            Arguments = ["get", $"{Prefix}small", "--consistency=s"],
        },
        new("list of 100", _ => [Range(new() { Key = Key("list/00"), RangeEnd = EndOf("list/00") })])
        {
            Arguments = ["get", $"{Prefix}list/00", "--prefix"],
        },
        new("count of 2,000", _ => [Range(new() { Key = Key("list/"), RangeEnd = EndOf("list/"), CountOnly = true })]),
    ];

    private static TimedCall[] LeasesAndWatches() =>
    [
        new("time to live", _ => [OfLeases("LeaseTimeToLive", "timetolive", new LeaseTimeToLiveRequest { ID = Lease })])
        {
            Arguments = ["lease", "timetolive", $"{Lease:x}"],
        },
        new("lease list", _ => [OfLeases("LeaseLeases", "leases", new LeaseLeasesRequest())]) { Arguments = ["lease", "list"] },
        new("renewal on a new stream", _ => [Renew()])
        {
            Shape = CallShape.NewStream, Arguments = ["lease", "keep-alive", "--once", $"{Lease:x}"],
        },
        new("renewal on an open stream", _ => [Renew()]) { Shape = CallShape.OpenStream },
        new("watch on a new stream", caller => [Watch(caller)]) { Shape = CallShape.NewStream },
        new("watch and cancel on an open stream", caller => [Watch(caller), OfWatches(new() { CancelRequest = new() { WatchId = 1 } })])
        {
            Shape = CallShape.OpenStream,
        },
    ];

    private static TimedCall[] Administration() =>
    [
        new("member list", _ => [ListMembers()]) { Arguments = ["member", "list"], NeedsRoot = true },
        new("status", _ => [OfMaintenance("Status", "status", new StatusRequest())])
        {
            Arguments = ["endpoint", "status"], NeedsRoot = true,
        },
        new("alarm list", _ => [OfMaintenance("Alarm", "alarm", new AlarmRequest())]) { Arguments = ["alarm", "list"], NeedsRoot = true },
        new("hash", _ => [OfMaintenance("HashKV", "hashkv", new HashKVRequest())]) { Arguments = ["endpoint", "hashkv"], NeedsRoot = true },
        new("snapshot", _ => [OfMaintenance("Snapshot", "snapshot", new SnapshotRequest())])
        {
            Shape = CallShape.Download, Arguments = ["snapshot", "save", "saved.db"], NeedsRoot = true,
        },
        new("user get", _ => [new("etcdserverpb.Auth/UserGet", "auth/user/get", new AuthUserGetRequest { Name = User })])
        {
            Arguments = ["user", "get", User], NeedsRoot = true, NeedsUsers = true,
        },
    ];

    private static TimedCall[] Writes() =>
    [
        new("small put", caller => [Put($"put/{caller}", SmallValue)]) { Arguments = ["put", $"{Prefix}put", SmallValue] },
        new("large put", caller => [Put($"put/{caller}", LargeValue)]) { Arguments = ["put", $"{Prefix}put", LargeValue] },
        new("small transaction", caller => [Swap($"swap/{caller}", SmallValue)]),
        new("large transaction", caller => [Swap($"swap/{caller}", LargeValue)]),
        new("put and delete", caller => [Put($"gone/{caller}", SmallValue), Delete($"gone/{caller}")]),
        new("grant and revoke", caller =>
            [Grant(1_000 + caller), OfLeases("LeaseRevoke", "revoke", new LeaseRevokeRequest { ID = 1_000 + caller })]),
        new("lock and unlock", caller =>
        [
            new("v3lockpb.Lock/Lock", "lock/lock", new LockRequest { Name = Key($"lock/{caller}"), Lease = Lease }),
            new("v3lockpb.Lock/Unlock", "lock/unlock", new UnlockRequest { Key = Key($"lock/{caller}/{Lease:x}") }),
        ]),
    ];

    private static string RandomText(int length) => Random.Shared.GetString("abcdefghijklmnopqrstuvwxyz0123456789", length);

    private static ByteString Key(string name) => ByteString.CopyFromUtf8(Prefix + name);

    private static ByteString EndOf(string prefix) => StoreKey.EndOfPrefix(Key(prefix));

    private static PutRequest Pair(string key, string value) => new() { Key = Key(key), Value = ByteString.CopyFromUtf8(value) };

    private static CallStep Put(string key, string value) => OfKeys("Put", "put", Pair(key, value));

    private static CallStep Delete(string key) => OfKeys("DeleteRange", "deleterange", new DeleteRangeRequest { Key = Key(key) });

    private static CallStep ListMembers() =>
        new("etcdserverpb.Cluster/MemberList", "cluster/member/list", new MemberListRequest { Linearizable = true });

    private static CallStep Range(RangeRequest request) => OfKeys("Range", "range", request);

    private static CallStep Swap(string key, string value) => OfKeys("Txn", "txn", new TxnRequest
    {
        Compare = { new Compare { Key = Key("small"), Target = Compare.Types.CompareTarget.Version, Version = 1 } },
        Success = { new RequestOp { RequestPut = Pair(key, value) } },
    });

    private static CallStep Grant(long id) => OfLeases("LeaseGrant", "grant", new LeaseGrantRequest { ID = id, TTL = 86_400 });

    private static CallStep Renew() => OfLeases("LeaseKeepAlive", "keepalive", new LeaseKeepAliveRequest { ID = Lease });

    private static CallStep Watch(int caller) => OfWatches(new() { CreateRequest = new() { Key = Key($"watch/{caller}"), WatchId = 1 } });

    private static CallStep OfKeys(string method, string path, IMessage request) => new($"etcdserverpb.KV/{method}", $"kv/{path}", request);

    private static CallStep OfWatches(WatchRequest request) => new("etcdserverpb.Watch/Watch", "watch", request);

    private static CallStep OfLeases(string method, string path, IMessage request) =>
        new($"etcdserverpb.Lease/{method}", $"lease/{path}", request);

    private static CallStep OfMaintenance(string method, string path, IMessage request) =>
        new($"etcdserverpb.Maintenance/{method}", $"maintenance/{path}", request);
}
