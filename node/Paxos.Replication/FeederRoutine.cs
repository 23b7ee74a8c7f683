using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// A sequence of calls that is repeated forever, written as an iterator so that it needs no clock, thread or task. The iterator continues
/// behind a <c>yield return</c> only if that call has succeeded. Otherwise it is dropped, and starts again from the replicated state.
/// </summary>
public abstract class FeederRoutine
{
    /// <summary>The length of a pause that only its condition is meant to end.</summary>
    internal const long IdleMilliseconds = 3_600_000;

    private IEnumerator<FeederCall>? steps;
    private FeederCall? pending;
    private Instant calledAt;

    private protected FeederRoutine(FeederContext context) => Context = context;

    private protected FeederContext Context { get; }

    private protected ReplicaState State => Context.State;

    /// <summary>Whether the state has changed so that the iterator must not continue.</summary>
    private protected virtual bool IsObsolete => false;

    /// <summary>Takes the outcome of the previous call, and returns the next call.</summary>
    public FeederCall Next()
    {
        if (pending is StoreCall { Outcome: ReplicaResult result } done)
        {
            Context.Observe(result);
            Context.WriteMilliseconds = done.Operation is ReplicaQuery ? Context.WriteMilliseconds : Context.Now.Since(calledAt);
        }

        if (FindProblem(pending) is { } problem)
        {
            steps = Recover(pending!, problem).GetEnumerator();
        }
        else if (IsObsolete || pending is StoreCall { Result.IsAccepted: false })
        {
            steps = null;
        }

        while (steps?.MoveNext() != true)
        {
            steps = Run().GetEnumerator();
        }

        calledAt = Context.Now;
        pending = steps.Current;
        (pending as SourceCall)?.Target = Context.Source;
        return pending;
    }

    /// <summary>One round, with at least one call.</summary>
    private protected abstract IEnumerable<FeederCall> Run();

    /// <summary>What follows a failed call, before the next round.</summary>
    private protected abstract IEnumerable<FeederCall> Recover(FeederCall failed, ReplicaProblem problem);

    private static ReplicaProblem? FindProblem(FeederCall? call) => (call as StoreCall)?.Outcome switch
    {
        FailedResult { Error: StoreError.QuotaExceeded } full => new(ReplicaCondition.NoSpace, full.Message),
        FailedResult refusal => new(ReplicaCondition.NoFeeder, refusal.Message),
        _ => call?.Failure,
    };
}
