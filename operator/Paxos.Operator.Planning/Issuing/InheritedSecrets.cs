using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>
/// Finds the client CA and the passwords that a cluster copies, so that an application's Secret works before and after a switchover. A
/// replica follows their changes. A new cluster copies only what it lacks, so two clusters may inherit from each other. A primary that
/// has served copies nothing: a Secret that is deleted there revokes its password.
/// </summary>
internal static class InheritedSecrets
{
    public static IEnumerable<string> Names(ClusterView view) => ListDonors(view).Select(name => new ClusterSecrets(name))
        .SelectMany(names =>
            view.Cluster.Spec.Auth.Users.Select(user => names.OfUser(user.Name)).Append(names.ClientsAuthority).Append(names.Root));

    /// <summary>Returns the predecessor's counterpart of one of this cluster's Secrets; null if none is to be copied.</summary>
    public static StoredSecret? Find(ClusterView view, string name) =>
        ListDonors(view) is [var first, ..] && Copies(view, name)
            ? (view.Observed.Secrets with { Names = new(first) }).Own(first + name[view.Cluster.Metadata.Name.Length..])
            : null;

    /// <summary>Without a predecessor, a new replica that logs in as root keeps that password.</summary>
    public static string? FindPassword(ClusterView view, string name)
    {
        var secrets = view.Observed.Secrets;
        var password = Find(view, name)?.Password();
        if (name == secrets.Names.Root && Lacks(view, name)
            && view.Cluster.Spec.ReplicaOf is { User: null or AuthSpec.Root, PasswordSecret: { } login })
        {
            password ??= view.Observed.SourceSecrets?.Given(login.Name)?.Password(login.Key);
        }

        return password is not null && UserPasswords.IsValid(password) && !password.Contains('\n') ? password : null;
    }

    // A predecessor that is created again must not give its applications a CA that the primary at their address lacks.
    private static IReadOnlyList<string> ListDonors(ClusterView view) => view.Cluster.Spec.InheritFrom is []
        ? [.. view.Observed.Linked.Where(it => it.WasPrimary && it.InheritsFrom(view.Cluster)).Select(it => it.Name)]
        : view.Cluster.Spec.InheritFrom;

    private static bool Copies(ClusterView view, string name) =>
        Lacks(view, name) || view.Replica is { IsReplica: true, Report.State: not "AwaitingPromotion" };

    private static bool Lacks(ClusterView view, string name) =>
        view.Observed.Secrets.Own(name) is null && (view.Replica.MayBeReadOnly || !view.Cluster.Status.HasServed());
}
