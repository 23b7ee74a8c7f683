using Paxos.Consensus.Log;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Learning;

/// <summary>One attempt to write a snapshot file, from its creation until the last chunk is handed to the host (the I/O layer).</summary>
/// <param name="number">Distinguishes the host's responses for this file from late ones for earlier files; 0 before the first file.</param>
internal sealed class SnapshotAttempt(ServingNode node, ulong number, Slot slot)
{
    private bool isAbandoned;
    private int pendingChunkWrites;

    public ulong Number => number;

    public Slot Slot => slot;

    /// <summary>Encodes this learner's own state; null for a fetched snapshot, and after the last chunk.</summary>
    public SnapshotEncoder? Encoder { get; private set; }

    /// <summary>Whether chunks are still being fetched from another learner. That continues after the file is abandoned.</summary>
    public bool IsFetching { get; private set; }

    /// <summary>The value files that the snapshot references; null before the first file.</summary>
    public SnapshotValues? Values { get; private init; }

    /// <summary>The completed snapshot while it waits for its value files to become durable; otherwise null.</summary>
    public (SnapshotManifest Manifest, bool IsFetched)? Finished { get; private set; }

    public bool IsReadyForChunks => pendingChunkWrites < node.Options.SnapshotChunksWaitingMax;

    /// <summary>Starts the next file, which replaces this one.</summary>
    /// <param name="encoder">Null for a snapshot that is fetched.</param>
    public SnapshotAttempt Next(Slot nextSlot, int chunkBytes, SnapshotEncoder? encoder, SnapshotValues values)
    {
        Values?.Dispose();
        node.SendToHost(new BeginSnapshotFile(number + 1, nextSlot, chunkBytes));
        return new SnapshotAttempt(node, number + 1, nextSlot) { Encoder = encoder, IsFetching = encoder is null, Values = values };
    }

    public void Write(int index, ReadOnlyMemory<byte> chunk)
    {
        if (!isAbandoned)
        {
            pendingChunkWrites++;
            node.SendToHost(new WriteSnapshotChunk(number, index, chunk));
        }
    }

    public void OnChunkWritten(SnapshotChunkWritten written)
    {
        if (written.Attempt == number)
        {
            pendingChunkWrites--;
            Encoder?.Release(written.Index);
        }
    }

    /// <summary>Records that all chunks were passed to the host. <see cref="Seal"/> follows once the value files are durable.</summary>
    public void Finish(SnapshotManifest manifest)
    {
        Values!.Finish(manifest, Encoder?.Addresses);
        Finished = isAbandoned ? null : (manifest, IsFetching);
        Encoder = null;
        IsFetching = false;
        if (isAbandoned)
        {
            Values.Dispose();
        }
    }

    /// <summary>Seals the finished file: the host makes it durable under its final name.</summary>
    public void Seal()
    {
        node.SendToHost(new SealSnapshotFile(number, Finished!.Value.Manifest) { Addresses = Values!.Addresses });
        Finished = null;
        Values.Dispose();
    }

    /// <summary>Cancels the attempt, and tells the host to discard its file.</summary>
    public void Drop()
    {
        IsFetching = false;
        pendingChunkWrites = 0;
        Values?.Dispose();
        node.SendToHost(new DropSnapshotFile(number));
    }

    /// <summary>Abandons the file, as on a full disk. Further chunks are discarded.</summary>
    public void Abandon()
    {
        Encoder = null;
        Finished = null;
        isAbandoned = true;
        pendingChunkWrites = 0;
        if (!IsFetching)
        {
            Values?.Dispose();
        }
    }
}
