namespace Paxos.Serving.Learning;

/// <summary>
/// Bounds the work of all reads in one run of the event loop (rule M6 in protocol.md). Each read takes only a step or two there, but a
/// thousand that become ready together would keep heartbeats and renewals waiting. Those beyond the bound wait, in order, for later runs.
/// </summary>
internal sealed class ReadPacer(AppliedState state)
{
    private const int StepsPerRun = 8;

    private readonly Queue<Action> deferred = new();
    private long spentVisits;

    /// <summary>Whether a further read must be deferred.</summary>
    public bool IsBusy => IsSpent || deferred.Count > 0;

    /// <summary>Whether the last run may have left reads undone.</summary>
    public bool HasPendingWork { get; private set; }

    /// <summary>Whether this run has done all the work that reads may take.</summary>
    public bool IsSpent => spentVisits >= StepsPerRun * state.Machine.Store.Budget.VisitsPerStep;

    /// <summary>Does a read's work now, and counts it.</summary>
    public void Run<T>(T argument, Action<T> work)
    {
        var meter = state.Machine.Store.Budget.Meter;
        var before = meter.Visits;
        work(argument);
        spentVisits += meter.Visits - before;
    }

    /// <summary>Keeps a read's work for a later run. The caller bounds how many wait.</summary>
    public void Defer(Action work) => deferred.Enqueue(work);

    /// <summary>Ends a run, after spending what is left of it on deferred reads.</summary>
    public void Flush()
    {
        while (!IsSpent && deferred.TryDequeue(out var work))
        {
            Run(work, static it => it());
        }

        HasPendingWork = IsBusy;
        spentVisits = 0;
    }
}
