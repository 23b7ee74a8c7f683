using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Actions;

/// <summary>
/// The result of planning one reconciliation of a PaxosCluster: the actions to execute, and what the cluster is waiting for.
/// </summary>
/// <param name="Actions">What to do now, in this order. No action depends on another.</param>
public sealed record Plan(IReadOnlyList<PlannedAction> Actions, IReadOnlyList<PlannedWait> Waits)
{
    /// <summary>The actions that are not done because the cluster is paused.</summary>
    public IReadOnlyList<PlannedAction> Withheld { get; init; } = [];

    public IReadOnlyList<PlannedAdvice> Advice { get; init; } = [];

    /// <summary>Null for a cluster without TLS.</summary>
    public CertificateState? Certificates { get; init; }

    /// <summary>The state of <c>spec.replicaOf.promote</c>; null while no switchover is asked for.</summary>
    public StatusCondition? Promoted { get; init; }

    /// <summary>Whether to reconcile again soon, because the plan may change without any Kubernetes event.</summary>
    public bool IsChanging => !IsSettled || Actions.Any(action => action is WriteSecret) || Certificates?.WaitsForNodes == true;

    /// <summary>
    /// Whether there is nothing to do or wait for. Repairs that another controller keeps reverting are ignored, because they never finish.
    /// So are Secret writes, changes of a pair and automatic volume expansions, during which the cluster stays ready.
    /// </summary>
    public bool IsSettled => Waits.Count == 0
        && Actions.All(action => action is WriteSecret or CallReplica or { Reason: Reasons.StorageExpanded or Reasons.StorageReverted }
            || action.Reason == Reasons.PartnerDeleted || IsContestedRepair(action));

    /// <summary>Whether <see cref="WithFailures"/> has added any.</summary>
    internal bool HasFailed => Waits is [{ Reason: Reasons.ActionFailed }, ..];

    /// <summary>Whether an action repeats a drift correction (repair) that another controller reverts each time.</summary>
    public static bool IsContestedRepair(PlannedAction action) => action is ApplyObject { Reason: Reasons.FieldHeld };

    /// <summary>Returns the plan with the failed actions as its first wait, so that the status reports them.</summary>
    public Plan WithFailures(IReadOnlyList<string> failures, ClusterView view) => this with
    {
        Waits =
        [
            .. failures.Select(failure => PlannedWait.ForFailure(view, failure)),
            .. Waits,
        ],
    };
}

/// <summary>Something that the cluster waits for. Other actions continue meanwhile.</summary>
/// <param name="Subject">What it waits for, such as <c>acceptor2</c>.</param>
/// <param name="Reason">Why, as one of <see cref="Reasons"/>.</param>
/// <param name="Message">Why, for people, with the next step if there is one.</param>
/// <param name="Deadline">After this time a person has to act.</param>
public sealed record PlannedWait(string Subject, string Reason, string Message, DateTimeOffset Deadline)
{
    /// <summary>
    /// A longer wait requires manual intervention. Pulling an image, attaching a disk or replaying a long log can take minutes.
    /// </summary>
    public static readonly TimeSpan ProgressDeadline = TimeSpan.FromMinutes(10);

    /// <summary>Longer than the restart of an API server or a webhook.</summary>
    private static readonly TimeSpan FailureGrace = TimeSpan.FromSeconds(30);

    /// <summary>Whether a node or its disk is broken, and not only being changed.</summary>
    public bool IsDegraded { get; init; }

    public bool IsOverdue(DateTimeOffset now) => now >= Deadline;

    internal static PlannedWait ForFailure(ClusterView view, string failure) =>
        new("operator", Reasons.ActionFailed, failure, view.UnreadySince + ProgressDeadline)
        {
            IsDegraded = view.Now >= view.Cluster.Status.FailingSince + FailureGrace,
        };
}

/// <summary>A warning for users that does not block reconciliation.</summary>
/// <param name="Reason">One of <see cref="Reasons"/>.</param>
/// <param name="Message">What it is, and what can be done.</param>
public sealed record PlannedAdvice(string Reason, string Message);

/// <summary>Collects the actions, waits and advice of one plan.</summary>
internal sealed class PlanBuilder
{
    private readonly List<PlannedWait> waits = [];

    public List<PlannedAction> Actions { get; } = [];

    public IReadOnlyList<PlannedWait> Waits => waits;

    public List<PlannedAdvice> Advice { get; } = [];

    public CertificateState? Certificates { get; set; }

    /// <summary>The StatefulSets whose Secrets are not complete. They are not written, and their running pods not replaced.</summary>
    public HashSet<string> HeldWorkloads { get; } = [];

    /// <summary>Adds a wait, unless there is one with the same subject.</summary>
    public void AddWait(PlannedWait wait)
    {
        if (waits.All(known => known.Subject != wait.Subject))
        {
            waits.Add(wait);
        }
    }
}
