using Microsoft.Extensions.Time.Testing;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving;
using Paxos.Serving.Learning;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

/// <summary>A learner's state machine, log and snapshots, on a clock that the test moves.</summary>
internal sealed class ScriptedLearner : ILearnerDisk
{
    public static readonly DateTimeOffset Start = new(2026, 12, 18, 14, 0, 0, TimeSpan.Zero);

    private readonly StateMachine machine = new(new ProtocolOptions().SessionTimeToLiveMilliseconds);
    private readonly Configuration configuration;
    private readonly List<Batch> log = [];
    private readonly Dictionary<Archiver, (string Name, ArchiveFeed Feed, Retention Retention)> processes = [];
    private readonly Prng random = new(1);
    private ReadOnlyMemory<byte> record;
    private (SessionId Id, long UsedAt)? session;
    private (SnapshotManifest Manifest, List<SnapshotChunk> Chunks)? snapshot;
    private ChainHash hash = ChainHash.Empty;
    private ulong sequence;
    private long clusterTime = 1;

    public ScriptedLearner(ulong disk = 1)
    {
        configuration = Configuration.Form([new ConfiguredAcceptor("acceptor1", new DiskId(disk, disk))]);
    }

    public FakeTimeProvider Clock { get; } = new(Start);

    public ArchiveOptions Options { get; set; } = new() { BaseLogBytesMin = 1 << 10 };

    /// <summary>False for a leader before 0.6.0.</summary>
    public bool LogsDates { get; set; } = true;

    /// <summary>That of the dates in the log.</summary>
    public TimeSpan ClockError { get; set; }

    public List<string> Warnings { get; } = [];

    public Origin? RestoredFrom { get; init; }

    public RestorePoint RestoreSetting { get; set; } = new();

    public Func<ArchiveKeys>? ReadRestoreKeys { get; set; }

    public Slot TrimmedTo { get; set; }

    /// <summary>False if another learner might take over.</summary>
    public bool IsAlone { get; set; } = true;

    public KeyValueStore Store => machine.Store;

    public ulong ClusterId => configuration.ClusterId;

    public Slot AppliedTo => new((ulong)log.Count);

    public static Replay Restore(Archive archive, RestorePoint? point = null, List<string>? warnings = null) =>
        Replay.Run(RestorePlan.Make(archive, point ?? new()), WorkProgress.None, (warnings ?? []).Add);

    /// <summary>Those of all histories, oldest first.</summary>
    public static List<Chain> ListChains(Archive archive, ulong? clusterId = null) =>
        [.. new HistoryCatalog(archive, clusterId).All.SelectMany(history => Chain.ListAll(history.Archive)).OrderBy(it => it.From)];

    public static List<RecoveryWindow> ListWindows(Archive archive) =>
        [.. new HistoryCatalog(archive).All.SelectMany(history => RecoveryWindow.ListAll(history, now: null, WorkProgress.None))];

    /// <summary>Lets an archiver and its retention do all that is due.</summary>
    public void Drain(Archiver archiver)
    {
        // A step that only sends a note or asks for a snapshot has done nothing yet.
        var idle = 0;
        for (var steps = 0; idle < 12; steps++)
        {
            Assert.True(steps < 1_000, "the archiver does not come to rest");
            idle = Step(archiver) || processes[archiver].Retention.Step() ? 0 : idle + 1;
        }
    }

    /// <summary>A tick of the learner, and a step of its archiver.</summary>
    public bool Step(Archiver archiver, bool isLast = false)
    {
        Tick(archiver);
        return archiver.Step(isLast);
    }

    /// <summary>Shows the archiver what was applied since the last tick. Its notes are chosen at once.</summary>
    public void Tick(Archiver archiver)
    {
        var (name, feed, _) = processes[archiver];
        var position = new LearnerPosition(
            name, ClusterId, AppliedTo, hash, snapshot?.Manifest.Slot ?? Slot.None, Store.IsBlank ? 0 : Store.Bytes)
        {
            ChangedAt = feed.ChangedAt,
            NewWrites = feed.TakeWrites(new CommitDate(Clock.GetUtcNow().ToUnixTimeMilliseconds())),
            ClusterTime = clusterTime,
            Keys = Store.KeyCount,
            Learners = [.. processes.Values.Select(process => process.Name)],
            IsAlone = IsAlone,
            Replica = Store.Replica,
            ReplicaTrail = feed.ReplicaTrail,
            RestoredFrom = RestoredFrom,
        };
        archiver.Tick(position, feed.TakeNotes()).ToList().ForEach(note => Apply([note]));
    }

    public Verification Verify(Archive archive, string? backup = null) =>
        RestoreForecast.Verify(archive, new() { ClusterId = ClusterId, Backup = backup }, Clock, WorkProgress.None, Assert.Fail);

    public Archiver NewArchiver(Func<Archive> open, string name = "learner1", string url = "memory")
    {
        var host = new ArchiverHost(this, url, open, Clock, new Prng(random.NextBits()), Warnings.Add);
        var archiver = new Archiver(host with { RestorePoint = RestoreSetting, ReadRestoreKeys = ReadRestoreKeys }, Options);
        var feed = new ArchiveFeed();
        feed.SkipTo(AppliedTo, Store);
        processes.Add(archiver, (name, feed, new Retention(archiver, open, Options, Clock)));
        return archiver;
    }

    /// <summary>Time passes on all clocks, without a batch.</summary>
    public void Wait(TimeSpan time)
    {
        Clock.Advance(time);
        clusterTime += (long)time.TotalMilliseconds;
    }

    public void RaiseVersion(ClusterVersion version) => Apply([new RaiseClusterVersion(version)]);

    /// <summary>Time passes, and one batch is applied. Returns its cluster time.</summary>
    public long Do(long milliseconds, params Operation[] operations)
    {
        Wait(TimeSpan.FromMilliseconds(milliseconds));
        if (!(clusterTime - session?.UsedAt < 30_000))
        {
            Apply([new OpenSession(random.NextBits())]);
            session = (SessionId.Of(AppliedTo, LogsDates ? 1 : 0), clusterTime);
            sequence = 0;
        }

        session = (session!.Value.Id, clusterTime);
        Apply([.. operations.Select(it => new Execute(session.Value.Id, ++sequence, sequence, OperationCodec.Encode(it)))]);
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

    public void Repair(DamagedValueException damage) => Assert.Fail(damage.Message);

    public ReadOnlyMemory<byte> LoadRecord() => record;

    public bool SaveRecord(ReadOnlyMemory<byte> record)
    {
        this.record = record;
        return true;
    }

    private void Apply(Command[] commands)
    {
        var date = new CommitDate((Clock.GetUtcNow() + ClockError).ToUnixTimeMilliseconds());
        log.Add(Batch.Of(clusterTime, LogsDates ? [date, .. commands] : commands));
        machine.Apply(AppliedTo, log[^1]);
        hash = hash.With(AppliedTo, log[^1]);
        foreach (var (_, feed, _) in processes.Values)
        {
            feed.Add(AppliedTo, log[^1]);
            feed.Track(AppliedTo, Store);
        }
    }

    private sealed record MadeSnapshot(SnapshotManifest Manifest, List<SnapshotChunk> Chunks) : IOpenSnapshot
    {
        public SnapshotChunk ReadChunk(int index) => Chunks[index];

        public void Dispose()
        {
        }
    }
}
