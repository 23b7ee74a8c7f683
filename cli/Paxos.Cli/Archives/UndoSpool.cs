using Google.Protobuf;
using Paxos.Cli.Failures;

namespace Paxos.Cli.Archives;

/// <summary>
/// Buffers the planned steps until they are written, because the writes may make the store compact the revisions they were read from. A
/// large plan spills to an unlinked temporary file.
/// </summary>
internal sealed class UndoSpool : IDisposable
{
    private const int MemoryBytesMax = 16 << 20;

    // Within etcd's default limits, which count nested transactions too.
    private const int KeysPerBatch = 64;
    private const int BytesPerBatch = 512 << 10;

    private readonly BinaryWriter newest = new(new MemoryStream());
    private FileStream? older;

    /// <exception cref="CommandFailure">There is no space for it.</exception>
    public void Add(UndoStep step)
    {
        WriteBytes(step.Key);
        newest.Write(step.SeenRevision);
        WriteBytes(step.Value);
        newest.Write(step.Lease);
        if (newest.BaseStream.Length > MemoryBytesMax)
        {
            Spill();
        }
    }

    /// <summary>All steps, as many at a time as fit into a transaction. None may be added afterwards.</summary>
    public IEnumerable<UndoStep[]> ReadBatches()
    {
        var batch = new List<UndoStep>();
        foreach (var step in Read(older is null ? Stream.Null : new BufferedStream(older)).Concat(Read(newest.BaseStream)))
        {
            if (batch.Count == KeysPerBatch || (batch.Count > 0 && batch.Sum(it => it.Bytes) + step.Bytes > BytesPerBatch))
            {
                yield return [.. batch];
                batch.Clear();
            }

            batch.Add(step);
        }

        if (batch.Count > 0)
        {
            yield return [.. batch];
        }
    }

    public void Dispose()
    {
        newest.Dispose();
        older?.Dispose();
    }

    private static IEnumerable<UndoStep> Read(Stream stream)
    {
        var reader = new BinaryReader(stream);
        var length = stream.Length;
        stream.Position = 0;
        while (stream.Position < length)
        {
            yield return new UndoStep(ReadBytes()!, reader.ReadInt64(), ReadBytes(), reader.ReadInt64());
        }

        ByteString? ReadBytes() => reader.ReadInt32() is >= 0 and var size ? UnsafeByteOperations.UnsafeWrap(reader.ReadBytes(size)) : null;
    }

    private void WriteBytes(ByteString? bytes)
    {
        newest.Write(bytes?.Length ?? -1);
        newest.Write((bytes ?? ByteString.Empty).Span);
    }

    private void Spill()
    {
        try
        {
            if (older is null)
            {
                // Only the owner may read such a file.
                older = new FileStream(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
                File.Delete(older.Name);
            }

            newest.BaseStream.Position = 0;
            newest.BaseStream.CopyTo(older);
            newest.BaseStream.SetLength(0);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Rejected(
                $"Nothing was written, because the plan cannot be kept in {Path.GetTempPath()}: {failure.Message.TrimEnd('.')}. Set TMPDIR "
                + "to a folder with space for the earlier values.");
        }
    }
}
