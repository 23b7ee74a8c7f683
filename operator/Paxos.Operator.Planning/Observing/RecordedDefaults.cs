using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Operator.Planning.Observing;

/// <summary>
/// Finds the defaults that a cluster was founded with, and the TLS and the users that it has. Its claims record them, because they outlive
/// the resource.
/// </summary>
public static class RecordedDefaults
{
    public static PaxosCluster Apply(PaxosCluster cluster, ObservedState observed)
    {
        // A claim that Kubernetes has made from a StatefulSet's template lacks the annotation.
        var marked = ClaimsOf(observed).Select(it => it.GetAnnotation(ClusterDefaults.Mark)).OfType<string>().Min(StringComparer.Ordinal);
        if (!Exists(cluster, observed))
        {
            var blank = cluster with { Status = cluster.Status with { Security = null } };
            return EffectiveSpec.Apply(blank, ClusterDefaults.ForNew(cluster.Spec));
        }

        var defaults = marked ?? cluster.Status.Defaults ?? ClusterDefaults.Fixed;
        if (cluster.Security is not null)
        {
            return EffectiveSpec.Apply(cluster, defaults);
        }

        var before = FindRecord(cluster, observed) ?? Infer(observed);
        var hasUsers = FindWhetherUsersAreOn(observed);

        // The operator has switched them on, and the field was lost before that was recorded.
        if (hasUsers == true && !before.Auth.Enabled && cluster.Status.Replica?.ReadOnly != true)
        {
            before = before with { Auth = new() { Enabled = true } };
        }

        var applied = EffectiveSpec.Apply(cluster, defaults, before);
        return applied with { Security = applied.Security! with { Record = Confirm(applied.Security.Record, before, hasUsers, observed) } };
    }

    /// <summary>Whether only the Secrets show what the cluster had: it is older than the record, and its pods are gone.</summary>
    public static bool NeedsSecrets(PaxosCluster cluster, ObservedState observed) =>
        Exists(cluster, observed) && FindRecord(cluster, observed) is null && !observed.Objects.OfType<V1StatefulSet>().Any();

    /// <summary>Returns what the status records now. Nothing is learnt from a refused spec, or without the Secrets.</summary>
    public static SecurityStatus? ToStatus(ClusterView view) =>
        view is { Cluster.Security: { Errors: [] } security, Observed.Secrets.Refusal: null }
            ? security.Record.ToStatus()
            : view.Cluster.Status.Security;

    // A change is recorded only once it has taken effect. Until then a revert leaves the cluster as it is.
    private static SecurityRecord Confirm(SecurityRecord wanted, SecurityRecord before, bool? hasUsers, ObservedState observed)
    {
        if (wanted.Auth.Enabled != before.Auth.Enabled && wanted.Auth.Enabled != hasUsers)
        {
            wanted = before.Auth.Enabled ? before : wanted with { Auth = before.Auth };
        }

        return before.Tls.IsEnabled || TlsMove.HasBegun(observed) ? wanted : wanted with { Tls = before.Tls };
    }

    private static IEnumerable<V1PersistentVolumeClaim> ClaimsOf(ObservedState observed) =>
        observed.Objects.OfType<V1PersistentVolumeClaim>();

    private static bool Exists(PaxosCluster cluster, ObservedState observed) =>
        cluster.Status.Initialized == true || observed.Objects.Any(target => target is V1PersistentVolumeClaim or V1StatefulSet);

    // Only claims that are in use follow a change, and the newest acceptor's is one of them.
    private static SecurityRecord? FindRecord(PaxosCluster cluster, ObservedState observed) => ClaimsOf(observed)
        .OrderBy(claim => claim.GetLabel(ObjectMetadata.RetiredLabel) is not null)
        .ThenBy(claim => claim.GetLabel(ClusterLabels.Role) != NodeNames.Acceptor)
        .ThenByDescending(claim => claim.CreationTimestamp())
        .Select(claim => claim.GetAnnotation(SecurityRecord.Mark))
        .Prepend(cluster.Status.Security?.Record)
        .Select(SecurityRecordText.Parse)
        .FirstOrDefault(record => record is not null);

    // Root's Secret exists while the operator keeps authentication enabled.
    private static SecurityRecord Infer(ObservedState observed)
    {
        var templates = observed.Objects.OfType<V1StatefulSet>().Select(workload => workload.Spec?.Template);
        var hasUsers = HasRoot(observed) && observed.Access?.State?.IsEnabled != false;
        var record = SecurityRecord.Of(hasUsers || TlsMove.HasBegun(observed), hasUsers);
        return templates.Any(PodTls.AllowsPlaintext) ? record with { Tls = record.Tls with { Clients = ClientTls.Optional } } : record;
    }

    // Null if that is unknown. Authentication that a person has enabled by hand is theirs, and does not count.
    private static bool? FindWhetherUsersAreOn(ObservedState observed) => HasRoot(observed)
        ? observed.Access?.State?.IsEnabled
        : observed.Secrets.Own(observed.Secrets.Names.Trust) is null ? null : false;

    private static bool HasRoot(ObservedState observed) => observed.Secrets.Own(observed.Secrets.Names.Root) is not null;
}
