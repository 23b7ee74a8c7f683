using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Learning;

/// <summary>
/// Transfers snapshots between learners: fetches one if the acceptors have trimmed slots that this learner is missing (rule T3 in
/// protocol.md), and serves its own newest one to others.
/// </summary>
internal sealed class SnapshotTransfer(
    ServingNode node, AppliedState state, LearnWindow window, SnapshotWriter writer, RestoreCoordinator restore, BatchGate gate)
{
    // Snapshots that could not be decoded although every chunk matched its hash. They are very rare, so only a few are remembered.
    private const int UnusableSnapshotsMax = 16;

    private readonly SortedSet<(Slot Slot, SnapshotHash Hash)> unusableSnapshots = [];
    private SnapshotFetch? fetch;
    private Instant nextOfferRequestAt;
    private int pendingChunkReads;

    /// <summary>Why this learner waits for a snapshot; empty if it does not.</summary>
    public string WaitingReason
    {
        get
        {
            if (fetch is not null)
            {
                return $"{fetch.ReceivedCount} of {fetch.Manifest.Chunks.Count} chunks of snapshot {fetch.Manifest} are fetched";
            }

            if (IsTrimmed)
            {
                return $"slots up to {window.KnownTrimmedTo} were trimmed, and it waits for a learner with a snapshot of them";
            }

            return string.Empty;
        }
    }

    /// <summary>Whether the log cannot be applied further: slots were trimmed, or the restore source or a value is unavailable.</summary>
    public bool NeedsSnapshot => (IsTrimmed || restore.NeedsSnapshot || gate.IsStuck) && !restore.IsLoading;

    /// <summary>Whether a snapshot is here, and needs more calls of <see cref="Continue"/>.</summary>
    public bool HasPendingWork => fetch is { IsReceived: true };

    private bool IsTrimmed => state.AppliedTo < window.KnownTrimmedTo;

    /// <summary>Looks for a snapshot while one is needed, and requests its chunks.</summary>
    public void Tick()
    {
        CancelObsoleteFetch();
        fetch?.DropTimedOut();
        if ((fetch is null ? NeedsSnapshot : fetch.IsStalled) && node.Now.HasReached(nextOfferRequestAt))
        {
            nextOfferRequestAt = node.Now.Plus(node.Options.ResendMilliseconds);
            foreach (var other in node.Context.OthersWith(Role.Learner))
            {
                node.SendAtOnce(other, new OfferRequest(state.AppliedTo));
            }
        }

        RequestChunks();
    }

    /// <summary>Requests the next chunks, unless the disk is busy with earlier ones.</summary>
    public void RequestChunks()
    {
        if (writer.IsReadyForChunks)
        {
            fetch?.RequestChunks();
        }
    }

    /// <returns>False if the message is neither an offer, nor a request for one or for a chunk.</returns>
    public bool TryHandle(NodeId from, Message message)
    {
        switch (message)
        {
            case OfferRequest request:
                OnOfferRequest(from, request);
                return true;
            case OfferResponse response:
                OnOfferResponse(from, response);
                return true;
            case ChunkRequest request:
                OnChunkRequest(from, request);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Offers the newest durable snapshot to a learner that lacks slots in it.</summary>
    private void OnOfferRequest(NodeId from, OfferRequest request)
    {
        if (writer.Intact is { } ownSnapshot && ownSnapshot.Slot > request.Above)
        {
            node.SendAtOnce(from, new OfferResponse(ownSnapshot.Bytes));
        }
        else if (state.Machine.Store.SeparatesValues && request.Above < state.AppliedTo)
        {
            // With large values in value files, the other learner may be blocked by a missing value rather than by trimming. A
            // snapshot that is new enough may not exist then, so take one.
            writer.Request(request.Above.Next);
        }
    }

    /// <summary>Starts to fetch the offered snapshot, or adds a source to one that is being fetched.</summary>
    private void OnOfferResponse(NodeId from, OfferResponse offer)
    {
        SnapshotManifest manifest;
        try
        {
            manifest = SnapshotManifest.Decode(offer.Manifest.ToArray());
            manifest.CheckCluster(node.Configuration!.ClusterId);
        }
        catch (EncodingException failure)
        {
            node.Report(new SnapshotRefused(from.Name, failure.Message));
            return;
        }

        if (manifest.Slot <= state.AppliedTo || unusableSnapshots.Contains((manifest.Slot, manifest.Id.Hash)))
        {
            return;
        }

        if (fetch is null ? NeedsSnapshot : fetch.IsStalled && manifest.Id != fetch.Manifest.Id)
        {
            fetch = new SnapshotFetch(node, manifest, writer.BeginFetched(manifest));
            node.Report(new SnapshotFetchStarted(manifest.Id, manifest.Chunks.Count, from.Name));
        }

        if (fetch?.Manifest.Id == manifest.Id)
        {
            fetch.AddSource(from);
            RequestChunks();
        }
    }

    /// <summary>Reads a chunk for another learner. Over the limit a request is dropped, and the other learner retries.</summary>
    private void OnChunkRequest(NodeId from, ChunkRequest request)
    {
        if (pendingChunkReads < node.Options.ChunkReadsMax)
        {
            pendingChunkReads++;
            node.SendToHost(new ReadSnapshotChunk(from, request.Snapshot, request.Index));
        }
    }

    public void OnChunkRead(SnapshotChunkRead read)
    {
        pendingChunkReads--;
        node.SendAtOnce(read.Requester, new ChunkResponse(read.Snapshot, read.Index, read.Chunk));
    }

    /// <summary>Handles a chunk of the snapshot that is being fetched; the last one may return the state to continue from.</summary>
    public RestoredState? OnChunkResponse(NodeId from, ChunkResponse response)
    {
        CancelObsoleteFetch();
        if (fetch is null || response.Snapshot != fetch.Manifest.Id)
        {
            return null;
        }

        fetch.OnResponse(from);
        if (AddChunk(fetch, response) is { Length: > 0 } reason)
        {
            node.Report(new SnapshotRefused(from.Name, reason));
            fetch.DropSource(from);
        }

        var restored = Decode(fetch);
        RequestChunks();
        return restored;
    }

    /// <summary>Spends a step on a snapshot whose chunks are all here. The last one returns the state to continue from.</summary>
    public RestoredState? Continue()
    {
        CancelObsoleteFetch();
        return HasPendingWork ? Decode(fetch!) : null;
    }

    // Returns what is wrong with the chunk; empty if nothing is.
    private string AddChunk(SnapshotFetch activeFetch, ChunkResponse response)
    {
        if (response.Chunk.IsEmpty)
        {
            return $"The source no longer holds chunk {response.Index} of the snapshot {response.Snapshot}.";
        }

        try
        {
            // Copy the chunk, or it would keep the whole network buffer alive.
            var chunk = response.Chunk.ToArray();
            if (activeFetch.Add(response.Index, chunk))
            {
                writer.Write(response.Index, chunk);
            }

            return string.Empty;
        }
        catch (EncodingException failure)
        {
            return failure.Message;
        }
    }

    private RestoredState? Decode(SnapshotFetch activeFetch)
    {
        try
        {
            var restored = activeFetch.Decode();
            fetch = restored is null ? fetch : null;
            return restored;
        }
        catch (EncodingException failure)
        {
            // The chunks match their hashes, so another source would send the same bytes.
            node.Report(new SnapshotRefused(activeFetch.Manifest.ToString(), failure.Message));
            unusableSnapshots.Add((activeFetch.Manifest.Slot, activeFetch.Manifest.Id.Hash));
            if (unusableSnapshots.Count > UnusableSnapshotsMax)
            {
                unusableSnapshots.Remove(unusableSnapshots.Min);
            }

            EndFetch();
            return null;
        }
    }

    // Cancels the download if log catch-up has reached the snapshot's slot in the meantime.
    private void CancelObsoleteFetch()
    {
        if (fetch is { } activeFetch && activeFetch.Manifest.Slot <= state.AppliedTo)
        {
            EndFetch();
        }
    }

    private void EndFetch()
    {
        fetch = null;
        writer.DropFetched();
    }
}
