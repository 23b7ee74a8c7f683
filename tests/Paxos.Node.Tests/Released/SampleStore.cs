using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Released;

/// <summary>Puts something of every kind into a store, and writes down what is in it.</summary>
internal sealed class SampleStore(GrpcChannel channel)
{
    private const int LargeBytes = 200_000;
    private const int LeaseSeconds = 1_000_000;
    private const int RevisionsKept = 10;

    private readonly KV.KVClient keys = new(channel);
    private readonly Lease.LeaseClient leases = new(channel);
    private readonly Protos.Store.StoreClient values = new(channel);
    private readonly Protos.Usage.UsageClient usage = new(channel);

    private static CallOptions Options => new(deadline: DateTime.UtcNow.AddMinutes(1));

    /// <summary>
    /// Writes, deletes, appends, compares, and forgets old revisions; enough bytes for a snapshot of the smallest kind. It may be called
    /// again.
    /// </summary>
    public async Task FillAsync()
    {
        byte[][] names = [[0], [0, 255, 10], [255, 255], "with space"u8.ToArray(), "日本/çãé"u8.ToArray()];
        foreach (var name in names)
        {
            await PutAsync(ByteString.CopyFrom(name), ByteString.CopyFrom([.. name.Reverse()]));
        }

        for (var number = 0; number < 20; number++)
        {
            await PutAsync(Text($"user/{number:000}"), Text($"value {number}"));
            await PutAsync(Text("counter"), Text($"{number}"));
            await PutAsync(Text("large"), ByteString.CopyFrom(Enumerable.Repeat((byte)('a' + number), LargeBytes).ToArray()));
            await values.AppendAsync(new Protos.AppendRequest { Value = Text($"appended {number}") }, Options);
        }

        await keys.DeleteRangeAsync(new DeleteRangeRequest { Key = Text("user/005"), RangeEnd = Text("user/008") }, Options);
        var lease = (await leases.LeaseGrantAsync(new LeaseGrantRequest { TTL = LeaseSeconds }, Options)).ID;
        await PutAsync(Text("leased"), Text("as long as its lease"), lease);
        var transaction = new TxnRequest
        {
            Compare = { new Compare { Key = Text("counter"), Target = Compare.Types.CompareTarget.Value, Value = Text("19") } },
            Success = { Operation("txn/a"), Operation("txn/b") },
            Failure = { Operation("txn/c") },
        };
        var revision = (await keys.TxnAsync(transaction, Options)).Header.Revision;
        await keys.CompactAsync(new CompactionRequest { Revision = revision - RevisionsKept }, Options);
    }

    /// <summary>What each of the last revisions changed, every key with its value, revisions and lease, and the quotas.</summary>
    public async Task<string> DescribeAsync()
    {
        var text = new StringBuilder();
        var newest = (await ReadAsync(0)).Header.Revision;
        for (var revision = newest - RevisionsKept; revision <= newest; revision++)
        {
            text.Append(CultureInfo.InvariantCulture, $"revision {revision}\n");
            foreach (var pair in (await ReadAsync(revision)).Kvs.Where(pair => pair.ModRevision == revision || revision == newest))
            {
                text.Append(CultureInfo.InvariantCulture, $"  {Readable(pair.Key)} = {Readable(pair.Value)}");
                text.Append(CultureInfo.InvariantCulture, $" created {pair.CreateRevision} modified {pair.ModRevision}");
                text.Append(CultureInfo.InvariantCulture, $" version {pair.Version}{await DescribeAsync(pair.Lease)}\n");
            }
        }

        foreach (var quota in (await usage.ListQuotasAsync(new(), Options)).Quotas)
        {
            text.Append(CultureInfo.InvariantCulture, $"quota {Readable(quota.Prefix)} of {quota.LimitBytes} bytes\n");
        }

        return text.ToString();
    }

    private async Task<string> DescribeAsync(long lease)
    {
        if (lease == 0)
        {
            return "";
        }

        var found = await leases.LeaseTimeToLiveAsync(new LeaseTimeToLiveRequest { ID = lease, Keys = true }, Options);
        return $" lease {lease} of {found.GrantedTTL} s for {string.Join(' ', found.Keys.Select(Readable))}";
    }

    private static RequestOp Operation(string key) =>
        new() { RequestPut = new PutRequest { Key = Text(key), Value = Text("transaction") } };

    private static ByteString Text(string text) => ByteString.CopyFromUtf8(text);

    private static string Readable(ByteString bytes) => bytes.Length < 100
        ? Uri.EscapeDataString(Encoding.Latin1.GetString(bytes.Span))
        : $"{bytes.Length} bytes {Convert.ToHexString(SHA256.HashData(bytes.Span))}";

    private async Task<RangeResponse> ReadAsync(long revision)
    {
        var everything = ByteString.CopyFrom(0);
        return await keys.RangeAsync(new RangeRequest { Key = everything, RangeEnd = everything, Revision = revision }, Options);
    }

    private async Task PutAsync(ByteString key, ByteString value, long lease = 0) =>
        await keys.PutAsync(new PutRequest { Key = key, Value = value, Lease = lease }, Options);
}
