using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Answers;
using Paxos.Node.Traffic;
using Paxos.Node.Users;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>All watches of this node. May be used from any thread.</summary>
internal sealed class WatchRegistry
{
    // Longer than an election: a watch that begins during one shall not get changes that were answered before it.
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(2);

    private readonly EtcdStore store;
    private readonly LeaderRequirement leaders;
    private readonly ChangeFeed feed;
    private readonly HistoryFeed history;
    private readonly TimeProvider timeProvider;
    private readonly TimeSpan reportInterval;

    public WatchRegistry(
        EtcdStore store,
        LeaderRequirement leaders,
        ByteBudget budget,
        Action<Exception> onBug,
        TimeProvider timeProvider,
        TimeSpan reportInterval)
    {
        Budget = budget;
        this.store = store;
        this.leaders = leaders;
        this.timeProvider = timeProvider;
        this.reportInterval = reportInterval;
        Responses = new WatchResponses(store);
        Rights = new WatchRights(store, Responses);
        feed = new ChangeFeed(new RevisionReader(store), Rights, Responses, onBug, timeProvider) { OnBehind = ServeHistory };
        history = new HistoryFeed(store, budget, feed, Rights, Responses, onBug, timeProvider);
    }

    /// <summary>The memory of the responses that wait in all streams.</summary>
    public ByteBudget Budget { get; }

    public WatchResponses Responses { get; }

    public WatchRights Rights { get; }

    /// <summary>Begins a watch.</summary>
    /// <param name="outbox">The outbox of its stream.</param>
    /// <param name="revision">The store's revision after the request arrived.</param>
    public Watcher Begin(long id, WatchOptions options, WatchOutbox outbox, long revision, long confirmedAt)
    {
        var isPast = options.StartRevision > 0 && options.StartRevision <= revision;
        var watcher = new Watcher(id, options, outbox, isPast ? options.StartRevision : revision + 1) { ConfirmedAt = confirmedAt };
        if (isPast || !feed.TryJoin(watcher))
        {
            ServeHistory(watcher);
        }

        return watcher;
    }

    /// <summary>Ends a watch without a response.</summary>
    public void End(Watcher watcher)
    {
        watcher.IsClosed = true;
        feed.Leave(watcher);
    }

    /// <summary>As <see cref="ChangeFeed.SendProgressAsync"/>, but sends nothing if the store does not answer.</summary>
    public async Task SendProgressAsync(IReadOnlyCollection<Watcher> about, long id, CancellationToken cancellationToken)
    {
        try
        {
            await feed.SendProgressAsync(about, id, cancellationToken);
        }
        catch (RpcException)
        {
            // etcd does not guarantee a report either; a caller that needs one requests it again.
        }
    }

    /// <summary>
    /// The store's statistics. If no leader confirms them for longer than an election takes, they are those of a learner: as in etcd, a
    /// watch at a node that is cut off begins with the state of that node. Waits until there is an answer.
    /// </summary>
    public async Task<StatisticsResult> ReadStatisticsAsync(CancellationToken cancellationToken)
    {
        var (start, hasWaitedLong) = (timeProvider.GetTimestamp(), false);
        while (true)
        {
            var expectsLeader = timeProvider.GetElapsedTime(start) < LeaderTimeout && leaders.WithoutLeader < LeaderTimeout;

            // A leader that is known and has not confirmed yet may only be far away, so it gets the time of any other read, once.
            var waitsLong = !expectsLeader && !hasWaitedLong && leaders.WithoutLeader == TimeSpan.Zero;
            hasWaitedLong |= waitsLong;
            var kind = expectsLeader || waitsLong ? RequestKind.LinearizableRead : RequestKind.SerializableRead;
            var timeout = waitsLong ? StoreGateway.DeadlineMaximum : LeaderTimeout;
            try
            {
                var result = await store.TryRunAsync(Credentials.Node, new StatisticsOperation(), kind, timeout, cancellationToken);
                if (result is StatisticsResult statistics)
                {
                    return statistics;
                }
            }
            catch (RpcException)
            {
                // There is no leader or no learner; the next attempt follows.
            }

            await Task.Delay(ChangeFeed.RetryDelay, timeProvider, cancellationToken);
        }
    }

    /// <summary>Waits until reports are due, with a random part so that streams that began together do not report together.</summary>
    public Task WaitForReportAsync(CancellationToken cancellationToken) =>
        Task.Delay(reportInterval * (1 + (Random.Shared.NextDouble() / 10)), timeProvider, cancellationToken);

    private void ServeHistory(Watcher watcher) => _ = store.Traffic.FollowAsync(
        RequestSource.Of(watcher.Options.Credentials, watcher.Options.Range.Key.Memory), history.ServeAsync(watcher));
}
