using Paxos.Node.ClientApi;
using Paxos.Node.Disk;
using Paxos.Node.Logging;
using Paxos.Node.Monitoring;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;

namespace Paxos.Node.Restoration;

/// <summary>
/// Loads a <see cref="RestoredFolder"/> into the new cluster through the log, while clients are held back. Every member can send its own
/// copy, and goes on behind the keys that the store has. So any may restart meanwhile.
/// </summary>
internal sealed partial class RestoredFolderLoader(
    ClientRequests requests,
    INodeStatusSource status,
    ServiceManager systemd,
    LogThrottle throttle,
    TimeProvider timeProvider,
    ILogger<RestoredFolderLoader> logger)
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>How long the leader may bring no keys before another member sends its own.</summary>
    private static readonly TimeSpan StallTime = TimeSpan.FromSeconds(3);

    // Null until the store asks for one, because older learners cannot read it.
    private Caller? caller;

    /// <exception cref="DataFolderException">The cluster has other data, or the folder fails.</exception>
    public async Task LoadAsync(RestoredFolder folder, CancellationToken cancellationToken)
    {
        try
        {
            await SendPartsAsync(folder, cancellationToken);
            await VerifyAsync(folder, cancellationToken);
            var moved = folder.MoveAside();
            LogLoaded(folder.KeyCount, folder.Revision, moved);
            requests.IsHeld = false;
        }
        catch (Exception failure) when (failure is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            throw new DataFolderException($"member/ cannot be read or renamed: {failure.Message} Repair it and start again.", failure);
        }
    }

    private async Task SendPartsAsync(RestoredFolder folder, CancellationToken cancellationToken)
    {
        StatisticsResult? store = null;
        foreach (var part in folder.ReadUsersAndLeases())
        {
            store = await RunAsync(part, RequestKind.Write, cancellationToken) as StatisticsResult;
        }

        var advancedAt = timeProvider.GetTimestamp();
        var isSender = false;
        while (store is { Alarms.Count: > 0, Keys: var loaded } && loaded < folder.KeyCount && store.Revision == folder.Revision)
        {
            isSender |= status.Current.Leader == status.Current.Name || timeProvider.GetElapsedTime(advancedAt) > StallTime;
            store = await (isSender ? SendKeysAsync(folder, (int)loaded, cancellationToken) : PollAsync(cancellationToken));
            if (store?.Keys > loaded)
            {
                advancedAt = timeProvider.GetTimestamp();
                await ReportAsync(store.Keys, folder.KeyCount, cancellationToken);
            }
            else if (isSender)
            {
                // The store loads something else. It must not be opened, and the verification says what to do.
                return;
            }
        }

        await RunAsync(folder.LastPart, RequestKind.Write, cancellationToken);
    }

    // The pool may have a single thread, which must not wait for a disk.
    private async Task<StatisticsResult?> SendKeysAsync(RestoredFolder folder, int loaded, CancellationToken cancellationToken)
    {
        var part = await Task.Factory.StartNew(
            () => folder.ReadKeys(loaded).First(), cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        return await RunAsync(part, RequestKind.Write, cancellationToken) as StatisticsResult;
    }

    private async Task<StatisticsResult?> PollAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(RetryDelay, timeProvider, cancellationToken);
        return await RunAsync(new StatisticsOperation(), RequestKind.LinearizableRead, cancellationToken) as StatisticsResult;
    }

    private Task ReportAsync(long keys, int total, CancellationToken cancellationToken)
    {
        if (throttle.TryEnter(nameof(RestoredFolder), out _))
        {
            LogProgress(keys, total);
        }

        return systemd.ExtendTimeoutAsync($"Loading the restored data: {keys} of {total} keys", cancellationToken);
    }

    private async Task VerifyAsync(RestoredFolder folder, CancellationToken cancellationToken)
    {
        var all = new RangeOperation(new byte[] { 0 }, KeyRange.Unbounded, Limit: 0, folder.Revision, 0) { HasCountOnly = true };
        var found = await RunAsync(all, RequestKind.LinearizableRead, cancellationToken) as RangeResult;
        var statistics = (StatisticsResult)await RunAsync(new StatisticsOperation(), RequestKind.LinearizableRead, cancellationToken);
        if (found?.Count != folder.KeyCount || statistics.CompactRevision != folder.Revision)
        {
            throw new DataFolderException(
                $"member/ has {folder.KeyCount} keys of revision {folder.Revision}, but the cluster did not begin with them; it has "
                + $"{statistics.Keys} keys at revision {statistics.Revision}. "
                + "To restore, stop all members and give each a new folder from the "
                + "same snapshot. To go on with the cluster's data, move member/ away.");
        }

        // Changes of users take no revision, so another member's snapshot may have the same keys and be open.
        if (folder.AccessState is { } saved)
        {
            var users = await RunAsync(new SecretsOperation(string.Empty), RequestKind.LinearizableRead, cancellationToken);
            if (users is not AccessResult present || present.State.Version < saved.Version)
            {
                throw new DataFolderException(
                    $"member/ has users of auth revision {saved.Revision}, but the cluster began with older ones or none, and may be open "
                    + "to everybody. Stop all members and give each a new folder from the same snapshot.");
            }
        }
    }

    // Like any start, this waits for the other members until the node is stopped. Every operation here may be repeated.
    private async Task<OperationResult> RunAsync(Operation operation, RequestKind kind, CancellationToken cancellationToken)
    {
        var encoded = OperationCodec.Encode(Caller.Wrap(caller, operation));
        while (true)
        {
            if (requests.HasJoined
                && await requests.SendDespiteHoldAsync(encoded, kind, StoreGateway.DeadlineMaximum, cancellationToken)
                    is { Kind: ClientResponseKind.Done } response)
            {
                var result = OperationResultCodec.Decode(response.Result);
                if (result is not FailedResult { Error: StoreError.NoCaller })
                {
                    return result;
                }

                caller = Caller.Node;
                return await RunAsync(operation, kind, cancellationToken);
            }

            await Task.Delay(RetryDelay, timeProvider, cancellationToken);
        }
    }

    [LoggerMessage(3216, LogLevel.Information, "Loading etcd's restored data: {Keys} of {Total} keys. The alarm CORRUPT stands meanwhile.")]
    private partial void LogProgress(long keys, int total);

    [LoggerMessage(3217, LogLevel.Information, "The cluster has the {Keys} restored keys of revision {Revision}. {Folder} may be deleted.")]
    private partial void LogLoaded(int keys, long revision, string folder);
}
