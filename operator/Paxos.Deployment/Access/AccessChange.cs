using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Access;

/// <summary>One call of etcd's Auth service. It holds no password, so it can be printed.</summary>
/// <param name="Text">What it does, such as <c>add the user billing</c>.</param>
public abstract record AccessChange(string Text)
{
    /// <summary>Whether it only keeps the <see cref="AccessRecord"/>, and so is of no interest to a person.</summary>
    public bool IsBookkeeping =>
        this is AddRole(AccessRecord.Role) or GrantKeys(AccessRecord.Role, _) or RevokeKeys(AccessRecord.Role, _);

    /// <summary>
    /// Returns the ordered calls that reconcile root and the listed users and roles with the spec, and end those that it created and lists
    /// no more. Grants precede revocations, and authentication is enabled last, so a request that both states allow never fails in between.
    /// </summary>
    /// <param name="owner">The resource's name, without a space: <c>NAMESPACE/NAME</c> on Kubernetes, and the stack's on Swarm.</param>
    public static IReadOnlyList<AccessChange> Between(AccessState current, AuthSpec desired, string owner)
    {
        if (!desired.Enabled)
        {
            return current.IsEnabled ? [new SwitchUsers(IsOn: false)] : [];
        }

        var ownership = new AccessOwnership(current, desired, owner);
        IEnumerable<AccessChange> changes =
        [
            .. current.Roles.ContainsKey(AuthSpec.Root) ? [] : new[] { new AddRole(AuthSpec.Root) },
            .. desired.Roles.SelectMany(role => ForRole(role, current.Roles.GetValueOrDefault(role.Name))),
            .. desired.PresentUsers.Prepend(new AuthUser { Name = AuthSpec.Root, Roles = [AuthSpec.Root] })
                .SelectMany(user => ForUser(user, current.Users.GetValueOrDefault(user.Name), ownership.HasMoved(user))),
            .. desired.AbsentUsers.Where(user => current.Users.ContainsKey(user.Name)).Select(user => new DeleteUser(user.Name)),
        ];

        // A mark is there for as long as what it describes, wherever these calls are interrupted.
        return
        [
            .. ownership.AddMarks(),
            .. changes.OrderBy(change => change is RevokeKeys or RevokeRole),
            .. ownership.EndUnlisted(),
            .. ownership.RemoveMarks(),
            .. current.IsEnabled ? [] : new[] { new SwitchUsers(IsOn: true) },
        ];
    }

    internal static IEnumerable<AccessChange> ForRole(AuthRole role, IReadOnlyList<KeyGrant>? current)
    {
        var desired = role.Permissions.Select(KeyGrant.From).ToList();
        var existing = current ?? [];
        return
        [
            .. current is null ? new[] { new AddRole(role.Name) } : [],
            .. desired.Where(grant => !existing.Any(other => other.HasRangeOf(grant) && other.Access == grant.Access))
                .Select(grant => new GrantKeys(role.Name, grant)),
            .. existing.Where(grant => !desired.Any(grant.HasRangeOf)).Select(grant => new RevokeKeys(role.Name, grant)),
        ];
    }

    internal static IEnumerable<AccessChange> ForUser(AuthUser user, UserState? current, bool hasMoved = false)
    {
        // A user that was created with etcd's no-password option can never get a password, so it must be recreated. So must one
        // that has moved, because a new password would leave the former team's watches running.
        if (current is not null
            && (hasMoved || (current.Password == PasswordState.Forbidden && user is { HasPassword: true, Name: not AuthSpec.Root })))
        {
            return [new DeleteUser(user.Name), .. ForUser(user, current: null)];
        }

        var roles = current?.Roles ?? [];
        return
        [
            .. current is null ? new[] { new AddUser(user.Name) } : [],
            .. current?.Password == PasswordState.Differs ? new[] { new SetPassword(user.Name) } : [],
            .. user.Roles.Except(roles).Select(role => new GrantRole(user.Name, role)),
            .. roles.Except(user.Roles).Select(role => new RevokeRole(user.Name, role)),
        ];
    }
}

public sealed record AddRole(string Role) : AccessChange($"add the role {Role}");

/// <summary>Adds a permission, or replaces the one with the same range.</summary>
public sealed record GrantKeys(string Role, KeyGrant Granted) : AccessChange($"grant a permission to the role {Role}");

internal sealed record RevokeKeys(string Role, KeyGrant Revoked) : AccessChange($"revoke a permission of the role {Role}");

internal sealed record DeleteRole(string Role) : AccessChange($"delete the role {Role}");

public sealed record AddUser(string User) : AccessChange($"add the user {User}");

public sealed record DeleteUser(string User) : AccessChange($"delete the user {User}");

public sealed record SetPassword(string User) : AccessChange($"set the password of {User}");

/// <summary>Sets a password that nobody knows. The API cannot remove one.</summary>
public sealed record DiscardPassword(string User) : AccessChange($"discard the password of {User}");

public sealed record GrantRole(string User, string Role) : AccessChange($"grant the role {Role} to {User}");

internal sealed record RevokeRole(string User, string Role) : AccessChange($"revoke the role {Role} of {User}");

/// <summary>Enables or disables authentication.</summary>
internal sealed record SwitchUsers(bool IsOn) : AccessChange(IsOn ? "enable authentication" : "disable authentication");
