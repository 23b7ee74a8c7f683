using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>A routine that runs only while its node is the feeder.</summary>
internal abstract class FeederWorker(FeederContext context, FeederTask task) : FeederRoutine(context)
{
    private const long RetryMillisecondsMin = 100;

    private Tenure? tenure;
    private long retryMilliseconds = RetryMillisecondsMin;

    public Tenure Tenure => tenure!;

    private protected override bool IsObsolete => tenure != Context.Tenure;

    private protected virtual long RetryMillisecondsMax => 10_000;

    public StoreCall Write(FeederCommand command)
    {
        Tenure.Leases.Observe((command as ApplyChanges)?.Changes ?? []);
        return new(command with { Epoch = Tenure.Epoch });
    }

    public StoreCall Stop(ReplicaCondition condition, long revision) => Write(new StopReplication(new(condition, revision)));

    /// <summary>Leaves the current stage.</summary>
    public StoreCall MoveTo(ReplicaStage stage, string failure = "", long term = 0) =>
        Write(new ChangeStage(State.Stage, State.Term, stage, Math.Max(term, State.Term), failure, Tenure.CreateReport()));

    public Pause Wait(long milliseconds, Func<bool>? until = null) => new(milliseconds, () => IsObsolete || until?.Invoke() == true);

    /// <summary>Ends the round as a failed call does.</summary>
    public Pause Fail(ReplicaCondition condition, string detail) => Wait(0) with { Failure = new(condition, detail) };

    public void ClearProblem()
    {
        Tenure.Problems.Remove(task);
        Tenure.Succeeded.Add(task);

        // Only that routine reads the source's users.
        Tenure.NeedsLogin &= task != FeederTask.Switchover;
        retryMilliseconds = RetryMillisecondsMin;
    }

    private protected abstract IEnumerable<FeederCall> Work();

    private protected sealed override IEnumerable<FeederCall> Run()
    {
        tenure = Context.Tenure;
        return tenure is null ? [new Pause(IdleMilliseconds, () => Context.Tenure is not null)] : Work();
    }

    private protected sealed override IEnumerable<FeederCall> Recover(FeederCall failed, ReplicaProblem problem)
    {
        if (tenure != Context.Tenure)
        {
            return [];
        }

        // The command may still be in flight. Only a new epoch keeps it from taking effect after a later one.
        if (failed is StoreCall { Outcome: null, Operation: FeederCommand })
        {
            Context.Tenure = null;
            return [];
        }

        Tenure.Breaks += IsBreak(problem) ? 1 : 0;
        Tenure.Problems[task] = problem;
        Tenure.NeedsLogin |= DemandsLogin(problem);
        retryMilliseconds = Math.Min(2 * retryMilliseconds, RetryMillisecondsMax);
        var next = OnProblem(problem) ?? Backoff();
        return NeedsLock(problem) ? [Write(LoginLock.Create(Context.Options.TokenKey)), next] : [next];
    }

    /// <returns>The call to make instead of a pause.</returns>
    private protected virtual FeederCall? OnProblem(ReplicaProblem problem) => null;

    private bool IsBreak(ReplicaProblem problem) => task is FeederTask.Monitor or FeederTask.Changes
        && problem.Condition is >= ReplicaCondition.SourceUnreachable and <= ReplicaCondition.SourceIsSelf;

    // A watch is also refused for an old token, whereas these two routines have tried a new login.
    private bool DemandsLogin(ReplicaProblem problem) => problem.NeedsLogin && task is FeederTask.Monitor or FeederTask.Switchover;

    // A copy without users is closed anyway. A stopped replica refuses callers by the report, so that its owner can still repair it.
    private bool NeedsLock(ReplicaProblem problem) => DemandsLogin(problem)
        && State is { Fault: null } and not { IsCopying: true, Users.At: 0 } && !State.IsLocked
        && State.Rules.Users == UserOwner.Source && !Context.Options.TokenKey.IsEmpty;

    // When the source comes back, the work continues at once.
    private Pause Backoff()
    {
        var wasCutOff = Tenure.Report.IsCutOff;
        return Wait(retryMilliseconds, () => Tenure.Report.IsCutOff != wasCutOff);
    }
}
