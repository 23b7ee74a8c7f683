using System.Runtime.CompilerServices;
using Paxos.Primitives;

namespace Paxos.Store.Work;

/// <summary>
/// Counts what a store visits: index entries, versions and changes. A visit takes about 100 ns. The count is not replicated, and no result
/// depends on it. Threads that share a view may lose each other's counts, which only lengthens a step.
/// </summary>
public sealed class WorkMeter
{
    public long Visits { get; set; }

    /// <summary>How many steps were begun, each with a budget of its own.</summary>
    public long Steps { get; set; }
}

/// <summary>
/// Splits a <see cref="Resumable{T}"/> into steps (rule M6 in protocol.md). The work awaits <see cref="PauseIfSpent"/> in each loop, and
/// its owner calls <see cref="Resume"/> for each further step. Work that changes nothing may instead be abandoned at a pause.
/// </summary>
public sealed class WorkBudget(WorkMeter meter) : INotifyCompletion
{
    /// <summary>The visits of a step in production: about a millisecond.</summary>
    public const int UsualVisits = 8_192;

    /// <summary>The visits that writing or deleting one key takes, roughly.</summary>
    public const int VisitsPerWrite = 16;

    /// <summary>A budget that is never spent, and can be multiplied without overflow.</summary>
    public const long Unlimited = 1L << 56;

    private long limit = Unlimited;
    private Action? rest;

    public WorkMeter Meter => meter;

    public long VisitsPerStep { get; private set; } = Unlimited;

    /// <summary>False while a pause would show readers a part of an operation.</summary>
    public bool MayPause { get; set; } = true;

    public bool IsPaused => rest is not null;

    /// <summary>For <c>await</c>: whether the work goes on without a pause.</summary>
    public bool IsCompleted => meter.Visits < limit || !MayPause;

    public void BeginStep(long visits)
    {
        meter.Steps++;
        VisitsPerStep = visits;
        limit = meter.Visits + visits;
        MayPause = true;
    }

    /// <param name="visits">The cost of an iteration, beside the entries and versions that it reads.</param>
    public WorkBudget PauseIfSpent(int visits = 0)
    {
        meter.Visits += visits;
        return this;
    }

    /// <summary>Runs the paused work until it ends or pauses again.</summary>
    public void Resume()
    {
        var resumed = rest!;
        rest = null;
        resumed();
    }

    /// <summary>Runs all remaining steps at once.</summary>
    public T Finish<T>(Resumable<T> work)
    {
        while (!work.IsCompleted)
        {
            BeginStep(VisitsPerStep);
            Resume();
        }

        return work.GetResult();
    }

    /// <summary>The result of a read that has taken one step; null if it has paused, and is abandoned.</summary>
    public T? TakeOrAbandon<T>(Resumable<T> read)
        where T : class
    {
        rest = null;
        return read.IsCompleted ? read.GetResult() : null;
    }

    public WorkBudget GetAwaiter() => this;

    public void GetResult() => Invariant.Check(rest is null, $"M6: other work has begun on the budget of work that is paused");

    public void OnCompleted(Action continuation) => rest = continuation;
}
