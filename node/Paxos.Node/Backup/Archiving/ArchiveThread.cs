using Paxos.Backup.Format;
using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Consensus.Log;
using Paxos.Disk.Journals;
using Paxos.Node.Disk.Linux;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Roles;

namespace Paxos.Node.Backup.Archiving;

/// <summary>Runs continuous archiving and retention for a learner, each on its own thread. Idle if no archive is set.</summary>
internal sealed partial class ArchiveThread(
    NodeOptions options, EventLog events, NodeMeters meters, TimeProvider time, ILogger<ArchiveThread> logger)
    : IDisposable, ITickObserver, IStatusContributor
{
    private const string OtherStateCaveat =
        "The restore source in the settings names another state: change it before you start with empty disks.";

    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan RetentionPause = TimeSpan.FromSeconds(1);

    /// <summary>How long a shutdown waits for the rest of the log to be uploaded.</summary>
    private static readonly TimeSpan FinishTimeout = TimeSpan.FromSeconds(3);

    private readonly CancellationTokenSource stopping = new();
    private readonly TaskCompletionSource uploadThreadExited = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private LearnerLink? link;
    private LearnerDisk? disk;
    private volatile ArchiveWatch? watch;
    private volatile string deviceWarning = "";
    private volatile bool isFinishing;

    /// <summary>Null without an archive.</summary>
    public Archiver? Archiver { get; private set; }

    public void Start(HostedRoles roles)
    {
        if (options.Archive is not { } archive || roles.Find<Learner>() is not { } learner || roles.FindDisk<Learner>() is not { } storage)
        {
            return;
        }

        var log = new LearnerLogReader(learner, storage.SharedFiles, storage.Index, storage.Values!.Folder);
        disk = new LearnerDisk(learner, storage.Files.Path, log, archive.BacklogBytes, time);
        var random = new Prng((ulong)Random.Shared.NextInt64());
        var restore = options.RestoreFrom?.Access.Location == archive.Access.Location ? options.RestoreFrom : null;
        var host = new ArchiverHost(disk, archive.Access.Location.ToString(), Open, time, random, Warn)
        {
            RestorePoint = restore?.Point ?? new(),
            ReadRestoreKeys = restore is { IsOptional: true, Access.KeyFile: var file } && file != archive.Access.KeyFile
                ? () => ArchiveKeys.Read(file)
                : null,
        };
        var archiver = new Archiver(host, archive.Options);
        Archiver = archiver;
        link = new LearnerLink(learner, archiver, meters.Clock);
        new Thread(() => Upload(archiver, archive)) { Name = "archive", IsBackground = true }.Start();
        new Thread(() => Maintain(archiver, archive)) { Name = "retention", IsBackground = true }.Start();
    }

    public void AfterTick(HostedRoles roles, Instant now)
    {
        link?.AfterTick(roles.Membership);
        disk?.AfterTick(Archiver!.ArchivedTo);
    }

    public NodeStatus AddTo(NodeStatus status)
    {
        if (Archiver is not { } archiver)
        {
            return status;
        }

        var url = options.Archive!.Access.Location.ToString();
        var health = archiver.EvaluateHealth();
        var needsAttention = health.Condition == ArchiveCondition.Unhealthy;
        var archive = ArchiveMapping.ToStatus(url, archiver.Progress, archiver.Position, health);
        watch = status.Assessment.Cluster.State == ClusterHealthState.DoesNotServe && status.ClusterNumber != 0
            ? watch ?? new ArchiveWatch(Open, status.ClusterNumber, options.Archive.Options.Interval, time)
            : null;
        archive = archive with { End = ArchiveMapping.ToStatus(watch?.End) };
        if (archive.Healthy && archiver.Position is { Replica.IsReplica: false } position && RestoresOtherState(position.ClusterId))
        {
            archive = archive with { Sentence = $"{archive.Sentence} {OtherStateCaveat}" };
        }

        string[] warnings =
        [
            needsAttention ? archive.Sentence : "",
            archive.IsVerificationMissing ? archive.VerificationSentence : "",
            archive.OtherClusters,
            deviceWarning,
        ];
        return status with
        {
            Archive = archive,
            ArchiveNeedsAttention = needsAttention,
            Warnings = [.. status.Warnings, .. warnings.Where(sentence => sentence.Length > 0)],
        };
    }

    /// <summary>Uploads the rest of the log, so that a stopped cluster's archive is complete. The roles must still be running.</summary>
    public async Task FinishAsync()
    {
        if (Archiver is not null)
        {
            // The archiver learns of the last slots at the next tick.
            await Task.Delay(2 * NodeHost.TickIntervalMax, time);
            isFinishing = true;
            await Task.WhenAny(uploadThreadExited.Task, Task.Delay(FinishTimeout, time));
            await stopping.CancelAsync();
        }
    }

    public void Dispose()
    {
        // The token source is not disposed if the threads were started, because they may still be using it.
        if (Archiver is null)
        {
            stopping.Dispose();
        }
    }

    private bool RestoresOtherState(ulong clusterId) => options.RestoreFrom is { Access.Location: var location, Point: var point }
        && (location != options.Archive!.Access.Location || !point.IsNewest || (point.ClusterId ?? clusterId) != clusterId);

    private Archive Open() => options.Archive!.Access.Open(Environment.GetEnvironmentVariable, stopping.Token);

    private void Warn(string sentence)
    {
        LogWarning(sentence);
        events.History.AddWarning(sentence);
    }

    private void Upload(Archiver archiver, LearnerArchive archive)
    {
        try
        {
            var backoff = FirstRetry;
            while (!isFinishing)
            {
                var pause = Step(archiver, archive, isShuttingDown: false);
                backoff = pause is null ? TimeSpan.FromTicks(Math.Min(2 * backoff.Ticks, archive.Options.Interval.Ticks)) : FirstRetry;
                Pause(pause ?? backoff);
            }

            // On shutdown, uploads up to the last slot that needs archiving (ChangedAt).
            var finalSlot = archiver.Position is { StoreBytes: > 0 } position ? position.ChangedAt : Slot.None;
            while (Step(archiver, archive, isShuttingDown: true) is { } pause
                && archiver.ArchivedTo > Slot.None && archiver.ArchivedTo < finalSlot)
            {
                Pause(pause);
            }
        }
        catch (OperationCanceledException)
        {
            // The node is shutting down.
        }

        archiver.Dispose();
        uploadThreadExited.SetResult();
    }

    private void Maintain(Archiver archiver, LearnerArchive archive)
    {
        using var retention = new Retention(archiver, Open, archive.Options, time);
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                watch?.Step(archiver.Position?.AppliedTo ?? Slot.None);
                Pause(retention.Step() ? TimeSpan.Zero : RetentionPause);
            }
            catch (BackupException failure)
            {
                Warn($"Expired objects could not be deleted from the archive; retrying within an hour. {failure.Message}");
            }
            catch (OperationCanceledException)
            {
                // The node is shutting down.
            }
        }
    }

    private void Pause(TimeSpan duration)
    {
        for (var remaining = duration; remaining > TimeSpan.Zero; remaining = isFinishing ? TimeSpan.Zero : remaining - IdlePause)
        {
            stopping.Token.WaitHandle.WaitOne(remaining < IdlePause ? remaining : IdlePause);
        }

        stopping.Token.ThrowIfCancellationRequested();
    }

    // Returns the pause until the next step, which enforces the upload rate limit; null after a failure.
    private TimeSpan? Step(Archiver archiver, LearnerArchive archive, bool isShuttingDown)
    {
        var before = archiver.Progress;
        var startedAt = time.GetTimestamp();
        try
        {
            var isBusy = archiver.Step(isShuttingDown);
            var bytes = archiver.Progress.UploadedBytes - before.UploadedBytes;
            return isBusy ? TimeSpan.FromSeconds(bytes / (double)archive.BytesPerSecond) - time.GetElapsedTime(startedAt) : IdlePause;
        }
        catch (BackupException)
        {
            // The failure is recorded in the archiver's progress.
            return null;
        }
        finally
        {
            LogChanges(before, archiver.Progress);
        }
    }

    private void LogChanges(ArchiveProgress before, ArchiveProgress after)
    {
        if (before.Failure is null && after.Failure is { } failure)
        {
            LogFailed(failure.Reason);
        }
        else if (before.Failure is not null && after.Failure is null)
        {
            LogRecovered(after.Record.Tail.End);
        }

        if (after.Record.Uploader != before.Record.Uploader)
        {
            LogUploader(after.Record.Uploader);
        }

        if (after.Tail?.Base is { } newest && newest != before.Tail?.Base)
        {
            LogBackup(newest.Title, newest.Revision);
            CheckDevice(options.Archive!.Access.Location);
        }
    }

    private void CheckDevice(ArchiveLocation location)
    {
        if (deviceWarning.Length == 0 && location.Bucket is null && FolderDevice.IsSame(location.Path, disk!.Folder))
        {
            deviceWarning =
                $"The archive {location} is on the same device as the data folder, and would be lost with it. Use another device.";
            LogWarning(deviceWarning);
        }
    }

    [LoggerMessage(3701, LogLevel.Warning, "Archiving failed. Writes continue, and the learner retries: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(3702, LogLevel.Information, "Archiving has recovered, and the log is archived up to slot {Slot}.")]
    private partial void LogRecovered(Slot slot);

    [LoggerMessage(3703, LogLevel.Warning, "{Warning}")]
    private partial void LogWarning(string warning);

    [LoggerMessage(3704, LogLevel.Information, "The archive's newest backup is {Name}, of revision {Revision}.")]
    private partial void LogBackup(string name, long revision);

    [LoggerMessage(3705, LogLevel.Information, "{Name} uploads to the archive.")]
    private partial void LogUploader(string name);
}
