using Paxos.Serving.Messages;
using Paxos.Serving.Watching;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;

namespace Paxos.Simulator.Watching;

/// <summary>The real store and views, as a learner serves them. It lags behind the log, pauses, and cuts its answers short.</summary>
internal sealed class WatchedLearner(WatchWorld world)
{
    private readonly KeyValueStore store = new();
    private readonly List<Poll> polls = [];
    private readonly ViewTable views = new(
        ViewLimits.Default with { RetainedMilliseconds = ViewLimits.UsualRetainedMilliseconds }, world.Random);

    private long pausedUntil;
    private int applied;

    public bool IsPaused => world.Agenda.Now < pausedUntil;

    public void Pause(long milliseconds)
    {
        pausedUntil = world.Agenda.Now + milliseconds;
        world.Agenda.After(milliseconds, Run);
    }

    /// <summary>Applies what is chosen.</summary>
    public void Run()
    {
        views.Tick(store, world.Now);
        while (!IsPaused && applied < world.History.Log.Count)
        {
            var result = store.Apply(world.History.Log[applied++]);
            WatchWorld.Expect(result is not FailedResult, "watch-model", () => $"the store refuses an operation: {result}");
            store.Sweep();
            polls.RemoveAll(poll => TryAnswer(poll, isDue: false));
        }
    }

    /// <summary>Whether the events of a large revision could be streamed from a view.</summary>
    public bool CanStream(long revision) =>
        store.Current().CheckRevision(revision) is null || views.Held.FindRetained(revision) is not null;

    public void Serve(WatchQuery query, Action<OperationResult> respond)
    {
        if (IsPaused)
        {
            world.Agenda.After(pausedUntil - world.Agenda.Now, () => Serve(query, respond));
            return;
        }

        if (query.Kind == RequestKind.LinearizableRead)
        {
            Run();
        }

        var caller = query.Caller is string user ? new Caller(CallerKind.Name, user) : Caller.Node;
        if (query.Operation is not ChangesOperation changes)
        {
            respond(query.Operation is ViewOperation viewed ? Read(viewed) : store.Read(new CalledOperation(caller, query.Operation)));
        }
        else if (new Poll(changes, respond) is var poll && !TryAnswer(poll, isDue: query.Kind != RequestKind.Watch))
        {
            polls.Add(poll);
            var wait = query.TimeoutMilliseconds - 1_000;
            world.Agenda.After(wait, () => _ = polls.Remove(poll) && !IsPaused && TryAnswer(poll, isDue: true));
        }
    }

    private OperationResult Read(ViewOperation operation)
    {
        views.Tick(store, world.Now);
        var (result, work) = views.Serve(store, default, Caller.Node, operation, world.Now);
        if (work?.Run() is not { } done)
        {
            return result!;
        }

        world.Counters.RetainedReads++;
        views.OnDone(done);
        return OperationResultCodec.Decode(done.Result);
    }

    private bool TryAnswer(Poll poll, bool isDue)
    {
        var bytesMax = (int)world.Limits.ResultBytes << poll.Rest.SizeDoublings;
        var result = new ChangeReader(store.KeySpace, poll.Rest, long.MaxValue) { BytesMax = bytesMax }.Read();
        if (!isDue && result is ChangesResult { Changes.Count: 0 } none && store.AccessVersion <= poll.Rest.KnownAccessVersion)
        {
            poll.Rest = poll.Rest with { From = none.Next };
            return false;
        }

        poll.Respond(result is ChangesResult changes ? changes with { AccessVersion = store.AccessVersion } : result);
        return true;
    }

    private sealed class Poll(ChangesOperation operation, Action<OperationResult> respond)
    {
        public ChangesOperation Rest { get; set; } = operation;

        public Action<OperationResult> Respond => respond;
    }
}
