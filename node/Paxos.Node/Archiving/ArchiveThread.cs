using Paxos.Backup.Storage;
using Paxos.Backup.Writing;
using Paxos.Node.Loop;
using Paxos.Node.Monitoring;
using Paxos.Node.Settings;
using Paxos.Protocol;
using Paxos.Protocol.Gossip.Swim;
using Paxos.Protocol.Log;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Archiving;

/// <summary>Runs a learner's archiver on a thread of its own. Without the setting it does nothing.</summary>
internal sealed partial class ArchiveThread(NodeOptions options, TimeProvider time, ILogger<ArchiveThread> logger) : IDisposable
{
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan FirstRetry = TimeSpan.FromMilliseconds(250);

    /// <summary>How long a node that stops waits for the rest of its log to be uploaded.</summary>
    private static readonly TimeSpan FinishTimeout = TimeSpan.FromSeconds(3);

    private readonly CancellationTokenSource stopping = new();
    private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Learner? learner;
    private LearnerDisk? disk;
    private volatile ArchiveFailure? failure;
    private volatile bool isFinishing;

    /// <summary>Null without an archive.</summary>
    public Archiver? Archiver { get; private set; }

    public LearnerPosition? Position => disk?.Position;

    public ArchiveFailure? Failure => failure;

    public void Start(IReadOnlyList<HostedRole> roles)
    {
        if (options.Archive is not { } archive || roles.Single(it => it.Role is Learner) is not { Role: Learner role, Disk: { } own })
        {
            return;
        }

        (learner, disk) = (role, new LearnerDisk(own.Files.Path, own.Index, archive.BacklogBytes, time));
        Archiver = new Archiver(disk, () => archive.Access.Open(Environment.GetEnvironmentVariable, stopping.Token), archive.Options, time);
        new Thread(() => Run(Archiver, archive)) { Name = "archive", IsBackground = true }.Start();
    }

    /// <summary>Called by the owner of the event loop.</summary>
    public void AfterTick(Membership membership) => disk?.AfterTick(
        learner!,
        isFirst: !membership.AliveWith(Role.Learner).Any(name => string.CompareOrdinal(name, options.Name) < 0),
        Archiver!.Progress.Tail?.End ?? Slot.None);

    public NodeStatus AddTo(NodeStatus status)
    {
        if (Archiver?.Progress is not { } progress)
        {
            return status;
        }

        var lag = time.GetUtcNow() - disk!.Dates.Find((progress.Tail?.End ?? Slot.None).Next) ?? TimeSpan.Zero;
        var (url, interval) = (options.Archive!.Access.Location.ToString(), options.Archive.Options.Interval);
        var archive = ArchiveHealth.Judge(url, progress, failure, Position is not { StoreBytes: > 0 }, lag, interval);
        var isWarned = !archive.Healthy && (failure is not null || progress.Tail is not null);
        return status with { Archive = archive, Warnings = isWarned ? [.. status.Warnings, archive.Sentence] : status.Warnings };
    }

    /// <summary>Uploads the rest of the log, so that a stopped cluster is whole in the archive. The roles must still run.</summary>
    public async Task FinishAsync()
    {
        if (Archiver is not null)
        {
            // Another tick shows the last slots.
            await Task.Delay(2 * NodeHost.TickIntervalMax, time);
            isFinishing = true;
            await Task.WhenAny(ended.Task, Task.Delay(FinishTimeout, time));
            await stopping.CancelAsync();
        }
    }

    public void Dispose()
    {
        // The thread may still be in a call that uses the token.
        if (Archiver is null || ended.Task.IsCompleted)
        {
            stopping.Dispose();
        }
    }

    private void Run(Archiver archiver, LearnerArchive archive)
    {
        try
        {
            var (retry, last) = (FirstRetry, default(Slot?));
            while (last is null || (failure is null && Position is { StoreBytes: > 0 } && archiver.Progress.Tail?.End < last))
            {
                last ??= isFinishing ? Position?.AppliedTo ?? Slot.None : null;
                var pause = Step(archiver, archive, isLast: last is not null);
                retry = pause is null ? TimeSpan.FromTicks(Math.Min(2 * retry.Ticks, archive.Options.Interval.Ticks)) : FirstRetry;
                Pause(pause ?? retry);
            }
        }
        catch (OperationCanceledException)
        {
            // The node stops.
        }

        archiver.Dispose();
        ended.SetResult();
    }

    private void Pause(TimeSpan duration)
    {
        for (var left = duration; left > TimeSpan.Zero; left = isFinishing ? TimeSpan.Zero : left - IdlePause)
        {
            stopping.Token.WaitHandle.WaitOne(left < IdlePause ? left : IdlePause);
        }

        stopping.Token.ThrowIfCancellationRequested();
    }

    // Returns the pause until the next step; null after a failure.
    private TimeSpan? Step(Archiver archiver, LearnerArchive archive, bool isLast)
    {
        var (before, startedAt) = (archiver.Progress, time.GetTimestamp());
        try
        {
            var isBusy = archiver.Step(isLast);
            var bytes = archiver.Progress.UploadedBytes - before.UploadedBytes;
            if (failure is not null && (bytes > 0 || !isBusy))
            {
                failure = null;
                LogRecovered(archiver.Progress.Tail?.End ?? Slot.None);
            }

            return isBusy ? TimeSpan.FromSeconds(bytes / (double)archive.BytesPerSecond) - time.GetElapsedTime(startedAt) : IdlePause;
        }
        catch (BackupException failed)
        {
            if (failure is null)
            {
                LogFailed(failed.Message);
            }

            failure = new ArchiveFailure(failed.Message, failure?.Since ?? time.GetUtcNow());
            return null;
        }
        finally
        {
            LogChanges(before, archiver.Progress);
        }
    }

    private void LogChanges(ArchiveProgress before, ArchiveProgress now)
    {
        if (now.GapCount > before.GapCount)
        {
            LogGap(now.Gap!.Value);
        }

        if (now.Tail?.Base is { } newest && newest != before.Tail?.Base)
        {
            LogBackup(newest.Title, newest.Revision);
        }
    }

    [LoggerMessage(3701, LogLevel.Warning, "The archive fails. Writes go on, and the learner tries again: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(3702, LogLevel.Information, "The archive works again, and has the log up to slot {Slot}.")]
    private partial void LogRecovered(Slot slot);

    [LoggerMessage(3703, LogLevel.Warning, "The archive lacks the slots {Slots}, and so does this learner's log. A new chain begins.")]
    private partial void LogGap(SlotRange slots);

    [LoggerMessage(3704, LogLevel.Information, "The archive's newest backup is {Name}, of revision {Revision}.")]
    private partial void LogBackup(string name, long revision);
}
