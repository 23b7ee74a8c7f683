using Paxos.Protocol.Learning.Values;
using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Snapshots;

namespace Paxos.Protocol.Learning;

/// <summary>One snapshot file, from its beginning until its last chunk has been handed to the process that writes it.</summary>
/// <param name="number">Tells the process's answers about this file from late ones about earlier files; 0 before the first file.</param>
internal sealed class SnapshotAttempt(BaseNode node, ulong number, Slot slot)
{
    private bool isGivenUp;
    private int chunksWaiting;

    public ulong Number => number;

    public Slot Slot => slot;

    /// <summary>Makes the chunks of this learner's own state; null for a fetched snapshot, and once no chunk is left to make.</summary>
    public SnapshotEncoder? Encoder { get; private set; }

    /// <summary>Whether chunks still come from another learner, which they do even after the file was given up.</summary>
    public bool IsFetching { get; private set; }

    /// <summary>Null before the first file.</summary>
    public SnapshotValues? Values { get; private init; }

    /// <summary>The snapshot, from its last chunk until its values are durable.</summary>
    public (SnapshotManifest Manifest, bool IsFetched)? Finished { get; private set; }

    public bool IsReadyForChunks => chunksWaiting < node.Options.SnapshotChunksWaitingMax;

    /// <summary>Begins the next file, in this one's place.</summary>
    /// <param name="encoder">Null for a snapshot that is fetched.</param>
    public SnapshotAttempt Next(Slot nextSlot, int chunkBytes, SnapshotEncoder? encoder, SnapshotValues values)
    {
        Values?.Dispose();
        node.SendToHost(new BeginSnapshotFile(number + 1, nextSlot, chunkBytes));
        return new SnapshotAttempt(node, number + 1, nextSlot) { Encoder = encoder, IsFetching = encoder is null, Values = values };
    }

    public void Write(int index, ReadOnlyMemory<byte> chunk)
    {
        if (!isGivenUp)
        {
            chunksWaiting++;
            node.SendToHost(new WriteSnapshotChunk(number, index, chunk));
        }
    }

    public void OnChunkWritten(SnapshotChunkWritten written)
    {
        if (written.Attempt == number)
        {
            chunksWaiting--;
            Encoder?.Release(written.Index);
        }
    }

    /// <summary>All chunks were handed over.</summary>
    public void Finish(SnapshotManifest manifest)
    {
        Values!.Finish(manifest, Encoder?.Addresses);
        (Finished, Encoder, IsFetching) = (isGivenUp ? null : (manifest, IsFetching), null, false);
        if (isGivenUp)
        {
            Values.Dispose();
        }
    }

    /// <summary>Asks for the finished file to be made durable.</summary>
    public void Seal()
    {
        node.SendToHost(new SealSnapshotFile(number, Finished!.Value.Manifest) { Addresses = Values!.Addresses });
        Finished = null;
        Values.Dispose();
    }

    public void Drop()
    {
        (IsFetching, chunksWaiting) = (false, 0);
        Values?.Dispose();
        node.SendToHost(new DropSnapshotFile(number));
    }

    /// <summary>The disk has no room, so further chunks go nowhere.</summary>
    public void GiveUp()
    {
        (Encoder, Finished, isGivenUp, chunksWaiting) = (null, null, true, 0);
        if (!IsFetching)
        {
            Values?.Dispose();
        }
    }
}
