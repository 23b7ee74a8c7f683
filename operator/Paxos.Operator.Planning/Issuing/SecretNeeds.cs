using k8s.Models;
using Paxos.Deployment;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>Names the Secrets to read for a cluster with TLS, because the operator has no permission to list Secrets.</summary>
public static class SecretNeeds
{
    /// <summary>Returns the Secrets that the operator needs to connect to the nodes.</summary>
    public static IEnumerable<string> ForProbes(ClusterSecrets names) =>
        [names.NodesAuthority, names.ClientsAuthority, names.Trust, names.Web, names.Root];

    /// <summary>
    /// Returns the other Secrets, which depend on the observed nodes: each StatefulSet's TLS Secret, the Secrets from which its
    /// certificates are copied (<c>Source</c>), and the users' Secrets.
    /// </summary>
    public static IEnumerable<string> ForPlan(ClusterView view)
    {
        var workloads = WorkloadSecret.AllOf(view);
        var auth = view.Cluster.Spec.Auth;
        IEnumerable<string?> names =
        [
            .. workloads.SelectMany(workload => workload.Desired.Select(desired => desired.Source).Append(workload.Name)),
            .. view.Observed.Objects.OfType<V1StatefulSet>().Select(workload => ClusterSecrets.OfWorkload(workload.Name())),
            .. InheritedSecrets.Names(view),
            view.Cluster.Spec.Tls.ClientCaSecret,
            .. auth.PresentUsers.Select(user => user.PasswordSecret?.Name),
            .. auth.Users.Select(user => view.Observed.Secrets.Names.OfUser(user.Name)),
        ];
        return names.OfType<string>().Distinct();
    }

    /// <summary>Returns the names of the cert-manager Certificate resources that the cluster needs.</summary>
    public static IEnumerable<string> Requests(ClusterView view) =>
        Requested(WorkloadSecret.AllOf(view)).Select(desired => desired.Source!);

    /// <summary>Returns the certificates that cert-manager must issue, one per Secret.</summary>
    internal static IEnumerable<DesiredPair> Requested(IEnumerable<WorkloadSecret> workloads) =>
        workloads.SelectMany(workload => workload.Desired).Where(desired => desired.IsRequested).DistinctBy(desired => desired.Source);
}
