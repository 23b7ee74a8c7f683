using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Values;
using static Paxos.Store.Engine.ImportRules;

namespace Paxos.Serving.Snapshots;

/// <summary>The state restored from a snapshot.</summary>
/// <param name="Configuration">The configuration in force after its slot.</param>
/// <param name="Growth">The cumulative bytes written up to its slot, which determine when the next snapshot is due.</param>
/// <param name="Machine">Store, sessions and cluster time.</param>
internal sealed record RestoredState(SnapshotManifest Manifest, Configuration Configuration, long Growth, StateMachine Machine);

/// <summary>
/// Restores the state of a snapshot from its chunks, in order, one at a time. Nothing in them is trusted (rule T3 in protocol.md): each
/// chunk must have the hash in the manifest, and its content must follow the rules of the store and the sessions.
/// </summary>
internal sealed class SnapshotDecoder
{
    private readonly SnapshotManifest manifest;
    private readonly long sessionTimeToLiveMilliseconds;
    private readonly SessionTable sessions = new();
    private readonly List<CachedResponse> responses = [];
    private readonly SnapshotItems items = new();
    private StoreImporter? importer;
    private Configuration? configuration;
    private ReconfigurationState reconfiguration = ReconfigurationState.Initial;
    private SessionSnapshot? session;
    private ulong responsesLeft;
    private ulong leaseCount;
    private ulong versionCount;
    private long growth;
    private bool hasEndMarker;

    /// <summary>Starts before the first chunk.</summary>
    /// <param name="clusterId">The cluster that it must belong to.</param>
    /// <param name="sessionTimeToLiveMilliseconds">For the state machine that is built.</param>
    /// <exception cref="EncodingException">It belongs to another cluster.</exception>
    public SnapshotDecoder(SnapshotManifest manifest, ulong clusterId, long sessionTimeToLiveMilliseconds)
    {
        manifest.CheckCluster(clusterId);
        this.manifest = manifest;
        this.sessionTimeToLiveMilliseconds = sessionTimeToLiveMilliseconds;
    }

    /// <summary>
    /// Finds a separated value (one that the snapshot only refers to) in this learner's value files. If null, all separated values count as
    /// missing.
    /// </summary>
    public Func<ValueName, ValuePlace, (long Address, bool IsMissing)>? Locate { get; init; }

    /// <summary>Spills the snapshot's inline large values to disk; null to keep them in memory.</summary>
    public ValueSpill? Spill { get; init; }

    /// <summary>The index of the next chunk.</summary>
    public int NextIndex { get; private set; }

    /// <summary>Whether every chunk was added.</summary>
    public bool IsComplete => NextIndex == manifest.Chunks.Count;

    /// <summary>Adds the next chunk, which must not change afterwards: the store may keep parts of it.</summary>
    /// <exception cref="EncodingException">It is damaged, or its content is invalid.</exception>
    public void Add(SnapshotChunk chunk)
    {
        manifest.Check(NextIndex, chunk);
        NextIndex++;
        foreach (var item in items.Split(chunk.Bytes))
        {
            ReadItem(item);
        }
    }

    /// <inheritdoc cref="StoreImporter.PrepareFinish"/>
    internal bool PrepareFinish(long visitsMax) => !hasEndMarker || importer!.PrepareFinish(visitsMax);

    /// <summary>Returns the state, after every chunk was added.</summary>
    /// <exception cref="EncodingException">The snapshot is incomplete.</exception>
    public RestoredState Finish()
    {
        if (!IsComplete || !hasEndMarker || items.PendingBytes > 0)
        {
            throw new EncodingException(
                $"The snapshot {manifest} ends after {NextIndex} of {manifest.Chunks.Count} chunks, "
                + $"with {items.PendingBytes} bytes of an unfinished record. It is incomplete and cannot be loaded.");
        }

        var machine = new StateMachine(sessionTimeToLiveMilliseconds, importer!.Finish(), sessions) { Reconfiguration = reconfiguration };
        // Whether key-value separation is enabled: large values are in value files, and the snapshot only refers to them.
        machine.Store.SeparatesValues = manifest.HasSeparatedValues;
        return new RestoredState(manifest, configuration!, growth, machine);
    }

    private void ReadItem(ReadOnlyMemory<byte> item)
    {
        var reader = new ByteReader(item);
        var kind = (SnapshotItemKind)reader.Byte();
        Require(!hasEndMarker, $"Invalid snapshot: an item of kind {(byte)kind} follows the end marker.");
        Require(importer is not null == kind is not SnapshotItemKind.Header,
            $"Invalid snapshot: unexpected item of kind {(byte)kind}. There must be one header, at the start.");
        Require(
            kind is SnapshotItemKind.Response || responsesLeft == 0,
            $"Session {session?.Id} of a snapshot is missing {responsesLeft} responses.");
        switch (kind)
        {
            case SnapshotItemKind.Header:
                ReadHeader(ref reader);
                break;
            case SnapshotItemKind.Session:
                Require(
                    leaseCount + versionCount == 0,
                    $"Invalid snapshot: sessions must precede leases and keys, but one follows {leaseCount} leases and "
                    + $"{versionCount} key versions.");
                ReadSession(ref reader);
                break;
            case SnapshotItemKind.Response:
                Require(responsesLeft > 0, $"Session {session?.Id} of a snapshot has more responses than it declares.");
                responses.Add(new CachedResponse(reader.Varint(), reader.Bytes().ToArray()));
                responsesLeft--;
                AddSessionIfComplete();
                break;
            case SnapshotItemKind.Lease:
                Require(versionCount == 0, $"Invalid order in a snapshot: a lease follows {versionCount} versions of keys.");
                importer!.Add(new Lease(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()));
                leaseCount++;
                break;
            case SnapshotItemKind.Access:
                importer!.Add(reader.AccessState());
                break;
            case SnapshotItemKind.UserRole:
                importer!.Add(reader.UserRole());
                break;
            case SnapshotItemKind.User:
                importer!.Add(reader.User());
                break;
            case SnapshotItemKind.Quota:
                Require(versionCount == 0, $"Invalid order in a snapshot: a quota follows {versionCount} versions of keys.");
                importer!.Add(reader.Quota());
                break;
            case SnapshotItemKind.Replica:
                importer!.Add(reader.ReplicaState(manifest.Format.Version));
                break;
            case SnapshotItemKind.StagedChanges:
                importer!.AddStaged(reader.Bytes().ToArray());
                break;
            case SnapshotItemKind.KeyVersion or SnapshotItemKind.LargeVersion:
                ReadVersion(kind, ref reader);
                break;
            case SnapshotItemKind.End:
                CheckEndMarker(reader.Varint(), reader.Varint(), reader.Varint());
                break;
            default:
                throw new EncodingException($"Invalid snapshot: unknown record type {(byte)kind}. The known types are 1 to 13.");
        }

        reader.ExpectEnd();
    }

    private void ReadHeader(ref ByteReader reader)
    {
        (configuration, var slot, var hash, growth, var metadata, reconfiguration) = SnapshotHeader.Read(ref reader);
        importer = new StoreImporter(metadata with { Version = manifest.Format.Version }, Spill);
        Require(
            configuration.ClusterId == manifest.ClusterId && configuration.Epoch == manifest.Epoch && slot == manifest.Slot
                && hash == manifest.ChainHash && reconfiguration.Epoch == manifest.Epoch,
            $"The snapshot {manifest} contradicts its manifest: its header has the acceptors {configuration} at slot {slot} "
            + $"with the log hash {hash}, but the manifest has epoch {manifest.Epoch}, "
            + $"slot {manifest.Slot} and the log hash {manifest.ChainHash}.");
    }

    private void ReadVersion(SnapshotItemKind kind, ref ByteReader reader)
    {
        // Order is the version's index among the changes of its revision.
        var version = reader.KeyValue() with { Order = (int)reader.SignedVarint() };
        versionCount++;
        Require(
            manifest.HasSeparatedValues ? version.Value.Length <= ValuePlace.SmallBytesMax : kind == SnapshotItemKind.KeyVersion,
            $"Invalid snapshot: the value of revision {version.ModRevision} is stored inline where the format of "
            + $"the snapshot {manifest} requires a reference to a separate file, or the reverse.");
        if (kind == SnapshotItemKind.KeyVersion)
        {
            importer!.Add(version);
            return;
        }

        // The snapshot has only the value's length and checksum. Its address differs on each learner.
        var location = new ValuePlace(0, (int)reader.Fixed32(), reader.Fixed32());
        var (address, isMissing) = Locate?.Invoke(new ValueName(version.Key, version.ModRevision), location) ?? (0, true);
        importer!.Add(version, location with { Address = address }, isMissing);
    }

    private void ReadSession(ref ByteReader reader)
    {
        var id = reader.Session();
        session = new SessionSnapshot(id, reader.Fixed64(), reader.SignedVarint(), reader.Varint(), []);
        responsesLeft = reader.Varint();
        Require(
            responsesLeft <= SessionTable.WindowMax,
            $"Invalid snapshot: client session {id} declares {responsesLeft} cached responses, but the limit is {SessionTable.WindowMax}.");
        responses.Clear();
        AddSessionIfComplete();
    }

    private void AddSessionIfComplete()
    {
        if (responsesLeft == 0)
        {
            sessions.Import(session! with { Responses = [.. responses] });
        }
    }

    private void CheckEndMarker(ulong sessionsStated, ulong leasesStated, ulong versionsStated)
    {
        Require(
            sessionsStated == (ulong)sessions.Count && leasesStated == leaseCount && versionsStated == versionCount,
            $"A snapshot declares {sessionsStated} sessions, {leasesStated} leases and {versionsStated} versions. "
            + $"It holds {sessions.Count}, {leaseCount} and {versionCount}.");
        hasEndMarker = true;
    }
}
