using Paxos.Backup.Etcd;
using Paxos.Backup.Origins;
using Paxos.Backup.Reading;
using Paxos.Backup.Storage;
using Paxos.Consensus.Starting;
using Paxos.Disk;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;
using Paxos.Store.Engine;

namespace Paxos.Node.Backup.Restore;

/// <summary>
/// Loads the restore source when a learner with an empty store requests it: a folder from <c>etcdutl snapshot restore</c>, or the setting
/// <c>restore-from</c>. A learner with only an archive asks too, and is told whether it may start empty.
/// </summary>
internal sealed partial class RestoreLoader(
    NodeOptions options,
    Inbox inbox,
    RoleReader reader,
    NodeGate node,
    SystemdReporter systemd,
    TimeProvider time,
    ILogger<RestoreLoader> logger) : IHostMessageHandler, IStatusContributor
{
    private const string HoldReason = "this node is loading restored data";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan ReportInterval = TimeSpan.FromSeconds(2);

    private readonly LearnerStart start = new(
        options.RestoreFrom,
        options.Archive is { } own ? () => own.Access.Open(Environment.GetEnvironmentVariable, CancellationToken.None) : null);

    private volatile string? progress;
    private volatile DataFolderException? fatalError;
    private volatile bool wasLoadRequested;
    private volatile StartWaitException? wait;
    private string? lastFailure;
    private long reportedAt;

    /// <summary>Null unless the data folder is from a restore of etcd.</summary>
    public RestoredFolder? Folder { get; private set; }

    public StartReading Reading => Folder is not null ? StartReading.RestoreSource : StartRule.FindReading(
        options.RestoreFrom?.Setting ?? RestoreSetting.None, hasSource: options.Replica.Urls.Count > 0, options.Archive is not null);

    private bool HasSource => Reading == StartReading.RestoreSource;

    /// <exception cref="DataFolderException">The data folder is a restored one that cannot be loaded.</exception>
    public void OpenFolder()
    {
        Folder = RestoredFolder.Open(options, new WorkProgress(Report));
        progress = null;
        if (Folder is not null && options.RestoreFrom is { } source)
        {
            throw new DataFolderException(
                $"{options.Data} was written by 'etcdutl snapshot restore', "
                + $"and restore-from is {source.Access.Location}. Only one restore source is allowed: "
                + "unset restore-from, or start with an empty data folder.");
        }

        // Another member's learner could serve sooner, but the cluster may not have started from this folder.
        if (Folder is not null)
        {
            node.Hold(HoldReason);
        }
        else if (!HasSource && options.RestoreFrom is { IsOptional: false })
        {
            LogWarning("restore-from is ignored, because replica-of is set. To restore, remove replica-of from all nodes.");
        }
    }

    // LoadOrigin is the learner's request to load the restore source (the "origin").
    public bool TryHandle(NodeId from, Message message)
    {
        if (message is not LoadOrigin request)
        {
            return false;
        }

        wasLoadRequested = true;
        new Thread(() => inbox.PostFromDisk(from, Load(request))) { Name = "restore", IsBackground = true }.Start();
        return true;
    }

    public NodeStatus AddTo(NodeStatus status) =>
        status with { Progress = progress, Start = status.Ready ? null : wait?.Decision.ToString() };

    /// <summary>Completes when the restored store is durable, or immediately if there is no restore source.</summary>
    /// <exception cref="DataFolderException">The cluster was not restored from this folder.</exception>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        if (!HasSource)
        {
            return;
        }

        // A restore is pending until the restored state is on the learner's disk.
        while (await ReadAsync(learner => learner.IsRestorePending, cancellationToken) && fatalError is null)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        UploadedFile.Delete(options);
        if (Folder is { } folder)
        {
            var movedTo = (fatalError ?? await ReadAsync(learner => folder.Check(learner.Store), cancellationToken)) is { } mismatch
                ? throw mismatch
                : folder.MoveAside();
            node.Release(HoldReason);
            LogLoaded(folder.KeyCount, folder.Revision, movedTo);
        }
        else if (!wasLoadRequested && !options.RestoreFrom!.IsOptional)
        {
            LogIgnored(await ReadAsync(learner => learner.Store.Revision, cancellationToken));
        }
    }

    private Task<TResult> ReadAsync<TResult>(Func<Learner, TResult> read, CancellationToken cancellationToken) =>
        reader.ReadAsync(roles => read(roles.OfType<Learner>().Single()), cancellationToken);

    private Message Load(LoadOrigin request)
    {
        try
        {
            var work = new WorkProgress(Report);
            var loaded = Folder?.Take(request, work) ?? start.Respond(
                request, () => LimitSource().Load(request, Environment.GetEnvironmentVariable, work, LogWarning, CancellationToken.None));

            // Finishes writing the large values that were moved to disk during the load.
            request.Spill?.Finish();
            wait = null;
            return loaded;
        }
        catch (DataFolderException failure)
        {
            fatalError = failure;
            return new OriginNotLoaded(failure.Message);
        }
        catch (Exception failure) when (failure is BackupException or ValueWriteException or DiskException)
        {
            wait = failure as StartWaitException;
            if (Interlocked.Exchange(ref lastFailure, failure.Message) != failure.Message)
            {
                LogFailed(failure.Message);
            }

            return LearnerStart.ToMessage(failure);
        }
        finally
        {
            progress = null;
        }
    }

    private OriginSource LimitSource() => options.RestoreFrom! with
    {
        Limits = new RestoreLimits(
            Math.Max(options.MaxRequestBytes, NodeOptions.DefaultMaxRequestBytes), options.QuotaBytes, options.Memory.StoreBytes),
    };

    private void Report(WorkProgress work)
    {
        if (time.GetElapsedTime(reportedAt) >= ReportInterval)
        {
            var text = work.ToString();
            reportedAt = time.GetTimestamp();
            progress = text;
            LogProgress(text);
            systemd.ExtendTimeout(text);
        }
    }

    [LoggerMessage(3216, LogLevel.Information, "{Progress}")]
    private partial void LogProgress(string progress);

    [LoggerMessage(3217, LogLevel.Information, "The cluster has the {Keys} restored keys of revision {Revision}. {Folder} may be deleted.")]
    private partial void LogLoaded(int keys, long revision, string folder);

    [LoggerMessage(3222, LogLevel.Error, "The store is empty and cannot start, so the node serves nothing and waits: {Reason}")]
    private partial void LogFailed(string reason);

    [LoggerMessage(3223, LogLevel.Warning, "{Warning}")]
    private partial void LogWarning(string warning);

    [LoggerMessage(
        3224,
        LogLevel.Warning,
        "restore-from is ignored because the store has data at revision {Revision}. To restore, start all nodes on new data folders.")]
    private partial void LogIgnored(long revision);
}
