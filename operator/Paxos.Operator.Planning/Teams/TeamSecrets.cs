using k8s.Models;
using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Rules;

namespace Paxos.Operator.Planning.Teams;

/// <summary>
/// Copies users' Secrets into the namespaces that consent, and deletes the Secrets of entries that are gone. The original stays in the
/// cluster's namespace, so nothing that a team writes reaches the store.
/// </summary>
/// <remarks>What a team does or leaves undone is only advice: it must not make the cluster unready, or delay its repairs.</remarks>
public sealed class TeamSecrets
{
    /// <summary>On a copy: <see cref="TeamUsers.OwnerOf"/>. The cluster's label would give it to a team's cluster of that name.</summary>
    private const string CopyAnnotation = $"{ClusterLabels.Prefix}copy-of";

    private readonly PaxosCluster cluster;
    private readonly ObservedSecrets secrets;
    private readonly string home;
    private readonly IReadOnlyList<KeptSecret> known;
    private readonly List<KeptSecret> wanted;

    /// <param name="known">What the <see cref="SecretIndex"/> lists.</param>
    public TeamSecrets(ClusterView view, IReadOnlyList<KeptSecret> known)
    {
        (cluster, secrets, home, this.known) = (view.Cluster, view.Observed.Secrets, TeamUsers.HomeOf(view.Cluster), known);
        wanted = TlsMove.HasTls(cluster, view.Observed) ? [.. cluster.Spec.Auth.PresentUsers.SelectMany(ListFor)] : [];
    }

    /// <summary>The Secrets that must be read for <see cref="Plan"/>, with their namespaces.</summary>
    public IEnumerable<KeptSecret> ToRead => wanted.Union(known).Where(entry => !StaysAtHome(entry));

    /// <summary>False while the operator changes nothing, as for a spec that it refuses, whose users are not the listed ones.</summary>
    public static bool CanPlan(ClusterView view) => view.Cluster.Metadata.DeletionTimestamp is null && Adoption.Check(view) is null;

    /// <summary>Whether the operator wrote a Secret for this resource, which is named as by <see cref="TeamUsers.OwnerOf"/>.</summary>
    public static bool IsCopy(V1Secret secret, string owner) => secret.GetAnnotation(CopyAnnotation) == owner;

    public TeamPlan Plan(IReadOnlyDictionary<KeptSecret, SecretReading> readings)
    {
        var plan = new PlanBuilder();
        var index = wanted.Union(known).Where(entry => StaysAtHome(entry) || PlanSecret(entry, readings[entry], plan)).ToList();
        return new TeamPlan(index, plan.Actions, [.. AdviseOnConsent(readings), .. plan.Advice.Distinct()]);
    }

    // After a switchover, applications still mount the Secret of a predecessor that is deleted since.
    private IEnumerable<KeptSecret> ListFor(AuthUser user) =>
        from name in cluster.Spec.InheritFrom.Select(predecessor => new ClusterSecrets(predecessor).OfUser(user.Name))
            .Where(inherited => secrets.Given(inherited) is { } copy && IsOwned(copy.Secret)).Prepend(secrets.Names.OfUser(user.Name))
        from place in new[] { home, user.Namespace ?? home }.Distinct()
        select new KeptSecret(place, name, user.Name);

    private bool StaysAtHome(KeptSecret entry) => entry.Namespace == home
        && cluster.Spec.Auth.PresentUsers.Any(user => user.Name == entry.User || user.PasswordSecret?.Name == entry.Name);

    private bool IsOwned(V1Secret secret) => secret.Metadata.OwnerReferences?.Any(owner => owner.Uid == cluster.Metadata.Uid) == true;

    // Returns whether a Secret of this cluster may be there, now or after the plan.
    private bool PlanSecret(KeptSecret entry, SecretReading reading, PlanBuilder plan)
    {
        var isWanted = wanted.Contains(entry);
        if (reading.Failure is { } failure)
        {
            plan.Advice.Add(new(Reasons.TeamSecretBlocked, (reading.IsForbidden, isWanted) switch
            {
                (true, true) => $"The operator has no rights in the namespace {entry.Namespace}, so it cannot keep Secrets there. Add "
                    + $"{entry.Namespace} to watchNamespace of its chart.",
                (true, false) => $"The operator has no right to delete {entry}: kubectl delete secret {entry.Name} -n {entry.Namespace}",
                _ => $"{entry} cannot be read: {failure.TrimEnd('.')}.",
            }));
            return known.Contains(entry) && (isWanted || !reading.IsForbidden);
        }

        var isOurs = reading.Secret is { } found && (entry.Namespace == home
            ? found.GetLabel(ClusterLabels.Cluster) == cluster.Metadata.Name || IsOwned(found)
            : IsCopy(found, TeamUsers.OwnerOf(cluster)));
        if (!isWanted || !Consents(reading.Namespace))
        {
            plan.Actions.AddRange(isOurs ? [new DeleteObject(reading.Secret!, Reasons.ObjectNotWanted) { Subject = $"{entry}" }] : []);
            return isOurs;
        }

        if (reading.Secret is not null && !isOurs)
        {
            plan.Advice.Add(new(Reasons.TeamSecretBlocked,
                $"{entry} is not this cluster's, so the user {entry.User} gets no credentials there. Delete it, or rename the user."));
            return false;
        }

        PlanCopy(entry, reading.Secret, plan);
        return true;
    }

    private bool Consents(V1Namespace? team) =>
        team is { Metadata.DeletionTimestamp: null } && team.GetLabel(TeamUsers.ConsentLabel(cluster)) == "true";

    // One message for all, because the status shows only a few.
    private IEnumerable<PlannedAdvice> AdviseOnConsent(IReadOnlyDictionary<KeptSecret, SecretReading> readings)
    {
        var waiting = wanted.Where(entry => entry.Namespace != home && readings[entry] is { Failure: null } it && !Consents(it.Namespace))
            .DistinctBy(entry => entry.Namespace).ToList();
        var missing = waiting.Where(entry => readings[entry].Namespace is not { Metadata.DeletionTimestamp: null }).ToList();
        return waiting.Count == 0 ? [] :
        [
            new(Reasons.ConsentMissing,
                "Users get their Secrets when their namespaces consent: "
                    + $"'kubectl label namespace {NamesOf(waiting)} {TeamUsers.ConsentLabel(cluster)}=true --overwrite'."
                    + (missing.Count == 0 ? "" : $" These do not exist: {NamesOf(missing)}.")),
        ];

        static string NamesOf(List<KeptSecret> entries) => string.Join(' ', entries.Select(entry => entry.Namespace));
    }

    private void PlanCopy(KeptSecret entry, V1Secret? copy, PlanBuilder plan)
    {
        // Until the original names this team, it may have a password that another team knows.
        var original = secrets.Own(secrets.Names.OfUser(entry.User));
        if (original?.Text(TeamUsers.NamespaceKey) != entry.Namespace)
        {
            if (secrets.Given(secrets.Names.OfUser(entry.User)) is { } other && original is null)
            {
                plan.Advice.Add(new(Reasons.TeamSecretBlocked,
                    $"{entry} cannot be made, because Secret/{other.Secret.Name()} in {home} is not the operator's. Rename that one."));
            }

            return;
        }

        var keys = original.Secret.Data.Keys.Concat([ClusterSecrets.PasswordKey, ClusterSecrets.PrivateKeyKey]);
        if (copy is not null && keys.All(key => new StoredSecret(copy).Text(key) == original.Text(key)))
        {
            return;
        }

        var metadata = ObjectMetadata.Unowned(cluster, entry.Name);
        (metadata.NamespaceProperty, metadata.Labels) = (entry.Namespace, null);
        metadata.Annotations[CopyAnnotation] = TeamUsers.OwnerOf(cluster);
        var target = new V1Secret { ApiVersion = "v1", Kind = "Secret", Metadata = metadata, Data = original.Secret.Data };
        var reason = copy is null ? Reasons.ObjectMissing : Reasons.ObjectChanged;
        plan.Actions.Add(new ApplyObject(target, IsNew: copy is null, reason) { Subject = $"{entry}" });
    }
}

/// <summary>What the API server says of a <see cref="KeptSecret"/> and its namespace. Each is null if it does not exist.</summary>
/// <param name="Failure">Why they could not be read. Nothing is known then.</param>
public sealed record SecretReading(V1Secret? Secret, V1Namespace? Namespace, string? Failure = null, bool IsForbidden = false);

/// <param name="Index">What the <see cref="SecretIndex"/> must list before the actions are done.</param>
public sealed record TeamPlan(IReadOnlyList<KeptSecret> Index, IReadOnlyList<PlannedAction> Actions, IReadOnlyList<PlannedAdvice> Advice);
