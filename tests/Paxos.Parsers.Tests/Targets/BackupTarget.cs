using System.Runtime.InteropServices;
using Google.Protobuf;
using Paxos.Administration.Failures;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Cli.Etcdctl.Snapshots;
using Paxos.Node.Protos;
using Paxos.Parsers.Tests.Inputs;
using KeyValue = Paxos.Node.Protos.Etcd.KeyValue;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// A backup as <see cref="ZeroRuns"/>: a bbolt file, or the format before it. With an odd first byte the checksum of the meta page is made
/// to fit. Once paxosctl has found a file intact, reading its keys must not fail.
/// </summary>
internal sealed class BackupTarget : ParserTarget
{
    private const int FileBytesMax = 128 << 10;
    private const int MetaAt = 4096 + BoltFormat.PageHeaderBytes;

    private readonly FileStream file = BoltFiles.CreateScratch();

    public override IReadOnlyList<byte[]> Samples { get; } = CreateSamples();

    public override void Dispose()
    {
        file.Dispose();
        base.Dispose();
    }

    protected override bool Read(byte[] input)
    {
        var (isForged, packed) = input is [var first, .. var rest] ? (first % 2 == 1, rest) : (false, []);
        var bytes = ZeroRuns.Unpack(packed, FileBytesMax);
        if (isForged && bytes.Length >= MetaAt + BoltMeta.Bytes)
        {
            MemoryMarshal.Write(bytes.AsSpan(MetaAt), MemoryMarshal.Read<BoltMeta>(bytes.AsSpan(MetaAt)).Seal());
        }

        RandomAccess.Write(file.SafeFileHandle, bytes, 0);
        file.SetLength(bytes.Length);
        if (Parse<BackupIndex, CommandFailure>(() => SavedSnapshot.Read(file, checksHash: false, _ => { })) is not { } index)
        {
            return false;
        }

        Assert.All(index.ReadPairs(), pair => Assert.False(pair.Key.IsEmpty));
        try
        {
            Assert.Equal(index.Users.Count, AuthBuckets.Decode(index).Users.Count);
            return true;
        }
        catch (Exception refusal) when (refusal is InvalidDataException or InvalidProtocolBufferException)
        {
            return false;
        }
    }

    private static byte[][] CreateSamples()
    {
        // Values of zeros cost nothing in the input, and make a tree with a branch and overflow pages.
        var keys = Enumerable.Range(2, 6).Select(revision => new KeyValue
        {
            Key = ByteString.CopyFromUtf8($"k{revision % 4}"),
            Value = ByteString.CopyFrom(new byte[1_500]),
            ModRevision = revision,
            Lease = revision % 2,
        }).ToList();
        var lease = new SnapshotLease { Id = 1, GrantedSeconds = 60 };
        var bolt = ZeroRuns.Pack(BoltFiles.Write(
        [
            BoltBucket.From(EtcdSchema.KeyBucket, [.. keys.Select(pair =>
                (EtcdSchema.EncodeRevision(pair.ModRevision, 0, isTombstone: pair.ModRevision == 6), pair.ToByteArray()))]),
            BoltBucket.From(EtcdSchema.LeaseBucket, ([1], lease.ToByteArray())),
            BoltBucket.From(EtcdSchema.MetaBucket, ([.. "finishedCompactRev"u8], EtcdSchema.EncodeRevision(2, 0, isTombstone: false))),
            .. AuthBuckets.Encode(StoreSamples.Access),
        ]));

        using var legacy = new MemoryStream();
        new SnapshotEntry { Head = new() { Version = 1, Revision = 7 } }.WriteDelimitedTo(legacy);
        new SnapshotEntry { Lease = lease }.WriteDelimitedTo(legacy);
        new SnapshotEntry { KeyValue = keys[1] }.WriteDelimitedTo(legacy);
        new SnapshotEntry { End = new() { Keys = 1, Leases = 1 } }.WriteDelimitedTo(legacy);
        return [[0, .. bolt], [1, .. bolt], [0, .. ZeroRuns.Pack(legacy.ToArray())]];
    }
}
