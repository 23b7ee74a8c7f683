using Paxos.Protocol.Encoding;
using Paxos.Protocol.Log;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;
using Paxos.Protocol.Store.Values;
using static Paxos.Protocol.Store.Engine.ImportRules;

namespace Paxos.Protocol.Snapshots;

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
    private StoreImporter? store;
    private Configuration? configuration;
    private ReconfigurationState reconfiguration = ReconfigurationState.Initial;
    private SessionSnapshot? session;
    private ulong responsesDue;
    private ulong leases;
    private ulong versions;
    private long growth;
    private bool isEnded;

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
    public void Add(SnapshotChunk next)
    {
        manifest.Check(NextIndex, next);
        NextIndex++;
        foreach (var item in items.Split(next.Bytes))
        {
            Take(item);
        }
    }

    /// <summary>Returns the state, after every chunk was added.</summary>
    /// <exception cref="EncodingException">The snapshot is incomplete.</exception>
    public RestoredState Finish()
    {
        if (!IsComplete || !isEnded || items.PendingBytes > 0)
        {
            throw new EncodingException(
                $"The snapshot {manifest} ends after {NextIndex} of {manifest.Chunks.Count} chunks, "
                + $"{items.PendingBytes} bytes into an item.");
        }

        var machine = new StateMachine(sessionTimeToLiveMilliseconds, store!.Finish(), sessions) { Reconfiguration = reconfiguration };
        machine.Store.KeepsValuesApart = manifest.LeavesValuesApart;
        return new RestoredState(manifest, configuration!, growth, machine);
    }

    private void Take(ReadOnlyMemory<byte> item)
    {
        var reader = new ByteReader(item);
        var kind = (SnapshotItemKind)reader.Byte();
        Require(!isEnded, $"Invalid snapshot: an item of kind {(byte)kind} follows the end marker.");
        Require(store is not null == kind is not SnapshotItemKind.Header,
            $"Invalid snapshot: unexpected item of kind {(byte)kind}. There must be one header, at the start.");
        Require(
            kind is SnapshotItemKind.Response || responsesDue == 0,
            $"Session {session?.Id} of a snapshot is missing {responsesDue} responses.");
        switch (kind)
        {
            case SnapshotItemKind.Header:
                TakeHeader(ref reader);
                break;
            case SnapshotItemKind.Session:
                Require(leases + versions == 0, $"Invalid snapshot: a session follows {leases} leases and {versions} versions of keys.");
                TakeSession(ref reader);
                break;
            case SnapshotItemKind.Response:
                Require(responsesDue > 0, $"Session {session?.Id} of a snapshot has more responses than it declares.");
                responses.Add(new CachedResponse(reader.Varint(), reader.Bytes().ToArray()));
                responsesDue--;
                AddSessionIfComplete();
                break;
            case SnapshotItemKind.Lease:
                Require(versions == 0, $"Invalid order in a snapshot: a lease follows {versions} versions of keys.");
                store!.Add(new Lease(reader.SignedVarint(), reader.SignedVarint(), reader.SignedVarint()));
                leases++;
                break;
            case SnapshotItemKind.Access:
                store!.Add(reader.AccessState());
                break;
            case SnapshotItemKind.UserRole:
                store!.Add(reader.UserRole());
                break;
            case SnapshotItemKind.User:
                store!.Add(reader.User());
                break;
            case SnapshotItemKind.Quota:
                Require(versions == 0, $"Invalid order in a snapshot: a quota follows {versions} versions of keys.");
                store!.Add(reader.Quota());
                break;
            case SnapshotItemKind.KeyVersion or SnapshotItemKind.LargeVersion:
                TakeVersion(kind, ref reader);
                break;
            case SnapshotItemKind.End:
                TakeEnd(reader.Varint(), reader.Varint(), reader.Varint());
                break;
            default:
                throw new EncodingException($"An item of a snapshot must be of kind 1 to 11. It is {(byte)kind}.");
        }

        reader.ExpectEnd();
    }

    private void TakeHeader(ref ByteReader reader)
    {
        (configuration, var slot, var hash, growth, var metadata, reconfiguration) = SnapshotHeader.Read(ref reader);
        store = new StoreImporter(metadata, Spill);
        Require(
            configuration.ClusterId == manifest.ClusterId && configuration.Epoch == manifest.Epoch && slot == manifest.Slot
                && hash == manifest.ChainHash && reconfiguration.Epoch == manifest.Epoch,
            $"The snapshot {manifest} contradicts its manifest: it has {configuration} at slot {slot} with the chain hash {hash}.");
    }

    private void TakeVersion(SnapshotItemKind kind, ref ByteReader reader)
    {
        var version = reader.KeyValue() with { Order = (int)reader.SignedVarint() };
        versions++;
        Require(
            manifest.LeavesValuesApart ? version.Value.Length <= ValuePlace.SmallBytesMax : kind == SnapshotItemKind.KeyVersion,
            $"The value of revision {version.ModRevision} is not stored as the format of the snapshot {manifest} requires.");
        if (kind == SnapshotItemKind.KeyVersion)
        {
            store!.Add(version);
            return;
        }

        var place = new ValuePlace(0, (int)reader.Fixed32(), reader.Fixed32());
        var (address, isMissing) = Locate?.Invoke(new ValueName(version.Key, version.ModRevision), place) ?? (0, true);
        store!.Add(version, place with { Address = address }, isMissing);
    }

    private void TakeSession(ref ByteReader reader)
    {
        var id = reader.Session();
        session = new SessionSnapshot(id, reader.Fixed64(), reader.SignedVarint(), reader.Varint(), []);
        responsesDue = reader.Varint();
        Require(
            responsesDue <= SessionTable.WindowMax,
            $"Session {id} of a snapshot has {responsesDue} responses; at most {SessionTable.WindowMax} fit.");
        responses.Clear();
        AddSessionIfComplete();
    }

    private void AddSessionIfComplete()
    {
        if (responsesDue == 0)
        {
            sessions.Import(session! with { Responses = [.. responses] });
        }
    }

    private void TakeEnd(ulong sessionsStated, ulong leasesStated, ulong versionsStated)
    {
        Require(
            sessionsStated == (ulong)sessions.Count && leasesStated == leases && versionsStated == versions,
            $"A snapshot declares {sessionsStated} sessions, {leasesStated} leases and {versionsStated} versions. "
            + $"It holds {sessions.Count}, {leases} and {versions}.");
        isEnded = true;
    }
}
