using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;

namespace Paxos.Serving.Snapshots;

/// <summary>
/// Encodes a snapshot in steps of bounded work, and cuts it into chunks. Equal states give equal bytes, whichever learner encodes them.
/// </summary>
internal sealed class SnapshotEncoder
{
    private readonly SnapshotSource source;
    private readonly int chunkBytes;
    private readonly IEnumerator<bool> items;
    private readonly List<SnapshotHash> hashes = [];
    private readonly Dictionary<int, ByteWriter> unreleasedChunks = [];
    private readonly HashSet<SnapshotItemKind> writtenKinds = [];
    private ByteWriter writer;
    private long totalBytes;
    private bool isExhausted;

    /// <summary>Starts at the first byte.</summary>
    /// <param name="chunkBytes">The size of a chunk, 1 to <see cref="SnapshotManifest.ChunkBytesMax"/>.</param>
    public SnapshotEncoder(SnapshotSource source, int chunkBytes)
    {
        this.source = source;
        this.chunkBytes = Math.Min(chunkBytes, SnapshotManifest.ChunkBytesMax);
        writer = NewWriter();
        items = Items().GetEnumerator();
    }

    /// <summary>The index of the next chunk.</summary>
    public int NextIndex => hashes.Count;

    /// <summary>The manifest, once every chunk was returned; null before.</summary>
    public SnapshotManifest? Manifest { get; private set; }

    /// <summary>Whether key-value separation is enabled: large values stay in value files, and the snapshot only refers to them.</summary>
    public bool HasSeparatedValues => source.HasSeparatedValues;

    /// <summary>The addresses in value files of the large values that the snapshot has referred to so far.</summary>
    public List<long> Addresses { get; } = [];

    /// <summary>Encodes at most <paramref name="itemsMax"/> items, or until a chunk is full.</summary>
    /// <returns>
    /// The next chunk, or null if it is not full yet or there is none. The encoder reuses its memory after <see cref="Release"/>.
    /// </returns>
    public ReadOnlyMemory<byte>? NextChunk(int itemsMax)
    {
        for (var count = 0; count < itemsMax && writer.Length < chunkBytes && !isExhausted; count++)
        {
            isExhausted = !items.MoveNext();
        }

        if (writer.Length < chunkBytes && !isExhausted)
        {
            return null;
        }

        if (writer.Length == 0)
        {
            var clusterId = source.Configuration.ClusterId;
            var epoch = source.Configuration.Epoch;
            var format = ChooseFormat();
            Manifest ??= new SnapshotManifest(clusterId, epoch, source.Slot, source.ChainHash, totalBytes, chunkBytes, hashes, format);
            return null;
        }

        return CutChunk();
    }

    /// <summary>Allows the encoder to reuse the memory of a chunk.</summary>
    public void Release(int index)
    {
        if (unreleasedChunks.Remove(index, out var written))
        {
            written.Release();
        }
    }

    // The last item of a chunk may extend beyond its end.
    private ByteWriter NewWriter() => new(2 * chunkBytes);

    private ReadOnlyMemory<byte> CutChunk()
    {
        var filledWriter = writer;
        var chunk = filledWriter.Memory[..Math.Min(chunkBytes, filledWriter.Length)];
        writer = NewWriter();
        writer.Raw(filledWriter.Written[chunk.Length..]);
        unreleasedChunks.Add(NextIndex, filledWriter);
        totalBytes += chunk.Length;
        hashes.Add(SnapshotHash.Compute(chunk.Span));
        return chunk;
    }

    // A coroutine: each step writes one item (a length-prefixed record). The yielded value has no meaning.
    private IEnumerable<bool> Items()
    {
        var sessions = 0UL;
        var leases = 0UL;
        var versions = 0UL;
        var item = Begin(SnapshotItemKind.Header);
        WriteHeader();
        yield return End(item);
        foreach (var session in source.Sessions)
        {
            sessions++;
            item = Begin(SnapshotItemKind.Session);
            WriteSession(session);
            yield return End(item);
            foreach (var cached in session.Responses)
            {
                item = Begin(SnapshotItemKind.Response);
                writer.Varint(cached.Sequence).Bytes(cached.Response.Span);
                yield return End(item);
            }
        }

        foreach (var lease in source.Store.Leases)
        {
            leases++;
            item = Begin(SnapshotItemKind.Lease);
            writer.SignedVarint(lease.Id).SignedVarint(lease.TimeToLiveSeconds).SignedVarint(lease.EndsAt);
            yield return End(item);
        }

        foreach (var step in AccessItems().Concat(QuotaItems()).Concat(ReplicaItems()))
        {
            yield return step;
        }

        foreach (var version in source.Store.ListVersions(withCompacted: true))
        {
            versions++;
            yield return End(WriteVersion(version));
        }

        item = Begin(SnapshotItemKind.End);
        writer.Varint(sessions).Varint(leases).Varint(versions);
        yield return End(item);
    }

    private IEnumerable<bool> AccessItems()
    {
        var access = source.Store.Metadata.Access;
        if (access.State.IsInitial)
        {
            yield break;
        }

        var item = Begin(SnapshotItemKind.Access);
        writer.AccessState(access.State);
        yield return End(item);
        foreach (var role in access.Roles.Values)
        {
            item = Begin(SnapshotItemKind.UserRole);
            writer.UserRole(role);
            yield return End(item);
        }

        foreach (var user in access.Users.Values)
        {
            item = Begin(SnapshotItemKind.User);
            writer.User(user);
            yield return End(item);
        }
    }

    private IEnumerable<bool> QuotaItems()
    {
        foreach (var quota in source.Store.Metadata.Quotas)
        {
            var item = Begin(SnapshotItemKind.Quota);
            writer.Quota(quota);
            yield return End(item);
        }
    }

    private IEnumerable<bool> ReplicaItems()
    {
        var metadata = source.Store.Metadata;
        if (metadata.Replica.IsInitial)
        {
            yield break;
        }

        var item = Begin(SnapshotItemKind.Replica);
        writer.ReplicaState(metadata.Replica, metadata.Version);
        yield return End(item);
        foreach (var part in metadata.StagedChanges)
        {
            item = Begin(SnapshotItemKind.StagedChanges);
            writer.Bytes(part.Span);
            yield return End(item);
        }
    }

    private SnapshotFormat ChooseFormat() => SnapshotFormat.Choose(
        source.Store.Metadata.Version, source.HasSeparatedValues, !source.Reconfiguration.IsInitial, writtenKinds.Contains);

    private int WriteVersion(ViewedVersion handle)
    {
        var fileLocation = source.HasSeparatedValues ? handle.Place : null;
        var item = Begin(fileLocation is null ? SnapshotItemKind.KeyVersion : SnapshotItemKind.LargeVersion);
        var version = fileLocation is null ? handle.Read() : handle.ReadWithoutValue();
        // Order is the version's index among the changes of its revision.
        writer.KeyValue(version).SignedVarint(version.Order);
        if (fileLocation is var (address, valueBytes, checksum))
        {
            writer.Fixed32((uint)valueBytes).Fixed32(checksum);
            Addresses.Add(address);
        }

        return item;
    }

    private int Begin(SnapshotItemKind kind)
    {
        writtenKinds.Add(kind);
        return SnapshotItems.Begin(writer, kind);
    }

    private bool End(int start)
    {
        SnapshotItems.End(writer, start);
        return true;
    }

    private void WriteHeader()
    {
        var metadata = source.Store.Metadata;
        writer.Configuration(source.Configuration).Slot(source.Slot).Hash(source.ChainHash).Varint((ulong)source.Growth).Metadata(metadata);
        writer.TrailingState(source.Reconfiguration);
    }

    private void WriteSession(SessionSnapshot session) =>
        writer.Session(session.Id).Fixed64(session.Nonce).SignedVarint(session.LastActive).Varint(session.AckedBelow)
            .Varint((ulong)session.Responses.Count);
}

/// <summary>The replicated state after one slot, as an immutable copy, so that it can be encoded while the learner continues.</summary>
/// <param name="Configuration">The configuration after <paramref name="Slot"/>.</param>
/// <param name="Slot">The last slot applied.</param>
/// <param name="ChainHash">The hash of all batches up to there.</param>
/// <param name="Growth">The cumulative bytes written up to its slot, which determine when the next snapshot is due.</param>
/// <param name="Store">The store with its cluster time.</param>
/// <param name="Sessions">The sessions, frozen.</param>
internal sealed record SnapshotSource(
    Configuration Configuration,
    Slot Slot,
    ChainHash ChainHash,
    long Growth,
    StoreView Store,
    IEnumerable<SessionSnapshot> Sessions)
{
    public ReconfigurationState Reconfiguration { get; init; } = ReconfigurationState.Initial;

    /// <summary>Whether the snapshot has only the lengths and checksums of large values.</summary>
    public bool HasSeparatedValues { get; init; }
}
