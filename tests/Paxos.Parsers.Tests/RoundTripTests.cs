using System.Text;
using System.Text.Json.Nodes;
using CsCheck;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Tests.Disk;
using Paxos.Parsers.Tests.Inputs;
using Paxos.Parsers.Tests.Targets;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Testing.Disks;

namespace Paxos.Parsers.Tests;

/// <summary>What is written is read again as it was, for any values and not only for the samples.</summary>
public sealed class RoundTripTests
{
    private static readonly Gen<byte[]> Keys = Gen.Byte[0, 3].Array[1, 2];

    private static readonly Gen<Operation> Writes = Gen.OneOf(
        Gen.Select(Keys, Gen.Byte.Array[0, 300], Gen.Long[0, 2], (key, value, lease) =>
            (Operation)new PutOperation(key, value) { Lease = lease }),
        Gen.Select(Keys, Keys, (key, end) => (Operation)new DeleteRangeOperation(key, end)),
        Gen.Select(Gen.Long[1, 2], Gen.Long[1, 20], (lease, seconds) => (Operation)new GrantLeaseOperation(lease, seconds)),
        Gen.Long[1, 10].Select(revision => (Operation)new CompactOperation(revision)));

    [Fact]
    public void An_accept_keeps_its_numbers_and_commands()
    {
        var numbers = Gen.OneOf(Gen.ULong, Gen.Int[0, 63].Select(bits => 1UL << bits), Gen.Const(ulong.MaxValue));

        Seeded.ForAll(Gen.Select(Gen.UInt, numbers.Array[3], Gen.Byte.Array[0, 300].Array[1, 4]), count: 1_000, each =>
        {
            var (epoch, number, payloads) = each;
            var batch = Batch.Of(5, [.. payloads.Select(payload => new Execute(new SessionId(1), 2, 1, payload))]);
            var sent = new Accept(new Ballot(epoch, number[0], number[1]), new Slot(9), [batch], new Slot(8), new Slot(7), number[2]);

            var received = Assert.IsType<Accept>(MessageCodec.Decode(MessageCodec.Encode(sent)));

            Assert.Equal(sent, received with { Batches = sent.Batches });
            Assert.Equal(payloads, Assert.Single(received.Batches).Commands.Cast<Execute>().Select(command => command.Payload.ToArray()));
        });
    }

    [Fact]
    public void A_range_keeps_its_options()
    {
        var requests = ProtoMessages.Of(RangeRequest.Descriptor).Select(message => (RangeRequest)message)
            .Where(request => Enum.IsDefined(request.SortOrder) && Enum.IsDefined(request.SortTarget));

        Seeded.ForAll(requests, count: 1_000, request =>
        {
            var sent = EtcdOperations.ToOperation(request);

            var received = Assert.IsType<RangeOperation>(OperationCodec.Decode(OperationCodec.Encode(sent)));

            Assert.Equal(sent, received with { Key = sent.Key, RangeEnd = sent.RangeEnd });
            Assert.Equal(request.Key, ByteString.CopyFrom(received.Key.Span));
            Assert.Equal(request.RangeEnd, ByteString.CopyFrom(received.RangeEnd.Span));
        });
    }

    [Fact]
    public void A_journal_gives_back_its_records() => Seeded.ForAll(Gen.Int[0, 5_000].Array[1, 3].Array[0, 12], count: 60, groups =>
    {
        var disk = new BlockDisk();
        var written = new List<byte[]>();
        using (var journal = JournalBench.Open(disk).Journal)
        {
            foreach (var (number, lengths) in groups.Index())
            {
                ReadOnlyMemory<byte>[] records = [.. lengths.Select((length, index) => JournalBench.Record(number + index, length))];
                Assert.True(journal.TryAppend([.. records], JournalBench.Summary(number + 1), essential: false));
                written.AddRange(records.Select(record => record.ToArray()));
            }
        }

        var found = JournalBench.Open(disk);
        found.Journal.Dispose();

        Assert.Equal(written.Select(Convert.ToBase64String), found.Records.Select(Convert.ToBase64String));
    });

    [Fact]
    public void A_restored_store_responds_as_before() => Seeded.ForAll(Gen.Select(Writes.Array[0, 30], Gen.Int[1, 500]), 200, each =>
    {
        var (operations, chunkBytes) = each;
        var original = SampleLearner.After(operations).Machine;

        var restored = CompleteSnapshot.Of(original, chunkBytes).Restore();

        Assert.All(StoreSamples.Probes, probe => Assert.Equal(
            OperationResultCodec.Encode(original.Store.Apply(probe)).ToArray(),
            OperationResultCodec.Encode(restored.Store.Apply(probe)).ToArray()));
    });

    [Fact]
    public void A_bbolt_file_gives_back_its_pairs()
    {
        using var file = BoltFiles.CreateScratch();
        var lengths = Gen.Frequency((8, Gen.Int[0, 50]), (1, Gen.Int[0, 10_000]));

        Seeded.ForAll(lengths.Array[0, 300].Array[1, 3], count: 30, buckets =>
        {
            var written = buckets.Select(values => values.Select((length, index) =>
                (Key: Encoding.UTF8.GetBytes($"{index:D4}"), Value: JournalBench.Record(index, length).ToArray())).ToArray()).ToList();
            var bytes = BoltFiles.Write(written.Select((pairs, index) => BoltBucket.From($"bucket{index}", pairs)));
            RandomAccess.Write(file.SafeFileHandle, bytes, 0);

            var reader = BoltReader.Open(new FileRegion(file.SafeFileHandle, 0, bytes.Length))!;

            Assert.Equal(
                written.Select(pairs => string.Join('\n', pairs.Select(pair => Convert.ToBase64String([.. pair.Key, .. pair.Value])))),
                reader.ReadBuckets().Select(bucket => string.Join('\n', reader.ReadPairs(bucket)
                    .Select(pair => Convert.ToBase64String([.. pair.Key, .. pair.Value.Read()])))).ToList());
        });
    }

    [Fact]
    public void Every_request_comes_back_from_its_json() => Seeded.ForAll(
        Gen.OneOf(ProtoMessages.Requests.Select(type => ProtoMessages.Of(type)).ToArray()),
        count: 1_500,
        sent => Assert.Equal(sent, JsonMessages.Parse(new(Encoding.UTF8.GetBytes(JsonMessages.Format(sent))), sent.Descriptor)));

    [Fact]
    public void Every_response_has_the_json_of_protobufs_formatter_without_its_spaces_and_escapes() => Seeded.ForAll(
        Gen.OneOf(ProtoMessages.Responses.Select(type => ProtoMessages.Of(type, depth: 2)).ToArray()),
        count: 3_000,
        message =>
        {
            var formatter = new JsonFormatter(JsonFormatter.Settings.Default.WithPreserveProtoFieldNames(true));

            Assert.Equal(JsonMessages.Format(JsonNode.Parse(formatter.Format(message))!), JsonMessages.Format(message));
        });

    [Fact]
    public void A_bare_number_in_json_is_not_rounded() => Seeded.ForAll(Gen.Long, count: 500, id =>
    {
        var json = Encoding.UTF8.GetBytes($$"""{"ID": {{id}}}""");

        Assert.Equal(new LeaseRevokeRequest { ID = id }, JsonMessages.Parse(new(json), LeaseRevokeRequest.Descriptor));
    });

    [Fact]
    public void Any_transaction_gets_the_same_response_with_and_without_the_fast_path()
    {
        using var target = (FastPathTarget)AllTargets.Create("fast-path");

        Seeded.ForAll(ProtoMessages.Of(TxnRequest.Descriptor), count: 200, request => target.Check(FastPathTarget.InputFor(request)));
    }
}
