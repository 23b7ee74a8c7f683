using Grpc.Core;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;
using Paxos.Protocol;
using Paxos.Protocol.FlowControl;
using Paxos.Protocol.Watching;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>The creator of a watch (<see cref="CreateWatch.Caller"/>), and the memory charged to its connection for the watch.</summary>
internal sealed record WatchOwner(Credentials Credentials, CallerAccount? Account = null, long Bytes = 0);

/// <summary>
/// A thread-safe wrapper of the node's <see cref="WatchHub"/>, which runs its timers and its store queries. The hub is the single-threaded
/// state machine that serves all watches.
/// </summary>
internal sealed class WatchRegistry : IWatchHost, IDisposable
{
    private readonly Lock gate = new();
    private readonly WatchHub hub;
    private readonly EtcdStore store;
    private readonly LeaderRequirement leaders;
    private readonly ViewOpener views;
    private readonly CallerLimits callers;
    private readonly NodeFailure failure;
    private readonly TimeProvider timeProvider;
    private readonly ITimer timer;
    private readonly long startedAt;
    private Instant? timerAt;

    // The current step's side effects. They run outside the lock, because the senders that they wake need it at once.
    private List<WatchQuery>? queries;
    private List<(WatchStream Stream, SessionSignal Signal)>? signals;

    public WatchRegistry(
        EtcdStore store,
        LeaderRequirement leaders,
        ViewOpener views,
        CallerLimits callers,
        NodeFailure failure,
        MemoryShares shares,
        NodeOptions options,
        TimeProvider timeProvider)
    {
        this.store = store;
        this.leaders = leaders;
        this.views = views;
        this.callers = callers;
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

    /// <summary>Runs one step of the hub.</summary>
    public TResult Run<TState, TResult>(TState state, Func<WatchHub, TState, Instant, TResult> step)
    {
        TResult result;
        (List<WatchQuery>? Queries, List<(WatchStream Stream, SessionSignal Signal)>? Signals) caused;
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
            caused = (queries, signals);
            queries = null;
            signals = null;
        }

        caused.Signals?.ForEach(static each => each.Stream.OnSignal(each.Signal));
        caused.Queries?.ForEach(query => _ = AskAsync(query));
        return result;
    }

    /// <summary>The same for a step without a result.</summary>
    public void Run(Action<WatchHub, Instant> step) => Run(step, static (hub, step, now) =>
    {
        step(hub, now);
        return true;
    });

    public void Dispose() => timer.Dispose();

    void IWatchHost.Send(WatchQuery query) => (queries ??= []).Add(query);

    void IWatchHost.Signal(WatchSession session, SessionSignal signal) => (signals ??= []).Add(((WatchStream)session.Owner, signal));

    void IWatchHost.OnLagging(CreateWatch watch, bool isLagging) => store.Traffic.SetLagging(
        watch, isLagging ? RequestSource.Of(((WatchOwner)watch.Caller).Credentials, watch.Keys.From) : null);

    void IWatchHost.OnEnded(CreateWatch watch)
    {
        var owner = (WatchOwner)watch.Caller;
        callers.Release(owner.Account, owner.Bytes);
    }

    private void Tick() => Run((hub, now) =>
    {
        timerAt = null;
        hub.Tick(now);
    });

    private void SetTimer(Instant now)
    {
        if (hub.NextTick is { } next && (timerAt is not { } set || !next.HasReached(set)))
        {
            timerAt = next;
            timer.Change(TimeSpan.FromMilliseconds(Math.Clamp(next.Since(now), 1, int.MaxValue)), Timeout.InfiniteTimeSpan);
        }
    }

    private async Task AskAsync(WatchQuery query)
    {
        var credentials = (query.Caller as WatchOwner)?.Credentials ?? Credentials.Node;
        var timeout = TimeSpan.FromMilliseconds(query.TimeoutMilliseconds);
        var asking = store.TryRunAsync(credentials, query.Operation, query.Kind, timeout, CancellationToken.None);

        // A local learner may respond synchronously, and each response starts the next query: without yielding, the stack would grow.
        await ((Task)asking).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        if (asking.Exception?.InnerException is { } bug and not (RpcException or ObjectDisposedException))
        {
            failure.ExitForBug(bug);
        }

        var result = asking.IsCompletedSuccessfully ? await asking : null;
        Run((hub, now) => hub.OnResult(query, result, now));
    }
}
