using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;

namespace Paxos.Parsers.Tests.Inputs;

/// <summary>A learner's snapshot in one piece. All are of the same cluster and slot.</summary>
/// <param name="Items">All its chunks, one after another.</param>
internal sealed record CompleteSnapshot(SnapshotManifest Manifest, byte[] Items)
{
    private static readonly Configuration Cluster = Configuration.Form([new ConfiguredAcceptor("a", new DiskId(1, 1))]);
    private static readonly Slot Last = new(1_000);
    private static readonly ChainHash Hash = new(77);

    public static CompleteSnapshot Of(StateMachine machine, int chunkBytes = 1_024)
    {
        var source = new SnapshotSource(Cluster, Last, Hash, Growth: 0, machine.Store.Snapshot(), machine.Sessions.Freeze());
        var encoder = new SnapshotEncoder(source, chunkBytes);
        var items = new List<byte>();
        while (encoder.Manifest is null)
        {
            items.AddRange((encoder.NextChunk(itemsMax: 100) ?? default).Span);
        }

        return new CompleteSnapshot(encoder.Manifest, [.. items]);
    }

    /// <summary>Any bytes, with a manifest that vouches for them.</summary>
    public static CompleteSnapshot Forge(byte[] items, int chunkBytes, ClusterVersion version)
    {
        var format = SnapshotFormat.Choose(version, isSeparated: false, isReconfigured: false, has: _ => false);
        SnapshotHash[] hashes = [.. items.Chunk(chunkBytes).Select(chunk => SnapshotHash.Compute(chunk))];
        return new(new SnapshotManifest(Cluster.ClusterId, Cluster.Epoch, Last, Hash, items.Length, chunkBytes, hashes, format), items);
    }

    public StateMachine Restore()
    {
        var decoder = new SnapshotDecoder(SnapshotManifest.Decode(Manifest.Bytes), Cluster.ClusterId, SampleLearner.SessionMilliseconds);
        foreach (var chunk in Items.Chunk(Manifest.ChunkBytes))
        {
            decoder.Add(new SnapshotChunk(chunk));
        }

        return decoder.Finish().Machine;
    }
}
