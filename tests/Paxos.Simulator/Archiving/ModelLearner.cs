using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Learning;
using Paxos.Serving.Snapshots;
using Paxos.Testing.Disks;

namespace Paxos.Simulator.Archiving;

/// <summary>What a learner's disk has: the log behind one slot up to another, a snapshot, and the archive's record.</summary>
internal sealed record LearnerFiles(
    Slot TrimmedTo = default, Slot WrittenTo = default, ModelSnapshot? Snapshot = null, ReadOnlyMemory<byte> Record = default);

/// <summary>A learner's process with the real archiver and retention. It follows its cluster's log, and trims its own.</summary>
internal sealed class ModelLearner(ArchiveWorld world, ModelCluster cluster, int index, LearnerFiles files) : ILearnerDisk
{
    private const ulong SnapshotSlots = 15;
    private const int SlotsPerRead = 40;
    private const int StepsPerTick = 12;

    private (Archiver Archiver, Retention Retention)? process;
    private ArchiveFeed feed = new();
    private Slot appliedTo;
    private Slot requested;
    private long clusterTime;
    private long lagsUntil;
    private long retryAt;
    private bool isWorking;

    public string Name { get; } = $"learner{index + 1}";

    public string Title => $"cluster{cluster.Number}.{Name}";

    public LearnerFiles Files { get; set; } = files;

    /// <summary>Null while it is down.</summary>
    public Archiver? Archiver => process?.Archiver;

    /// <summary>When its process has started, or will start.</summary>
    public long StartAt { get; private set; }

    /// <summary>Since when it runs and applies each slot at once.</summary>
    public long CurrentSince => Math.Max(StartAt, lagsUntil);

    /// <summary>Whether it reports its archive as healthy, or as faultless but for another history.</summary>
    public bool ReportsCurrent => Archiver?.EvaluateHealth() is { } health && (health.IsHealthy
        || (health.Verdict is { Advice: ArchiveAdvice.AbandonOther } verdict && health.Sentence == verdict.Sentence
            && health.Lag <= world.Options.LagMax));

    public Origin? RestoredFrom { get; set; }

    /// <summary>False once the backlog is too large.</summary>
    public bool KeepsBacklog { get; set; } = true;

    /// <summary>Whether it catches up by a snapshot at its next start.</summary>
    public bool SkipsLog { get; set; }

    public bool HasDamagedValue { get; set; }

    /// <summary>Whether another learner's copy replaces that value when the archiver reports it.</summary>
    public bool IsRepairable { get; set; }

    public long Requests { get; set; }

    public void Crash(long seconds)
    {
        world.Note(Title, $"is down for {seconds} s");
        process?.Archiver.Dispose();
        process = null;
        StartAt = world.Now + (seconds * 1_000);
    }

    public void Lag(long seconds) => lagsUntil = world.Now + (seconds * 1_000);

    /// <summary>Uploads the rest first, as at SIGTERM.</summary>
    public void Stop(long seconds)
    {
        Files = Files with { WrittenTo = process is null ? Files.WrittenTo : appliedTo };
        Work(isLast: true);
        Crash(seconds);
    }

    /// <summary>The learner's own thread.</summary>
    public void Tick()
    {
        if (process is not null && world.Random.Chance(world.Noise.Crash))
        {
            Crash(world.Random.Next(0, 20));
        }

        if (world.Now < StartAt)
        {
            return;
        }

        var archiver = Archiver ?? Start();
        lagsUntil = world.Random.Chance(world.Noise.Lag) ? world.Now + world.Random.Next(1_000, 30_000) : lagsUntil;
        Files = Files with { WrittenTo = appliedTo };
        ApplyTo(world.Now < lagsUntil || !cluster.HasQuorum ? appliedTo : cluster.ChosenTo);
        KeepFiles(archiver);
        foreach (var note in archiver.Tick(ReadPosition(), feed.TakeNotes()))
        {
            cluster.Propose(note);
        }
    }

    /// <summary>The threads of archiver and retention.</summary>
    public void Work(bool isLast = false)
    {
        if (isWorking || world.Now < retryAt || process is not var (archiver, retention))
        {
            return;
        }

        isWorking = true;
        try
        {
            Repeat(() => archiver.Step(isLast));
            Repeat(retention.Step);
        }
        catch (Exception failure) when (failure is BackupException or ProcessDiedException)
        {
            world.Note(Title, failure.Message);
            retryAt = world.Now + world.Random.Next(0, (long)world.Options.Interval.TotalMilliseconds);
        }

        isWorking = false;
    }

    public IReadOnlyList<Batch>? ReadLog(Slot first, int bytesMax)
    {
        if (first <= Files.TrimmedTo && Files.TrimmedTo < Files.WrittenTo)
        {
            return null;
        }

        if (first <= Files.TrimmedTo)
        {
            return [];
        }

        return [.. cluster.Log.Take((int)Files.WrittenTo.Number).Skip((int)first.Number - 1).Take(Math.Min(bytesMax, SlotsPerRead))
            .Select(slot => slot.Batch)];
    }

    public long MeasureLogAfter(Slot slot) => slot.Plus(SlotsPerRead) < Files.WrittenTo ? int.MaxValue : 0;

    public IOpenSnapshot? OpenSnapshot(Slot slot) =>
        Files.Snapshot is { } snapshot && snapshot.Manifest.Slot == slot ? new OpenedSnapshot(snapshot, HasDamagedValue) : null;

    public void RequestSnapshot(Slot least) => requested = least;

    public void Repair(DamagedValueException damage) => HasDamagedValue = HasDamagedValue && !IsRepairable;

    public ReadOnlyMemory<byte> LoadRecord() => Files.Record;

    public bool SaveRecord(ReadOnlyMemory<byte> record)
    {
        Files = Files with { Record = record };
        return true;
    }

    /// <summary>A timeline that a crash makes the cluster forget would stay in the archive as a rival of the next one.</summary>
    public void CheckTimelineIsSaved()
    {
        using var restarted = new Archiver(CreateHost(seed: 1), world.Options);
        if (Archiver?.Progress.Record.Timeline is { } timeline && timeline != restarted.Progress.Record.Timeline)
        {
            throw new ViolationException("restored-history", $"H5: {Title} writes to timeline {timeline:x8} before its disk names it");
        }
    }

    private static void Repeat(Func<bool> step)
    {
        var count = 0;
        while (count < StepsPerTick && step())
        {
            count++;
        }
    }

    private Archiver Start()
    {
        if ((SkipsLog || world.Random.Chance(world.Noise.SkippedLog)) && cluster.ChosenTo > Files.WrittenTo)
        {
            world.Note(Title, $"fetches the snapshot of slot {cluster.ChosenTo}");
            Files = Files with { TrimmedTo = cluster.ChosenTo, WrittenTo = cluster.ChosenTo, Snapshot = cluster.TakeSnapshot() };
        }

        SkipsLog = false;
        appliedTo = Files.Snapshot?.Manifest.Slot ?? Slot.None;
        feed = new ArchiveFeed { ChangedAt = appliedTo };
        ApplyTo(Files.WrittenTo);
        var host = CreateHost(world.Random.NextBits());
        var archiver = new Archiver(host, world.Options);
        process = (archiver, new Retention(archiver, host.Open, world.Options, host.Time));
        return archiver;
    }

    private ArchiverHost CreateHost(ulong seed) =>
        new(this, "archive", () => world.Open(this), cluster.Clocks[index], new Prng(seed), Warn);

    private void Warn(string sentence) => world.Note(Title, sentence);

    private void ApplyTo(Slot last)
    {
        while (appliedTo < last)
        {
            appliedTo = appliedTo.Next;
            feed.Add(appliedTo, cluster[appliedTo].Batch);
        }

        clusterTime = appliedTo == Slot.None ? 0 : Math.Max(clusterTime, cluster[appliedTo].Batch.ClusterTime);
    }

    // As a real learner does, it keeps the log behind the snapshot before the newest, and that which the archive lacks.
    private void KeepFiles(Archiver archiver)
    {
        var older = Files.Snapshot?.Manifest.Slot ?? Slot.None;
        if (appliedTo == cluster.ChosenTo && appliedTo > older && (requested > older || appliedTo >= older.Plus(SnapshotSlots)))
        {
            var trimmedTo = Slot.Max(Files.TrimmedTo, KeepsBacklog ? Slot.Min(older, archiver.ArchivedTo) : older);
            Files = Files with { Snapshot = cluster.TakeSnapshot(), TrimmedTo = trimmedTo, WrittenTo = appliedTo };
        }
    }

    private LearnerPosition ReadPosition()
    {
        var last = appliedTo == Slot.None ? null : cluster[appliedTo];
        var snapshot = Files.Snapshot?.Manifest.Slot ?? Slot.None;
        return new LearnerPosition(Name, cluster.Id, appliedTo, last?.Hash ?? default, snapshot, last?.Revision > 1 ? 100 : 0)
        {
            ChangedAt = feed.ChangedAt,
            NewWrites = feed.TakeWrites(cluster.ReadDate(index)),
            ClusterTime = clusterTime,
            Keys = 3,
            Learners = [.. cluster.Learners.Where(learner => learner.Archiver is not null).Select(learner => learner.Name)],
            IsAlone = cluster.Learners.Count == 1,
            RestoredFrom = RestoredFrom,
        };
    }

    private sealed class OpenedSnapshot(ModelSnapshot snapshot, bool isDamaged) : IOpenSnapshot
    {
        public SnapshotManifest Manifest => snapshot.Manifest;

        public bool Prepare() => isDamaged ? throw new DamagedValueException(default, default) : true;

        public SnapshotChunk ReadChunk(int index) => snapshot.Chunks[index];

        public void Dispose()
        {
        }
    }
}
