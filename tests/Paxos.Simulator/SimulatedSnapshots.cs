using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Snapshots;

namespace Paxos.Simulator;

/// <summary>
/// A learner's snapshot files. A file under way is lost with its process; a sealed one is durable after a while, and a crash in between
/// leaves it or not, as a rename may.
/// </summary>
internal sealed class SimulatedSnapshots(NodeId owner, World world)
{
    private readonly List<File> durable = [];
    private File? begun;
    private ulong begunAs;
    private long sealedAt;

    /// <summary>The slot of the newest durable snapshot that is whole.</summary>
    public Slot Newest => durable.FindLast(file => file.IsWhole() && file.HasValues)?.Manifest!.Slot ?? Slot.None;

    /// <summary>What the durable snapshots name in value files.</summary>
    public IEnumerable<SnapshotAddresses> Addresses =>
        durable.Where(file => file.IsWhole()).Select(file => file.Addresses).OfType<SnapshotAddresses>();

    /// <summary>The bytes of all files.</summary>
    public long Bytes => durable.Append(begun).Sum(file => file?.Chunks.Values.Sum(chunk => chunk.Length) ?? 0);

    /// <summary>Whether there is no space for another one.</summary>
    public bool IsFull { get; set; }

    /// <summary>Takes what the learner asks of its process.</summary>
    public void Take(Message message)
    {
        switch (message)
        {
            case BeginSnapshotFile begin:
                begun = new File();
                begunAs = begin.Attempt;
                break;
            case WriteSnapshotChunk write when write.Attempt == begunAs && begun is not null:
                Write(write);
                break;
            case SealSnapshotFile seal when seal.Attempt == begunAs && begun is not null:
                Seal(seal, begun);
                break;
            case DropSnapshotFile drop when drop.Attempt == begunAs:
                begun = null;
                break;
            case DeleteOlderSnapshots delete:
                durable.RemoveAll(held => held.Manifest!.Slot < delete.Kept);
                world.Checkers.SnapshotHeld(owner, Newest);
                TellAfter(0, new OlderSnapshotsDeleted(IsDone: true));
                break;
            case ReadSnapshotChunk read:
                var file = durable.Find(held => held.Manifest!.Id == read.Snapshot);
                TellAfter(
                    world.Random.Next(0, 3),
                    new SnapshotChunkRead(
                        read.Requester, read.Snapshot, read.Index, file?.Chunks.GetValueOrDefault(read.Index) ?? default));
                break;
        }
    }

    /// <summary>The durable snapshot of a slot; null if it is gone or damaged.</summary>
    public (SnapshotManifest Manifest, SnapshotChunk[] Chunks, SnapshotAddresses? Addresses)? Open(Slot slot) =>
        durable.FindLast(file => file.Manifest!.Slot == slot && file.IsWhole()) is { } found
            ? (found.Manifest!, [.. found.Chunks.Values.Select(chunk => new SnapshotChunk(chunk))], found.Addresses)
            : null;

    /// <summary>The power fails.</summary>
    public void Crash()
    {
        if (begun is { Manifest: not null } sealing && world.Random.Chance(0.5))
        {
            MakeDurable(sealing);
        }

        begun = null;
        sealedAt = 0;
    }

    /// <summary>The disk is replaced by an empty one.</summary>
    public void Wipe()
    {
        begun = null;
        durable.Clear();
        world.Checkers.SnapshotHeld(owner, Slot.None);
    }

    /// <summary>One byte of a chunk of the newest snapshot rots.</summary>
    public void Rot()
    {
        var file = durable[^1];
        var index = (int)world.Random.Next(0, file.Chunks.Count - 1);
        var chunk = file.Chunks[index].ToArray();
        chunk[world.Random.Next(0, chunk.Length - 1)] ^= 1;
        file.Chunks[index] = chunk;
        world.Checkers.SnapshotHeld(owner, durable is [.., { HasValues: true } older, _] ? older.Manifest!.Slot : Slot.None);
    }

    /// <summary>The newest snapshot that is whole; those that are not are thrown away, as the real host does.</summary>
    public IEnumerable<DurableRecord> Recover()
    {
        while (durable.Count > 0 && !durable[^1].IsWhole())
        {
            durable.RemoveAt(durable.Count - 1);
        }

        if (durable.Count == 0)
        {
            yield break;
        }

        yield return new SnapshotRecord(SnapshotManifest.Decode(durable[^1].Manifest!.Bytes)) { Addresses = durable[^1].Addresses };
        foreach (var chunk in durable[^1].Chunks.Values)
        {
            yield return new SnapshotChunkRecord(new SnapshotChunk(chunk));
        }
    }

    private void Write(WriteSnapshotChunk write)
    {
        if (IsFull || world.Find(owner.Name)!.Values.FreeBytes < write.Chunk.Length || world.Random.Chance(world.Faults.FullSnapshotDisk))
        {
            world.Counters.SnapshotsFailed++;
            begun = null;
            TellAfter(1, new SnapshotWriteFailed(write.Attempt, "the disk is full"));
            return;
        }

        begun!.Chunks[write.Index] = write.Chunk.ToArray();
        TellAfter(world.Random.Next(0, 5), new SnapshotChunkWritten(write.Attempt, write.Index));
    }

    private void Seal(SealSnapshotFile seal, File sealing)
    {
        sealing.Manifest = seal.Manifest;
        sealing.Addresses = seal.Addresses;
        world.Find(owner.Name)!.Values.RequireDurable(seal.Addresses);
        var incarnation = world.Find(owner.Name)!.Incarnation;
        var slow = world.Random.Chance(world.Faults.SlowSnapshotDisk) ? world.Random.Next(100, 2_000) : 0;

        // A node writes its files in order, so a slow one holds up the next.
        sealedAt = Math.Max(sealedAt + 1, world.Agenda.Now + world.Faults.DrawSyncMilliseconds(world.Random) + slow);
        world.Agenda.After(sealedAt - world.Agenda.Now, () =>
        {
            if (world.Find(owner.Name)!.Incarnation == incarnation)
            {
                MakeDurable(sealing);
                begun = begun == sealing ? null : begun;
                TellAfter(0, new SnapshotWritten(seal.Attempt));
            }
        });
    }

    private void MakeDurable(File sealing)
    {
        if (!sealing.IsWhole())
        {
            throw new ViolationException("snapshot", $"{owner} sealed the snapshot {sealing.Manifest}, whose chunks are not what it names");
        }

        durable.Add(sealing);
        while (durable.Count > world.Options.SnapshotsKept)
        {
            durable.RemoveAt(0);
        }

        world.Checkers.SnapshotHeld(owner, Newest);
    }

    private void TellAfter(long milliseconds, Message message)
    {
        var process = world.Find(owner.Name)!;
        var incarnation = process.Incarnation;
        world.Agenda.After(milliseconds, () =>
        {
            if (process.Incarnation == incarnation)
            {
                process.Tell(Role.Learner, message);
            }
        });
    }

    private sealed class File
    {
        public SnapshotManifest? Manifest { get; set; }

        public SnapshotAddresses? Addresses { get; set; }

        public bool HasValues => Addresses?.Addresses.Contains(0) != true;

        public SortedDictionary<int, ReadOnlyMemory<byte>> Chunks { get; } = [];

        public bool IsWhole() => Manifest is { } manifest
            && Chunks.Count == manifest.Chunks.Count
            && Chunks.All(chunk => SnapshotHash.Compute(chunk.Value.Span) == manifest.Chunks[chunk.Key]);
    }
}
