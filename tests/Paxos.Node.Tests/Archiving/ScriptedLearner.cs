using Microsoft.Extensions.Time.Testing;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Protocol;
using Paxos.Protocol.Log;
using Paxos.Protocol.Sessions;
using Paxos.Protocol.Snapshots;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

/// <summary>A learner's state machine, log and snapshots, on a clock that the test moves.</summary>
internal sealed class ScriptedLearner : ILearnerDisk
{
    public static readonly DateTimeOffset Start = new(2026, 12, 18, 14, 0, 0, TimeSpan.Zero);

    private readonly StateMachine machine = new(new ProtocolOptions().SessionTimeToLiveMilliseconds);
    private readonly Configuration configuration;
    private readonly List<Batch> log = [];
    private (SnapshotManifest Manifest, List<SnapshotChunk> Chunks)? snapshot;
    private ChainHash hash = ChainHash.Empty;
    private ulong sequence;
    private long clusterTime = 1;

    public ScriptedLearner(ulong disk = 1)
    {
        configuration = Configuration.Form([new ConfiguredAcceptor("acceptor1", new DiskId(disk, disk))]);
        Apply([new OpenSession(7)]);
    }

    public FakeTimeProvider Clock { get; } = new(Start);

    public ArchiveOptions Options { get; set; } = new() { BaseLogBytesMin = 1 << 10 };

    public bool IsFirst { get; set; } = true;

    public Slot TrimmedTo { get; set; }

    public KeyValueStore Store => machine.Store;

    public SlotDates Dates { get; } = new();

    public LearnerPosition? Position => new(
        configuration.ClusterId, AppliedTo, hash, snapshot?.Manifest.Slot ?? Slot.None, Store.IsBlank ? 0 : Store.Bytes, IsFirst);

    public Slot AppliedTo => new((ulong)log.Count);

    public static Replay Restore(Archive archive, RestorePoint? point = null, List<string>? warnings = null) =>
        Replay.Run(RestorePlan.Make(archive, point ?? new()), WorkProgress.None, (warnings ?? []).Add);

    public static void Drain(Archiver archiver)
    {
        // A step that only asks for a snapshot has done nothing yet.
        for (var (steps, idle) = (0, 0); idle < 2; steps++)
        {
            Assert.True(steps < 1_000, "the archiver does not come to rest");
            idle = archiver.Step() ? 0 : idle + 1;
        }
    }

    public Verification Verify(Archive archive) => Verifier.Run(archive, new(), Clock, WorkProgress.None, Assert.Fail);

    public Archiver NewArchiver(Func<Archive> open) => new(this, open, Options, Clock);

    /// <summary>Time passes, and one batch is applied. Returns its cluster time.</summary>
    public long Do(long milliseconds, params Operation[] operations)
    {
        Clock.Advance(TimeSpan.FromMilliseconds(milliseconds));
        clusterTime += milliseconds;
        Apply([.. operations.Select(it => new Execute(SessionId.Of(Slot.First, 0), ++sequence, sequence, OperationCodec.Encode(it)))]);
        return clusterTime;
    }

    /// <summary>Each second puts the count of all writes so far, and lets the archivers work.</summary>
    public void Write(int seconds, params Archiver[] archivers)
    {
        for (var second = 0; second < seconds; second++)
        {
            // Without history the store stays small, so backups are soon due.
            Do(1_000, Put($"key{Store.Revision % 7}", $"{Store.Revision}"), new CompactOperation(Store.Revision + 1));
            Array.ForEach(archivers, Drain);
        }
    }

    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax) => first <= TrimmedTo ? null : log[((int)first.Number - 1)..];

    public long MeasureLogAfter(Slot slot) => log.Skip((int)slot.Number).Sum(batch => (long)batch.Bytes.Length);

    public IOpenSnapshot? OpenSnapshot(Slot slot) =>
        snapshot is var (manifest, chunks) && manifest.Slot == slot ? new MadeSnapshot(manifest, chunks) : null;

    public void RequestSnapshot(Slot least)
    {
        var encoder = new SnapshotEncoder(new(configuration, AppliedTo, hash, 0, Store.Snapshot(), machine.Sessions.Freeze()), 1 << 16);
        var chunks = new List<SnapshotChunk>();
        while (encoder.Manifest is null)
        {
            chunks.AddRange(encoder.NextChunk(int.MaxValue) is { } bytes ? [new(bytes)] : []);
        }

        snapshot = (encoder.Manifest, chunks);
    }

    private void Apply(Command[] commands)
    {
        log.Add(Batch.Of(clusterTime, commands));
        machine.Apply(AppliedTo, log[^1]);
        hash = hash.With(AppliedTo, log[^1]);
        Dates.Add(AppliedTo, clusterTime, Clock.GetUtcNow());
    }

    private sealed record MadeSnapshot(SnapshotManifest Manifest, List<SnapshotChunk> Chunks) : IOpenSnapshot
    {
        public SnapshotChunk ReadChunk(int index) => Chunks[index];

        public void Dispose()
        {
        }
    }
}
