using Google.Protobuf;
using Paxos.Administration.Failures;

namespace Paxos.Cli.Archives;

/// <summary>
/// Buffers the planned writes of <c>paxosctl undo</c>, because applying them may make the store compact the revisions they were read from.
/// A large plan overflows to an unlinked temporary file.
/// </summary>
internal sealed class UndoSpool : IDisposable
{
    private const int MemoryBytesMax = 16 << 20;

    // Within etcd's default limits, which count nested transactions too.
    private const int KeysPerBatch = 64;
    private const int BytesPerBatch = 512 << 10;

    private readonly BinaryWriter memory = new(new MemoryStream());
    private FileStream? file;

    /// <exception cref="CommandFailure">The temporary file cannot be written.</exception>
    public void Add(UndoStep step)
    {
        WriteBytes(step.Key);
        memory.Write(step.SeenRevision);
        WriteBytes(step.Value);
        memory.Write(step.Lease);
        if (memory.BaseStream.Length > MemoryBytesMax)
        {
            MoveToFile();
        }
    }

    /// <summary>All steps, as many at a time as fit into a transaction. None may be added afterwards.</summary>
    public IEnumerable<UndoStep[]> ReadBatches()
    {
        var batch = new List<UndoStep>();
        foreach (var step in Read(file is null ? Stream.Null : new BufferedStream(file)).Concat(Read(memory.BaseStream)))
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
        memory.Dispose();
        file?.Dispose();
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
        memory.Write(bytes?.Length ?? -1);
        memory.Write((bytes ?? ByteString.Empty).Span);
    }

    private void MoveToFile()
    {
        try
        {
            if (file is null)
            {
                // GetTempFileName creates a file that only its owner can read.
                file = new FileStream(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
                File.Delete(file.Name);
            }

            memory.BaseStream.Position = 0;
            memory.BaseStream.CopyTo(file);
            memory.BaseStream.SetLength(0);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Rejected(
                $"Nothing was written, because the plan cannot be kept in {Path.GetTempPath()}: {failure.Message.TrimEnd('.')}. Set TMPDIR "
                + "to a folder with space for the earlier values.");
        }
    }
}
