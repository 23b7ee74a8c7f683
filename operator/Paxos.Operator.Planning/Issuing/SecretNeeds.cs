using k8s.Models;
using Paxos.Operator.Api;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>The names of what planning needs for a cluster with TLS. The operator has no right to list Secrets.</summary>
public static class SecretNeeds
{
    /// <summary>Returns the Secrets without which the operator cannot ask the nodes.</summary>
    public static IEnumerable<string> ForProbes(ClusterSecrets names) =>
        [names.NodesAuthority, names.ClientsAuthority, names.Trust, names.Web, names.Root];

    /// <summary>Returns the other Secrets, which depend on what the nodes say.</summary>
    public static IEnumerable<string> ForPlan(ClusterView view)
    {
        var workloads = WorkloadSecret.AllOf(view);
        var auth = view.Cluster.Spec.Auth;
        IEnumerable<string?> names =
        [
            .. workloads.SelectMany(workload => workload.Wanted.Select(wanted => wanted.Source).Append(workload.Name)),
            .. view.Observed.Objects.OfType<V1StatefulSet>().Select(workload => ClusterSecrets.OfWorkload(workload.Name())),
            .. auth.PresentUsers.Select(user => user.PasswordSecret?.Name),
            .. auth.Users.Select(user => view.Observed.Secrets.Names.OfUser(user.Name)),
        ];
        return names.OfType<string>().Distinct();
    }

    /// <summary>Returns the Certificates of cert-manager.</summary>
    public static IEnumerable<string> Requests(ClusterView view) => Requested(WorkloadSecret.AllOf(view)).Select(wanted => wanted.Source!);

    internal static IEnumerable<WantedPair> Requested(IEnumerable<WorkloadSecret> workloads) =>
        workloads.SelectMany(workload => workload.Wanted).Where(wanted => wanted.IsRequested).DistinctBy(wanted => wanted.Source);
}
