using Google.Protobuf;
using Paxos.Etcd.Tests.Servers;
using Paxos.Node.Protos.Etcd;
using Order = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortOrder;
using Target = Paxos.Node.Protos.Etcd.RangeRequest.Types.SortTarget;

namespace Paxos.Etcd.Tests.Differential;

/// <summary>What random requests have found, as short sequences; and where our answer is another one than etcd 3.4's, and why.</summary>
public sealed class NamedCaseTests
{
    private const long UnknownLease = 77;
    private static readonly ByteString FromKeyOn = ByteString.CopyFrom(0);

    [Fact]
    public async Task What_once_differed_is_equal()
    {
        await using var etcd = await EtcdServer.StartAsync();
        await using var server = await Subject.StartAsync();
        using var reference = new EtcdConnection(etcd.Endpoint);
        using var subject = new EtcdConnection(server.Endpoint);
        var run = new DifferentialRun(seed: 0, reference, subject);
        IMessage[] requests =
        [
            Put("a", "1"), Put("a", "2"), Put("b", "3"), new CompactionRequest { Revision = 3 },

            // Below zero a revision is the current one, but within a transaction it is compacted.
            new RangeRequest { Key = Text("a"), Revision = -1 },
            Transaction(new RequestOp { RequestRange = new RangeRequest { Key = Text("a"), Revision = -1 } }),

            // An operation that is none, a key that is not there, a lease that is not there.
            Transaction(new RequestOp()),
            Transaction(new RequestOp { RequestPut = new PutRequest { Key = Text("none"), IgnoreValue = true } }),
            Transaction(new RequestOp { RequestPut = new PutRequest { Key = Text("a"), Lease = UnknownLease } }),
        ];

        foreach (var request in requests)
        {
            await run.SendAsync(request);
        }

        Assert.True(run.Differences.Length == 0, run.Differences);
        Assert.Equal(0, run.RefusedOtherwise);
    }

    // etcd 3.4 gives no reason beside the revision, and clients make their own text of it.
    [Fact]
    public async Task A_watch_from_a_compacted_revision_ends_with_the_compaction_and_no_text()
    {
        await using var server = await Subject.StartAsync();
        using var connection = new EtcdConnection(server.Endpoint);
        await SendAllAsync(connection, Put("a", "1"), Put("a", "2"), Put("a", "3"), new CompactionRequest { Revision = 4 });
        using var watches = connection.OpenWatches();

        var log = await watches.CreateAsync(new WatchCreateRequest { Key = Text("a"), StartRevision = 2 });
        await watches.WaitForEventsAsync(log, events: 1);

        Assert.EndsWith("WatchResponse(canceled=True compact_revision=4)", log.Text, StringComparison.Ordinal);
    }

    // etcd 3.4 forgets such a deletion (etcd-io/etcd 19179); later versions do not.
    [Fact]
    public async Task A_deletion_at_the_revision_of_a_compaction_is_still_told()
    {
        await using var server = await PaxosServer.StartAsync();
        using var connection = new EtcdConnection(server.Endpoint);
        await SendAllAsync(connection, Put("a", "1"), new DeleteRangeRequest { Key = Text("a") }, new CompactionRequest { Revision = 3 });
        using var watches = connection.OpenWatches();

        var log = await watches.CreateAsync(new WatchCreateRequest { Key = Text("a"), StartRevision = 3 });
        await watches.WaitForEventsAsync(log, events: 1);

        Assert.EndsWith("Event(type=Delete kv=(key='a' mod_revision=3))", log.Text, StringComparison.Ordinal);
    }

    // etcd 3.4 takes the first keys and sorts those; later versions sort first.
    [Fact]
    public async Task A_limit_cuts_what_is_sorted_also_without_a_direction()
    {
        await using var server = await PaxosServer.StartAsync();
        using var connection = new EtcdConnection(server.Endpoint);
        await SendAllAsync(connection, Put("c", "1"), Put("b", "2"), Put("a", "3"));

        var answer = await connection.SendAsync(new RangeRequest
        {
            Key = Text("a"),
            RangeEnd = FromKeyOn,
            Limit = 1,
            SortOrder = Order.None,
            SortTarget = Target.Value,
        });

        Assert.Contains("kvs=[(key='c'", answer.Text, StringComparison.Ordinal);
    }

    // etcd overlooks that such a deletion covers the put, and changes the key twice in one revision.
    [Fact]
    public async Task A_key_is_never_written_twice_by_one_transaction()
    {
        await using var server = await PaxosServer.StartAsync();
        using var connection = new EtcdConnection(server.Endpoint);

        var answer = await connection.SendAsync(Transaction(
            new RequestOp { RequestPut = Put("b", "1") },
            new RequestOp { RequestDeleteRange = new DeleteRangeRequest { Key = Text("a"), RangeEnd = FromKeyOn } }));

        Assert.Equal("InvalidArgument: etcdserver: duplicate key given in txn request", answer.Text);
    }

    private static async Task SendAllAsync(EtcdConnection connection, params IMessage[] requests)
    {
        foreach (var request in requests)
        {
            var answer = await connection.SendAsync(request);
            Assert.False(answer.IsError, answer.Text);
        }
    }

    private static PutRequest Put(string key, string value) => new() { Key = Text(key), Value = Text(value) };

    private static TxnRequest Transaction(params RequestOp[] operations) => new() { Success = { operations } };

    private static ByteString Text(string text) => ByteString.CopyFromUtf8(text);
}
