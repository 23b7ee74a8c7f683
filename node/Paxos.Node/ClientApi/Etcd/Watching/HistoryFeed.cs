using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.Users;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>
/// Serves each watch that is behind the <see cref="ChangeFeed"/> separately, until that can take over: watches that begin in the past,
/// those whose callers did not read for a while, and those that a very large revision concerns.
/// </summary>
#pragma warning disable CA1001 // A semaphore whose wait handle is not used holds nothing to dispose of.
internal sealed class HistoryFeed(
    EtcdStore store,
    ByteBudget budget,
    ChangeFeed feed,
    WatchRights rights,
    WatchResponses responses,
    Action<Exception> onBug,
    TimeProvider timeProvider)
#pragma warning restore CA1001
{
    /// <summary>Reads at once: a result may have some megabytes, and learners have other work.</summary>
    public const int ReadsMax = 8;

    private readonly SemaphoreSlim permits = new(ReadsMax);

    /// <summary>Serves a watch from its position on, and passes it to the feed. Never throws.</summary>
    public async Task ServeAsync(Watcher watcher)
    {
        try
        {
            do
            {
                await WaitForPermitAsync(watcher.Outbox);
                var before = watcher.Position;
                ChangesOperation? large = null;
                try
                {
                    large = await ReadAsync(watcher);
                }
                catch (RpcException)
                {
                    // No learner answered. The watch continues when one does.
                }
                finally
                {
                    budget.Release(StoreLimits.ChangesBytesMax);
                    permits.Release();
                }

                if (large is not null && (large.From < watcher.Options.StartRevision || await watcher.Outbox.TrySendLargeAsync(
                    watcher, responses.Changed(watcher.Id, [AnswerWriter.EventMarker], large.From), large)))
                {
                    watcher.Position = large.From + 1;
                }

                if (watcher.Position == before)
                {
                    await Task.Delay(ChangeFeed.RetryDelay, timeProvider, watcher.Outbox.Ended);
                }
            }
            while (!feed.TryJoin(watcher));
        }
        catch (OperationCanceledException)
        {
            // The watch's stream has ended.
        }
#pragma warning disable CA1031 // Ends the process: otherwise the watch would be silent for ever.
        catch (Exception bug) when (bug is not ObjectDisposedException)
#pragma warning restore CA1031
        {
            onBug(bug);
        }
    }

    // Several watches of a stream may have waited for the same room in the outbox, so it is checked again with the permit.
    private async Task WaitForPermitAsync(WatchOutbox outbox)
    {
        while (true)
        {
            await outbox.WaitForRoomAsync();
            await permits.WaitAsync(outbox.Ended);
            try
            {
                if (outbox.HasRoom)
                {
                    await budget.TakeAsync(StoreLimits.ChangesBytesMax, outbox.Ended);
                    return;
                }
            }
            catch (OperationCanceledException)
            {
                permits.Release();
                throw;
            }

            permits.Release();
        }
    }

    /// <returns>The next revision with events, if it is too large for one result and must flow.</returns>
    private async Task<ChangesOperation?> ReadAsync(Watcher watcher)
    {
        var options = watcher.Options;
        var operation = new ChangesOperation(options.Range.Key.Memory, options.Range.End.Memory, watcher.Position)
        {
            ReturnsPrevious = options.HasPrevious,
            SkipsPuts = options.SkipsPuts,
            SkipsDeletions = options.SkipsDeletions,
        };
        var result = await store.TryRunAsync(
            options.Credentials, operation, RequestKind.SerializableRead, EtcdStatus.Conventions.DefaultDeadline, watcher.Outbox.Ended);
        rights.EndIfRefused(watcher, result);
        if (result is ChangesResult { NextOrder: > 0 } part)
        {
            return operation with { From = part.Next };
        }

        if (result is ChangesResult changes)
        {
            var events = changes.Changes.Select(WatchResponses.ToEvent).Where(watcher.Matches).ToList();
            if (events.Count > 0)
            {
                watcher.Outbox.AddAfterWait(watcher, responses.Changed(watcher.Id, events, changes.Next - 1));
            }

            watcher.Position = Math.Max(watcher.Position, changes.Next);
            watcher.ConfirmedAt = Math.Max(watcher.ConfirmedAt, changes.AccessVersion);
        }
        else if (result is FailedResult { Error: StoreError.Compacted })
        {
            await OnCompactedAsync(watcher);
        }

        return null;
    }

    // A watch loses nothing by a compaction of revisions before its start, which a node that was behind had yet to pass. And the answer
    // may come from another learner, which has not compacted yet.
    private async Task OnCompactedAsync(Watcher watcher)
    {
        var statistics = await store.TryRunAsync(
            Credentials.Node, new StatisticsOperation(), RequestKind.SerializableRead, StoreGateway.DeadlineMaximum, watcher.Outbox.Ended);
        if (statistics is not StatisticsResult { CompactRevision: var compactRevision } || compactRevision <= watcher.Position)
        {
            return;
        }

        if (compactRevision <= watcher.Options.StartRevision)
        {
            watcher.Position = compactRevision;
        }
        else
        {
            watcher.Outbox.TryClose(watcher, responses.Compacted(watcher.Id, compactRevision));
        }
    }
}
