using Paxos.Deployment.Nodes;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Reports nodes that have run out of memory or disk space, or soon will, based on the pods' actual limits.</summary>
internal static class CapacityRule
{
    private static readonly TimeSpan OomWarningDuration = TimeSpan.FromHours(1);
    private static readonly TimeSpan DiskFullWarningLead = TimeSpan.FromDays(1);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (view.Nodes.FirstOrDefault(node => node.IsResponding && view.Now - node.RanOutOfMemoryAt < OomWarningDuration) is { } restarted)
        {
            plan.Advice.Add(new PlannedAdvice(Reasons.OutOfMemory, DescribeOomExit(view, restarted)));
        }

        AdviseOnLearners(view, plan);
        if (view.Acceptors.MinBy(node => node.Report?.Acceptor?.DiskFullInSeconds ?? long.MaxValue) is
            { Report.Acceptor.DiskFullInSeconds: { } seconds } filling && seconds < DiskFullWarningLead.TotalSeconds)
        {
            // Round coarsely, because each change of the message causes a status write.
            var time = seconds switch
            {
                >= 7_200 => $"{seconds / 3_600} hours",
                >= 600 => $"{seconds / 600 * 10} minutes",
                _ => "a few minutes",
            };
            var message = "The log cannot be trimmed while a learner is missing, and at the current rate the disk of "
                + $"{filling.Identity.Name} will be full in {time}. Bring the learner back, or raise spec.acceptors.storage.size.";
            plan.AddWait(new PlannedWait("disks", Reasons.DiskFilling, message, view.Now + TimeSpan.FromSeconds(seconds))
            {
                IsDegraded = true,
            });
        }
    }

    /// <summary>
    /// Whether a node is in an out-of-memory crash loop. Between crashes its container runs for a while, loading its data.
    /// </summary>
    public static bool IsOutOfMemory(ClusterView view, NodeView node) => node is { RanOutOfMemoryAt: { } exitedAt, IsResponding: false }
        && !node.IsTerminating && !node.IsPodReady && (!node.IsRunning || view.Now - exitedAt < PlannedWait.ProgressDeadline);

    public static string DescribeOomExit(ClusterView view, NodeView node)
    {
        var name = node.Identity.Name;
        var field = NodeMemory.FieldOf(node.Identity.Role);
        var limitSource = HasLimitInSpec(view, node.Identity.Role) ? "" : ", the namespace's default";
        return node.MemoryLimit is not { } limit
            ? $"{name} ran out of memory on its host. Reserve enough with spec.{node.Identity.Role}s.resources.requests.memory, and set "
                + $"{field}."
            : $"{name} ran out of memory at its limit of {limit}{limitSource}. Raise {field}; its data is intact.";
    }

    // Warns if the namespace's default memory limit is too low for the storage quota. Validation covers limits set in the spec.
    private static void AdviseOnLearners(ClusterView view, PlanBuilder plan)
    {
        if (view.Cluster.Spec.Consensus.QuotaMebibytes is { } quota && !HasLimitInSpec(view, NodeNames.Learner)
            && view.OfRole(NodeNames.Learner).Where(node => node.IsUpdated).Select(node => node.MemoryLimit).FirstOrDefault() is { } limit
            && NodeMemory.FindShortfall(limit.ToInt64(), quota, view.Cluster.Spec) is { } shortfall)
        {
            plan.Advice.Add(new PlannedAdvice(Reasons.SpecAdvice,
                $"The learners have the namespace's default memory limit of {limit}, too little for the quota of {quota} MiB: "
                + shortfall));
        }
    }

    private static bool HasLimitInSpec(ClusterView view, string role) =>
        NodeNames.SpecOf(view.Cluster.Spec, role).Resources.Limits.Memory is not null;
}
