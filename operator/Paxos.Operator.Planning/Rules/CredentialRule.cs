using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Ends the time in which a new cluster's credentials are provisional, once the archive's are in the Secrets and the nodes have loaded
/// them. Tells the owner of a restored cluster which ones are new. It runs after all rules that write Secrets.
/// </summary>
internal static class CredentialRule
{
    private const string Subject = "credentials";

    private static readonly TimeSpan AdviceDuration = TimeSpan.FromDays(1);

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (view.HasProvisionalCredentials)
        {
            Settle(view, plan);
        }
        else if (view.Now < view.Restore?.FinishedAt + AdviceDuration && ListNew(view) is { } names)
        {
            plan.Advice.Insert(0, new(Reasons.CredentialsNew,
                $"The data is restored, but these Secrets are new: {string.Join(", ", names)}. Give them to the applications, or apply "
                + "saved copies of the earlier ones. An archive holds them only if it has spec.backup.encryptionSecret."));
        }
    }

    /// <summary>Names the Secrets of a restored cluster that its applications do not have; null if there is none.</summary>
    public static IReadOnlyList<string>? ListNew(ClusterView view) => view is { Restore.Phase: RestoreStatus.Restored }
        && !view.HasProvisionalCredentials && FreshSecrets.List(view.Cluster, view.Observed.Secrets) is [_, ..] names ? names : null;

    private static void Settle(ClusterView view, PlanBuilder plan)
    {
        // Until a learner can be asked, the nodes themselves say what the cluster waits for.
        if (ArchivedSecrets.FindLearner(view) is null)
        {
            return;
        }

        if (!ArchivedSecrets.IsRead(view))
        {
            AddWait($"No password is set until the archive's CA and passwords are read: {view.Observed.Credentials?.Failure} To go on "
                + "with new ones, remove encryptionSecret from spec.bootstrap and spec.backup until the cluster is ready.");
        }
        else if (plan.Actions.OfType<WriteSecret>().FirstOrDefault() is { } write)
        {
            AddWait($"{write.Subject} is written.");
        }
        else if (WorkloadSecret.AllOf(view).Select(workload => workload.LaggingNode).OfType<NodeView>().FirstOrDefault() is { } node
            && view.Observed.Credentials?.Found is not null)
        {
            AddWait($"{node.Identity.Name} has not loaded its certificate from the restored CA yet.");
        }
        else
        {
            new SecretWrites(view, plan).EndProvisional();
            AddWait("The CA and the passwords are complete.");
        }

        void AddWait(string message) => plan.AddWait(
            new PlannedWait(Subject, Reasons.CredentialsPending, message, view.LastDisruptedAt + PlannedWait.ProgressDeadline));
    }
}
