using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;
using Paxos.Primitives;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Watching;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>The creator of a watch (<see cref="CreateWatch.Caller"/>), and the memory charged to its connection for the watch.</summary>
internal sealed record WatchOwner(Credentials Credentials, CallerAccount? Account = null, long Bytes = 0) : IWatchCaller
{
    public object? User => Credentials.AuthenticatedUser;
}

/// <summary>
/// Runs the node's <see cref="WatchHub"/>, the single-threaded state machine that serves all etcd watches. The hub has no lock, clock or
/// I/O, so this class provides them: it serializes the calls of all Watch streams, fires the hub's timer, runs the store reads that the hub
/// asks for (queries), and wakes a stream's tasks when the hub signals it. Thread-safe.
/// </summary>
internal sealed class WatchRegistry : IWatchHost, IDisposable
{
    private readonly Lock gate = new();
    private readonly WatchHub hub;
    private readonly EtcdStore store;
    private readonly LeaderRequirement leaders;
    private readonly ViewOpener views;
    private readonly CallerLimits callerLimits;
    private readonly NodeFailure failure;
    private readonly TimeProvider timeProvider;
    private readonly ITimer timer;
    private readonly long startedAt;
    private Instant? timerDueAt;

    // The current step's side effects. They run outside the lock, because the senders that they wake need it at once.
    private List<WatchQuery>? queries;
    private List<(WatchStream Stream, SessionSignal Signal)>? signals;

    public WatchRegistry(
        EtcdStore store,
        LeaderRequirement leaders,
        ViewOpener views,
        CallerLimits callerLimits,
        NodeFailure failure,
        MemoryShares shares,
        NodeOptions options,
        TimeProvider timeProvider)
    {
        this.store = store;
        this.leaders = leaders;
        this.views = views;
        this.callerLimits = callerLimits;
        this.failure = failure;
        this.timeProvider = timeProvider;
        var limits = new WatchLimits(shares.WatchBytes, (long)options.WatchProgressNotifyInterval.TotalMilliseconds);
        hub = new WatchHub(this, limits, new Prng((ulong)Random.Shared.NextInt64()));
        startedAt = timeProvider.GetTimestamp();
        timer = timeProvider.CreateTimer(_ => Tick(), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <inheritdoc cref="WatchHub.HeldBytes"/>
    public long HeldBytes => hub.HeldBytes;

    bool IWatchHost.KnowsUsers => store.KnowsUsers;

    long IWatchHost.MillisecondsWithoutLeader => (long)Math.Ceiling(leaders.WithoutLeader.TotalMilliseconds);

    bool IWatchHost.IsStreamingMemoryShort => views.IsMemoryShort;

    /// <summary>Calls the hub under the lock, then delivers the signals and starts the queries that the call produced.</summary>
    public TResult Run<TState, TResult>(TState state, Func<WatchHub, TState, Instant, TResult> step)
    {
        TResult result;
        (List<WatchQuery>? Queries, List<(WatchStream Stream, SessionSignal Signal)>? Signals) effects;
        lock (gate)
        {
            var now = new Instant((long)timeProvider.GetElapsedTime(startedAt).TotalMilliseconds);
            try
            {
                result = step(hub, state, now);
            }
            catch (Exception bug)
            {
                // After an unexpected exception, watches would otherwise stall forever.
                failure.ExitForBug(bug);
                throw;
            }

            SetTimer(now);
            effects = (queries, signals);
            queries = null;
            signals = null;
        }

        effects.Signals?.ForEach(static each => each.Stream.OnSignal(each.Signal));
        effects.Queries?.ForEach(query => _ = RunQueryAsync(query));
        return result;
    }

    /// <summary>Calls the hub under the lock, for a step without a result.</summary>
    public void Run(Action<WatchHub, Instant> step) => Run(step, static (hub, step, now) =>
    {
        step(hub, now);
        return true;
    });

    public void Dispose() => timer.Dispose();

    void IWatchHost.Send(WatchQuery query) => (queries ??= []).Add(query);

    void IWatchHost.Signal(WatchSession session, SessionSignal signal) => (signals ??= []).Add(((WatchStream)session.Owner, signal));

    void IWatchHost.OnLagging(CreateWatch watch, bool isLagging) => store.Recorder.Traffic.SetLagging(
        watch, isLagging ? RequestSource.Of(((WatchOwner)watch.Caller).Credentials, watch.Keys.From) : null);

    void IWatchHost.OnEnded(CreateWatch watch)
    {
        var owner = (WatchOwner)watch.Caller;
        callerLimits.Release(owner.Account, owner.Bytes);
    }

    private void Tick() => Run((hub, now) =>
    {
        timerDueAt = null;
        hub.Tick(now);
    });

    private void SetTimer(Instant now)
    {
        if (hub.NextTick is { } next && (timerDueAt is not { } scheduled || !next.HasReached(scheduled)))
        {
            timerDueAt = next;
            timer.Change(TimeSpan.FromMilliseconds(Math.Clamp(next.Since(now), 1, int.MaxValue)), Timeout.InfiniteTimeSpan);
        }
    }

    private async Task RunQueryAsync(WatchQuery query)
    {
        var credentials = (query.Caller as WatchOwner)?.Credentials ?? Credentials.Node;
        credentials = query.IsProbe ? credentials.ForProbe() : credentials;
        var timeout = TimeSpan.FromMilliseconds(query.TimeoutMilliseconds);
        var queryTask = store.TryRunAsync(credentials, query.Operation, query.Kind, timeout, CancellationToken.None);

        // A local learner may respond synchronously, and each response starts the next query: without yielding, the stack would grow.
        await ((Task)queryTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        if (queryTask.Exception?.InnerException is { } bug and not (RpcException or ObjectDisposedException))
        {
            failure.ExitForBug(bug);
        }

        var result = queryTask.IsCompletedSuccessfully ? await queryTask : null;
        Run((hub, now) => hub.OnResult(query, result, now));
    }
}
