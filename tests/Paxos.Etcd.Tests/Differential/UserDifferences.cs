using Google.Protobuf;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>Where this store is meant to answer a caller otherwise than etcd 3.4.23 or 3.6.5 does.</summary>
internal static class UserDifferences
{
    public const string Denied = "PermissionDenied: etcdserver: permission denied";
    public const string NoUser = "InvalidArgument: etcdserver: user name is empty";
    public const string InvalidToken = "Unauthenticated: etcdserver: invalid auth token";

    private static readonly ByteString AboveAllKeys = ByteString.CopyFrom(0xFF);

    /// <summary>
    /// Rights that etcd does not ask for. Each row has probes: requests that change nothing, and for which etcd asks for just those rights.
    /// So it is still etcd that says whether the caller has them.
    /// </summary>
    public static IReadOnlyList<(string Name, Func<UserCall, IEnumerable<IMessage>> Probes)> FurtherRights { get; } =
    [
        ("leases and all transactions need a user", call =>
            call.Request is TxnRequest || call.Request.Descriptor.Name.StartsWith("Lease", StringComparison.Ordinal)
                ? [new AuthUserGetRequest { Name = call.Caller }]
                : []),
        ("a compaction needs root", call => call.Request is CompactionRequest ? [new AuthRoleListRequest()] : []),
        ("nested transactions are checked", call => Parts(call.Request).Skip(1).OfType<TxnRequest>().SelectMany(ProbesOf)),
        ("prev_kv in a transaction needs read", call => InnerPuts(call).Where(put => put.PrevKv).Select(put => Read(put.Key))),
        ("a lease in a transaction needs write on its keys", call => InnerPuts(call).SelectMany(it => call.Leased[it.Lease]).Select(Write)),
        ("a renewal needs write on the keys", call => call.Request is LeaseKeepAliveRequest it ? call.Leased[it.ID].Select(Write) : []),
        ("a lease's keys need read", call =>
            call.Request is LeaseTimeToLiveRequest { Keys: true } it ? call.Leased[it.ID].Select(Read) : []),
        ("the list of leases needs read on their keys", call =>
            call.Request is LeaseLeasesRequest ? call.Leased.SelectMany(keys => keys).Select(Read) : []),
    ];

    /// <summary>Requests that both refuse in other words. Each row takes the request, etcd's answer and ours.</summary>
    public static IReadOnlyList<(string Name, Func<IMessage, string, string, bool> Holds)> OtherWords { get; } =
    [
        ("a login does not tell that the user has no password", (request, etcd, here) => request is AuthenticateRequest
            && etcd.Contains("no password user", StringComparison.Ordinal) && here.EndsWith("or password", StringComparison.Ordinal)),
        ("a caller without a login is not the user without a name", (request, etcd, here) => request is AuthUserGetRequest { Name: "" }
            && etcd == "FailedPrecondition: etcdserver: user name not found" && here == NoUser),
        ("a time to live is checked before the caller", (_, etcd, here) =>
            IsRefusal(etcd) && here == "OutOfRange: etcdserver: too large lease TTL"),
        ("a transaction has several mistakes", (request, etcd, here) => request is TxnRequest && !IsRefusal(etcd) && !IsRefusal(here)),
    ];

    /// <summary>Whether the answer refuses the caller, and not the request.</summary>
    public static bool IsRefusal(string answer) => answer is Denied or NoUser or InvalidToken;

    /// <summary>Makes a single key of each range that ends before it begins. What etcd asks for such a range follows no rule.</summary>
    public static IMessage WithoutInvertedRanges(IMessage request) =>
        ChangeEnds(request, (key, end) => end.Span is [0] || end.Span.SequenceCompareTo(key.Span) > 0 ? end : ByteString.Empty);

    /// <summary>The same keys with an end, because etcd checks some ranges without one by their first key only.</summary>
    public static IMessage WithoutOpenRanges(IMessage request) => ChangeEnds(request, (_, end) => end.Span is [0] ? AboveAllKeys : end);

    private static IMessage ChangeEnds(IMessage request, Func<ByteString, ByteString, ByteString> change)
    {
        var copy = request.Descriptor.Parser.ParseFrom(request.ToByteArray());
        foreach (var part in Parts(copy).Where(part => part is RangeRequest or DeleteRangeRequest or Compare or WatchCreateRequest))
        {
            var key = part.Descriptor.Fields["key"].Accessor;
            var end = part.Descriptor.Fields["range_end"].Accessor;
            end.SetValue(part, change((ByteString)key.GetValue(part), (ByteString)end.GetValue(part)));
        }

        return copy;
    }

    private static IEnumerable<IMessage> Parts(IMessage? request) => request switch
    {
        null => [],
        TxnRequest it => [it, .. it.Compare, .. it.Success.Concat(it.Failure).SelectMany(Parts)],
        RequestOp it => Parts(it.RequestRange ?? it.RequestPut ?? it.RequestDeleteRange ?? (IMessage?)it.RequestTxn),
        _ => [request],
    };

    private static IEnumerable<PutRequest> InnerPuts(UserCall call) => Parts(call.Request).Skip(1).OfType<PutRequest>();

    private static IEnumerable<TxnRequest> ProbesOf(TxnRequest nested) =>
        [new() { Compare = { nested.Compare } }, new() { Failure = { nested.Success } }, new() { Failure = { nested.Failure } }];

    private static RangeRequest Read(ByteString key) => new() { Key = key };

    private static TxnRequest Write(ByteString key) => new() { Failure = { new RequestOp { RequestPut = new() { Key = key } } } };
}

/// <param name="Leased">The keys of each lease before the request.</param>
internal sealed record UserCall(string Caller, IMessage Request, ILookup<long, ByteString> Leased);
