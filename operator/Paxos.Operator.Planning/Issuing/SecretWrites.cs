using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Issuing;

/// <summary>Plans the writes of the operator's own Secrets.</summary>
/// <remarks><c>Secrets.Own</c> finds a Secret only if it has this cluster's label; <c>Secrets.Given</c> finds any Secret by name.</remarks>
internal sealed class SecretWrites(ClusterView view, PlanBuilder plan)
{
    /// <summary>
    /// Plans a write unless the Secret already has these entries (parts) and the right owner. An entry that must be generated,
    /// unlike a <see cref="KnownText"/>, always needs a write. Keys that others have added are ignored.
    /// </summary>
    public void Ensure(string name, string reason, IReadOnlyList<SecretPart> parts)
    {
        var existing = view.Observed.Secrets.Own(name);
        if (existing is null && view.Observed.Secrets.Given(name) is not null)
        {
            plan.AddWait(new PlannedWait($"Secret/{name}", Reasons.SecretUnusable,
                $"Secret/{name} exists but does not belong to this cluster: it has no label "
                    + $"{ClusterLabels.Cluster}={view.Cluster.Metadata.Name}. Give the cluster another name, or delete that "
                    + "Secret.", view.Now));
        }
        else if (existing is null || IsOwned(existing) == IsRetained(name)
            || !parts.All(part => part is KnownText known && (existing.Text(known.Name) ?? "") == known.Text))
        {
            var metadata = IsRetained(name) ? ObjectMetadata.Unowned(view.Cluster, name) : ObjectMetadata.Owned(view.Cluster, name);
            plan.Actions.Add(WithMarks(new WriteSecret(metadata, parts, reason), existing));
        }
    }

    /// <summary>Writes the nodes' CA as it is, but without <see cref="ObservedSecrets.ProvisionalAnnotation"/>.</summary>
    public void EndProvisional()
    {
        var name = view.Observed.Secrets.Names.NodesAuthority;
        if (view.Observed.Secrets.Own(name) is { } secret)
        {
            var parts = secret.Secret.Data.Keys.Order(StringComparer.Ordinal).Select(key => new KnownText(key, secret.Text(key) ?? ""));
            plan.Actions.Add(new WriteSecret(ObjectMetadata.Owned(view.Cluster, name), [.. parts], Reasons.ObjectChanged));
        }
    }

    public void EnsurePassword(string name, string user) =>
        Ensure(name, Reasons.PasswordCreated, [new KnownText(ClusterSecrets.UserNameKey, user), KeepOrCreatePassword(name)]);

    /// <summary>Keeps the password that the Secret has, whoever has set it, unless one is inherited or restored.</summary>
    public SecretPart KeepOrCreatePassword(string name)
    {
        var existing = view.Observed.Secrets.Own(name);
        var kept = existing?.Password() is null ? null : existing.Text(ClusterSecrets.PasswordKey);
        return (InheritedSecrets.FindPassword(view, name) ?? ArchivedSecrets.FindPassword(view, name) ?? kept) is { } password
            ? new KnownText(ClusterSecrets.PasswordKey, password)
            : new NewPassword(ClusterSecrets.PasswordKey);
    }

    // Server-side apply removes the annotations that a write does not repeat.
    private WriteSecret WithMarks(WriteSecret write, StoredSecret? existing)
    {
        if (write.Metadata.Name == view.Observed.Secrets.Names.NodesAuthority && view.HasProvisionalCredentials)
        {
            Annotate(ObservedSecrets.ProvisionalAnnotation, view.Cluster.Metadata.Uid);
        }
        else if (view.HasProvisionalCredentials && IsGenerated(write.Parts))
        {
            return write with { FreshFor = view.Cluster.Metadata.Uid };
        }
        else if (FreshSecrets.IsFresh(view.Cluster, existing))
        {
            Annotate(FreshSecrets.GeneratedAnnotation, existing!.Secret.GetAnnotation(FreshSecrets.GeneratedAnnotation));
        }

        return write;

        void Annotate(string name, string value) => (write.Metadata.Annotations ??= new Dictionary<string, string>())[name] = value;
    }

    // The successor of a CA that stays does not make its Secret a fresh one.
    private static bool IsGenerated(IReadOnlyList<SecretPart> parts) => parts.Any(part => part is NewPassword)
        || (parts.Any(part => part is NewAuthority) && parts.All(part => part.Name != ClusterSecrets.PrivateKeyKey));

    private bool IsOwned(StoredSecret secret) =>
        secret.Secret.Metadata.OwnerReferences?.Any(it => it.Uid == view.Cluster.Metadata.Uid) == true;

    // A store on retained claims still has these passwords, and its applications still trust this CA.
    private bool IsRetained(string name)
    {
        var (spec, names) = (view.Cluster.Spec, view.Observed.Secrets.Names);
        return (spec.Acceptors.Storage.ReclaimPolicy == ReclaimPolicy.Retain
                || (!spec.IsCombined && spec.Learners.Storage.ReclaimPolicy == ReclaimPolicy.Retain))
            && spec.Auth.Users.Select(user => names.OfUser(user.Name)).Concat([names.Root, names.ClientsAuthority]).Contains(name);
    }
}
