using Paxos.Deployment.Access;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>
/// Reconciles root and the users and roles in the spec. Root's Secret is created before authentication is enabled and deleted after it is
/// disabled. It marks ownership: the operator never disables authentication that a person enabled.
/// </summary>
internal static class AccessRule
{
    private const int ChangesShownMax = 6;

    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        var auth = view.Cluster.Spec.Auth;
        var secrets = view.Observed.Secrets;
        var rootSecret = secrets.Own(secrets.Names.Root);
        if (auth.Enabled)
        {
            new SecretWrites(view, plan).EnsurePassword(secrets.Names.Root, AuthSpec.Root);
        }
        else if (rootSecret is null)
        {
            return;
        }

        if (view.Replica.MayBeReadOnly)
        {
            AdviseOnPromotion(view, plan);
            return;
        }

        // The store may be a restored one, whose passwords a provisional one must not overwrite.
        if (view.HasProvisionalCredentials)
        {
            return;
        }

        if (rootSecret is null || view.Observed.Access is not { State: { } state } report)
        {
            var cause = view.Observed.Access?.Failure ?? "the cluster must be available, with certificates on every node";
            AddWait(Reasons.UsersPending, $"The users and roles in spec.auth are not reconciled yet: {cause.TrimEnd('.')}.");
            return;
        }

        var passwords = new UserPasswords(auth, secrets);
        if (passwords.Faults is [var fault, ..])
        {
            AddWait(Reasons.SecretUnusable, state.IsEnabled ? fault : $"{fault} Authentication stays disabled until this is fixed.");
            if (!state.IsEnabled)
            {
                return;
            }
        }

        // A new user cannot be created without a readable password. One that has moved ends now, and returns with its new Secret.
        var applicableUsers = auth.Users
            .Where(user => passwords.ByUser.ContainsKey(TeamUsers.LoginOf(user)) || state.Users.ContainsKey(TeamUsers.LoginOf(user)))
            .Where(user => user.Ensure == UserPresence.Absent
                || !TeamUsers.IsFormerTeam(secrets.Own(secrets.Names.OfUser(user.Name))?.Text(TeamUsers.NamespaceKey), user));
        AdviseOnUsersOfOthers(view, state, plan);
        if (ListChanges(view, state, auth with { Users = [.. applicableUsers] }) is { Count: > 0 } changes)
        {
            plan.Actions.Add(new ChangeAccess(report.Pod, changes));
        }
        else if (!auth.Enabled && !RootSecretMount.IsMounted(view.Observed))
        {
            plan.Actions.Add(new DeleteObject(rootSecret.Secret, Reasons.ObjectNotWanted));
        }

        // The deadline counts from the latest pod replacement, so that a rolling update does not use it up.
        void AddWait(string reason, string message) =>
            plan.AddWait(new PlannedWait("users", reason, message, view.LastDisruptedAt + PlannedWait.ProgressDeadline));
    }

    /// <summary>Keeps client nodes that create root from being started or replaced while they could not read its password.</summary>
    public static void HoldWorkloads(ClusterView view, PlanBuilder plan)
    {
        var name = view.Observed.Secrets.Names.Root;
        var password = view.Observed.Secrets.Own(name)?.Password();
        if (!view.PodsCreateRoot || (password is not null && UserPasswords.IsValid(password) && !password.Contains('\n')))
        {
            return;
        }

        plan.HeldWorkloads.UnionWith(view.OfRole(NodeNames.Client).Select(node => node.Identity.Workload));
        plan.AddWait(new PlannedWait(
            "users",
            password is null ? Reasons.UsersPending : Reasons.SecretUnusable,
            $"Client nodes start only when Secret/{name} has a password of one line and at most {UserPasswords.BytesMax} bytes.",
            view.UnreadySince + PlannedWait.ProgressDeadline));
    }

    private static IReadOnlyList<AccessChange> ListChanges(ClusterView view, AccessState state, AuthSpec auth) =>
        AccessChange.Between(state, TeamUsers.InStore(auth), TeamUsers.OwnerOf(view.Cluster));

    // Deleting them would lock applications out at a failover, if the standby's resource lists fewer users than the primary's.
    private static void AdviseOnUsersOfOthers(ClusterView view, AccessState state, PlanBuilder plan)
    {
        var ownership = new AccessOwnership(state, TeamUsers.InStore(view.Cluster.Spec.Auth), TeamUsers.OwnerOf(view.Cluster));
        if (view.Cluster.Spec.Auth.Enabled && ownership.UsersOfOthers.ToList() is [var first, ..] users)
        {
            var more = users.Count > ChangesShownMax ? $" and {users.Count - ChangesShownMax} more" : "";
            plan.Advice.Add(new(Reasons.UsersUnlisted,
                $"Users that {first.Owner} created have access, and are not in spec.auth.users: "
                    + $"{string.Join(", ", users.Take(ChangesShownMax).Select(user => user.Name))}{more}."));
        }
    }

    // A replica has its source's users. Applying the spec after a promotion can lock applications out, so that is announced beforehand.
    private static void AdviseOnPromotion(ClusterView view, PlanBuilder plan)
    {
        if (view.Observed.Access?.State is not { } state
            || ListChanges(view, state, view.Cluster.Spec.Auth).Where(change => !change.IsBookkeeping).ToList() is not [_, ..] changes)
        {
            return;
        }

        var shown = changes.OrderBy(change => change is AddRole or AddUser or GrantKeys or GrantRole).Take(ChangesShownMax);
        var more = changes.Count > ChangesShownMax ? $", and make {changes.Count - ChangesShownMax} more changes" : "";
        var cause = state.IsEnabled
            ? "The replica has its source's users, which differ from spec.auth."
            : "The replica is open to everybody, because its source has authentication disabled.";
        plan.Advice.Add(new(Reasons.UsersDiffer,
            $"{cause} After a promotion the operator will {string.Join(", ", shown.Select(change => change.Text))}{more}."));
    }
}
