using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Disk.Journals;
using Paxos.Primitives;
using Paxos.Serving.Roles;
using Paxos.Serving.Snapshots;

namespace Paxos.Simulator.Lifecycle;

/// <summary>The archiver's way to a simulated learner's journal, snapshots and value files. It lasts as long as the folder.</summary>
internal sealed class LearnerDisk(SimulatedProcess process) : ILearnerDisk
{
    private ReadOnlyMemory<byte> saved;
    private LearnerLogReader? log;

    private Learner Learner => (Learner)process.NodeOf(Role.Learner)!;

    /// <summary>The process has started.</summary>
    public void Open() => log = process.OpenLog();

    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax) => log!.Read(first, bytesMax);

    public long MeasureLogAfter(Slot slot) => log!.MeasureAfter(slot);

    // A node keeps the value files open while the learner deletes them. Here they are read at once.
    public IOpenSnapshot? OpenSnapshot(Slot slot)
    {
        if (process.Snapshots.Open(slot) is not var (manifest, chunks, addresses))
        {
            return null;
        }

        if (addresses is null)
        {
            return new WholeSnapshot(manifest, chunks);
        }

        var expander = new SnapshotExpander(manifest, index => chunks[index], addresses, process.Values);
        while (expander.Manifest is null)
        {
            expander.HashNext();
        }

        var expanded = Enumerable.Range(0, expander.Manifest.Chunks.Count).Select(expander.ReadChunk);
        return new WholeSnapshot(expander.Manifest, [.. expanded.Select(chunk => new SnapshotChunk(chunk.Bytes.ToArray()))]);
    }

    public void RequestSnapshot(Slot least) => Learner.RequestSnapshot(least);

    public void Repair(DamagedValueException damage) => Learner.Repair(damage);

    public ReadOnlyMemory<byte> LoadRecord() => saved;

    public bool SaveRecord(ReadOnlyMemory<byte> record)
    {
        saved = record.ToArray();
        return true;
    }

    private sealed record WholeSnapshot(SnapshotManifest Manifest, SnapshotChunk[] Chunks) : IOpenSnapshot
    {
        public SnapshotChunk ReadChunk(int index) => Chunks[index];

        public void Dispose()
        {
        }
    }
}
