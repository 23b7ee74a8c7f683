using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;

namespace Paxos.Serving.Learning;

/// <summary>
/// Downloads the chunks of one snapshot from other learners. Every learner that offers the same snapshot is a source. If a source is lost,
/// the download resumes from another one.
/// </summary>
internal sealed class SnapshotFetch(ServingNode node, SnapshotManifest manifest, SnapshotValues values)
{
    // Large values are not in the chunks. Locate looks each of them up in this learner's own value files.
    private readonly SnapshotDecoder decoder =
        new(manifest, node.Configuration!.ClusterId, node.Options.SessionTimeToLiveMilliseconds) { Locate = values.Locate };

    private readonly SortedSet<NodeId> sources = [];
    private readonly SortedDictionary<int, (NodeId Source, Instant SentAt)> pendingRequests = [];

    // Received chunks that wait for an earlier chunk. Bounded by the number of chunks in flight.
    private readonly SortedDictionary<int, SnapshotChunk> undecodedChunks = [];

    // Lengthens ("stretches") the timeout for sources that respond slowly.
    private readonly SourceTimeouts timeouts = new(node);
    private ulong roundRobinCounter;

    public SnapshotManifest Manifest => manifest;

    /// <summary>Whether no learner sends chunks currently.</summary>
    public bool IsStalled => sources.Count == 0;

    /// <summary>Chunks received without gaps from the first one on.</summary>
    public int ReceivedCount => decoder.NextIndex;

    public bool IsReceived => decoder.IsComplete;

    private int WindowEnd => Math.Min(manifest.Chunks.Count, decoder.NextIndex + node.Options.ChunksInFlightMax);

    public void AddSource(NodeId source) => sources.Add(source);

    /// <summary>A source has failed; the chunks requested from it are requested from others.</summary>
    public void DropSource(NodeId source)
    {
        sources.Remove(source);
        foreach (var (index, _) in pendingRequests.Where(request => request.Value.Source == source).ToArray())
        {
            pendingRequests.Remove(index);
        }
    }

    /// <summary>Drops the sources that did not send a requested chunk in time.</summary>
    public void DropTimedOut()
    {
        foreach (var (source, sentAt) in pendingRequests.Values.ToArray())
        {
            if (timeouts.HasPassed(source, sentAt.Plus(timeouts.Stretch(source, node.Options.ChunkTimeoutMilliseconds))))
            {
                DropSource(source);
            }
        }
    }

    /// <summary>Requests the next chunks from the sources, round-robin.</summary>
    public void RequestChunks()
    {
        for (var index = decoder.NextIndex; index < WindowEnd && sources.Count > 0; index++)
        {
            if (pendingRequests.ContainsKey(index) || undecodedChunks.ContainsKey(index))
            {
                continue;
            }

            var source = sources.ElementAt((int)(roundRobinCounter++ % (ulong)sources.Count));
            pendingRequests[index] = (source, node.Now);
            timeouts.OnRequest(source);
            node.SendAtOnce(source, new ChunkRequest(manifest.Id, index));
        }
    }

    /// <summary>
    /// Restarts the timeouts of a source that sent a chunk: on a slow link, its other chunks were queued behind that one.
    /// </summary>
    public void OnResponse(NodeId source)
    {
        timeouts.OnResponse(source);
        foreach (var (index, _) in pendingRequests.Where(request => request.Value.Source == source).ToArray())
        {
            pendingRequests[index] = (source, node.Now);
        }
    }

    /// <summary>Handles a chunk, in any order and also after its timeout (rule Q1 in protocol.md); returns whether it was new.</summary>
    /// <exception cref="EncodingException">It is not the chunk that the manifest names.</exception>
    public bool Add(int index, ReadOnlyMemory<byte> bytes)
    {
        if (index < decoder.NextIndex || index >= WindowEnd || undecodedChunks.ContainsKey(index))
        {
            return false;
        }

        var chunk = new SnapshotChunk(bytes);
        manifest.Check(index, chunk);
        pendingRequests.Remove(index);
        undecodedChunks.Add(index, chunk);
        return true;
    }

    /// <summary>Decodes the chunks that follow without a gap.</summary>
    /// <returns>The whole state, once every chunk is here and further calls have ordered its history.</returns>
    /// <exception cref="EncodingException">
    /// The chunks match the manifest but their content is invalid, so fetching from another source would not help.
    /// </exception>
    public RestoredState? Decode()
    {
        while (undecodedChunks.Remove(decoder.NextIndex, out var chunk))
        {
            decoder.Add(chunk);
        }

        return IsReceived && decoder.PrepareFinish(node.Options.StepVisitsMax) ? decoder.Finish() : null;
    }
}
