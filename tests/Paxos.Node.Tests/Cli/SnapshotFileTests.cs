using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Google.Protobuf;
using Paxos.Api.Backups;
using Paxos.Backup.Etcd;
using Paxos.Backup.Storage;
using Paxos.Cli.Etcdctl.Snapshots;
using Paxos.Cli.Failures;
using Paxos.Node.Protos;
using Paxos.Node.Tests.ClientApi.Etcd;
using Paxos.Node.Tests.Disk;
using KeyValue = Paxos.Node.Protos.Etcd.KeyValue;

namespace Paxos.Node.Tests.Cli;

/// <summary>Which files a restore accepts, in paxosctl and in a learner alike.</summary>
public sealed class SnapshotFileTests : IDisposable
{
    // The pages of the sample: two leaves, their branch, and the list of buckets.
    private const int Page = 4096;
    private const int Leaf = 3 * Page;
    private const int Branch = 5 * Page;
    private const int Buckets = 6 * Page;

    private readonly ScratchFolder folder = new();

    private string Saved => Path.Combine(folder.Path, "saved");

    private string Copy => Path.Combine(folder.Path, "copy");

    public void Dispose() => folder.Dispose();

    [Theory]
    [InlineData(Branch + 24, 5, "page 5 is used twice")]
    [InlineData(Branch + 40, 3, "page 3 is used twice")]
    [InlineData(Branch + 24, 99, "it refers to page 99 and has only 7")]
    [InlineData(Branch + 24, 2, "neither a branch nor a leaf")]
    [InlineData(Leaf, 9, "page 3 carries the number 9")]
    [InlineData(Leaf + 10, 0xFFFF, "1048560 bytes are expected")]
    [InlineData(Leaf + 12, -1, "17592186044416 bytes are expected")]
    [InlineData(Leaf + 28, -1, "4294967295 bytes are expected")]
    [InlineData(Leaf + 36, 48, "do not follow each other")]
    [InlineData(Leaf + 88, 0, "a revision is malformed")]
    [InlineData(Leaf + 97, 0, "an entry cannot be decoded")]
    [InlineData(Leaf + Page + 84, 0, "out of order")]
    [InlineData(Buckets + 16, 0, "where a bucket must be")]
    [InlineData(Buckets + 32, 0x05_61_61_61, "another program's database")]
    public async Task A_broken_tree_is_refused_although_its_hash_matches(int offset, int number, string reason)
    {
        var file = await SampleAsync();
        MemoryMarshal.Write(file.AsSpan(offset), number);

        await AssertRefusedAsync(WithHash(file), reason);
    }

    [Fact]
    public async Task Files_that_are_cut_changed_or_foreign_are_refused()
    {
        var file = await SampleAsync();

        await AssertRefusedAsync([], "is not a snapshot");
        await AssertRefusedAsync(new byte[3 * Page], "is not a snapshot");
        await AssertRefusedAsync(file[..Branch], "truncated after 5 of 7 pages");
        await AssertRefusedAsync(file, "--skip-hash-check");
        await AssertRefusedAsync([.. file, .. new byte[32]], "its hash does not match");
        await AssertRefusedAsync(WithHash(Legacy(keys: 3)), "is inconsistent with the earlier entries");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(Page)]
    public async Task A_copied_database_is_restored_even_with_a_torn_meta_page(int torn)
    {
        var file = await SampleAsync();
        file[torn + 32] ^= 1;

        var outcome = await RunAsync([.. file, .. new byte[Page]], "copy", Saved, Copy, "--skip-hash-check");

        Assert.Equal($"Copied 8 keys of revision 9 to {Copy}.\n", outcome.Output);
        Assert.Equal(8, RestoredFile.Load(Copy).Keys.Count);
    }

    [Fact]
    public async Task The_format_of_earlier_versions_is_restored_with_its_revisions()
    {
        var status = await RunAsync(WithHash(Legacy(keys: 2)), "status", Saved);
        var restored = RestoredFile.Load(Saved);

        Assert.EndsWith(", 5, 2, 512 B, \n", status.Output, StringComparison.Ordinal);
        Assert.Equal(
            [("a", 3, 5, 2, 7, 3), ("b", 2, 2, 1, 0, 0)],
            from it in restored.Keys
            select (it.Key, it.Pair.CreateRevision, it.Pair.ModRevision, it.Pair.Version, it.Pair.Lease, it.Pair.Value.Length));
    }

    [Fact]
    public async Task No_changed_byte_of_the_structure_crashes_the_reader()
    {
        var refused = 0;
        await using var file = File.Create(Saved);
        foreach (var sample in new[] { Legacy(keys: 2), await SampleAsync() })
        {
            foreach (var offset in Enumerable.Range(0, sample.Length).Where(offset => offset % Page is < 110 or BoltFormat.NoteOffset))
            {
                RandomAccess.Write(file.SafeFileHandle, sample, 0);
                RandomAccess.Write(file.SafeFileHandle, [(byte)~sample[offset]], offset);

                var failure = Record.Exception(() => SavedSnapshot.Read(file, checksHash: true, _ => { }));

                Assert.True(failure is null or EtcdctlFailure, $"Byte {offset}: {failure}");
                refused += failure is null ? 0 : 1;
            }
        }

        Assert.InRange(refused, 200, int.MaxValue);
    }

    private static byte[] WithHash(byte[] content) => [.. content, .. SHA256.HashData(content)];

    private static async Task<byte[]> SampleAsync()
    {
        var pairs = Enumerable.Range(2, 8).Select(revision => (EtcdSchema.EncodeRevision(revision, 0, isTombstone: false), new KeyValue
        {
            Key = EtcdPort.Bytes($"k{revision}"),
            CreateRevision = revision,
            ModRevision = revision,
            Version = 1,
            Value = ByteString.CopyFrom(new byte[896]),
        }.ToByteArray()));
        using var file = new MemoryStream();
        await foreach (var piece in new BoltWriter([BoltBucket.From(EtcdSchema.KeyBucket, [.. pairs])]).EncodeAsync(note: []))
        {
            await file.WriteAsync(piece);
        }

        return file.ToArray();
    }

    private static byte[] Legacy(int keys)
    {
        var bytes = new byte[512];
        using var file = new MemoryStream(bytes);
        new SnapshotEntry { Head = new() { Version = 1, Revision = 5 } }.WriteDelimitedTo(file);
        new SnapshotEntry { Lease = new() { Id = 7, GrantedSeconds = 600 } }.WriteDelimitedTo(file);
        var pair = new KeyValue { Key = EtcdPort.Bytes("a"), Value = EtcdPort.Bytes("old"), Lease = 7 };
        (pair.CreateRevision, pair.ModRevision, pair.Version) = (3, 5, 2);
        new SnapshotEntry { KeyValue = pair }.WriteDelimitedTo(file);
        pair = new KeyValue { Key = EtcdPort.Bytes("b"), CreateRevision = 2, ModRevision = 2, Version = 1 };
        new SnapshotEntry { KeyValue = pair }.WriteDelimitedTo(file);
        new SnapshotEntry { End = new() { Keys = keys, Leases = 1 } }.WriteDelimitedTo(file);
        return bytes;
    }

    private async Task AssertRefusedAsync(byte[] file, string reason)
    {
        var outcome = await RunAsync(file, "copy", Saved, Copy);

        Assert.Contains(reason, outcome.Error, StringComparison.Ordinal);
        Assert.Equal((1, false), (outcome.ExitCode, File.Exists(Copy)));
        Assert.Throws<BackupException>(() => RestoredFile.Load(Saved));
    }

    private async Task<CommandLine.Outcome> RunAsync(byte[] file, params string[] arguments)
    {
        await File.WriteAllBytesAsync(Saved, file);
        return await CommandLine.RunAsync(["snapshot", .. arguments]);
    }
}
