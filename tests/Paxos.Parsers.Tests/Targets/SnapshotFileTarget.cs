using System.Buffers.Binary;
using Paxos.Disk.Storage;
using Paxos.Parsers.Tests.Inputs;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Snapshots;
using Paxos.Testing.Disks;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// The file of a learner's snapshot: trailer, manifest and chunks. With an odd first byte the manifest's own hash is made to fit, so that
/// its fields are reached. Whatever is read must be what was written.
/// </summary>
internal sealed class SnapshotFileTarget : ParserTarget
{
    private const string Name = "snapshot";

    private static readonly CompleteSnapshot Written = CompleteSnapshot.Of(new SampleLearner().Machine, chunkBytes: 64);

    public override IReadOnlyList<byte[]> Samples { get; } = [[0, .. Encode()], [1, .. Encode()]];

    protected override bool Read(byte[] input)
    {
        var (isForged, bytes) = input is [var first, .. var rest] ? (first % 2 == 1, rest) : (false, []);
        var disk = new BlockDisk();
        disk.Create(Name).Write(0, isForged ? FitHash(bytes) : bytes);
        if (Parse<byte[], EncodingException>(() => ReadChunks(disk)) is not { } items)
        {
            return false;
        }

        Assert.Equal(isForged ? bytes.Take(items.Length) : Written.Items, items);
        return true;
    }

    private static byte[] Encode()
    {
        var manifest = Written.Manifest.Bytes.ToArray();
        var length = Written.Items.Length + manifest.Length + SnapshotFile.TrailerBytes;
        return [.. Written.Items, .. manifest, .. SnapshotFile.Trailer(manifest.Length, length)];
    }

    private static byte[] FitHash(byte[] file)
    {
        if (file.Length - SnapshotFile.TrailerBytes - SnapshotHash.Size is var end && end > Written.Items.Length)
        {
            var hash = SnapshotHash.Compute(file.AsSpan(Written.Items.Length..end));
            BinaryPrimitives.WriteUInt64LittleEndian(file.AsSpan(end), hash.High);
            BinaryPrimitives.WriteUInt64LittleEndian(file.AsSpan(end + sizeof(ulong)), hash.Low);
        }

        return file;
    }

    private static byte[] ReadChunks(BlockDisk disk)
    {
        using var file = SnapshotFile.Open(disk, Name);
        return [.. Enumerable.Range(0, file.Manifest.Chunks.Count).SelectMany(index => file.ReadChunk(index).Bytes.ToArray())];
    }
}
