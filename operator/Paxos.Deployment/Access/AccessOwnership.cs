using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Access;

/// <summary>
/// Decides which users and roles belong to a resource, and so end when it stops listing them. What a person made stays. So does what
/// another resource created, such as the source's at a promoted replica, until this one lists it.
/// </summary>
public sealed class AccessOwnership
{
    private readonly AccessState current;
    private readonly AuthSpec desired;
    private readonly string owner;
    private readonly AccessRecord record;

    /// <summary>The marks of what is listed, as they should be.</summary>
    private readonly List<AccessMark> listed;

    public AccessOwnership(AccessState current, AuthSpec desired, string owner)
    {
        (this.current, this.desired, this.owner) = (current, desired, owner);
        record = AccessRecord.Read(current.Roles);
        listed = [.. desired.Roles.Select(MarkOf).Concat(desired.PresentUsers.Select(MarkOf)).OfType<AccessMark>()];
    }

    /// <summary>The users that another resource created and this one does not list. They keep their access.</summary>
    public IEnumerable<AccessMark> UsersOfOthers => Unlisted.Where(mark => !mark.IsRole && mark.Owner != owner);

    private IEnumerable<AccessMark> Unlisted => record.Marks.Where(mark => !listed.Any(mark.IsAbout) && (mark.IsRole
        ? current.Roles.ContainsKey(mark.Name)
        : current.Users.ContainsKey(mark.Name) && desired.AbsentUsers.All(user => user.Name != mark.Name)));

    // Versions before 0.9.0 kept no record. What they created is known by being exactly as listed, with root's password too.
    private bool IsOfEarlierVersion =>
        !record.IsComplete && current.IsEnabled && current.Users.GetValueOrDefault(AuthSpec.Root)?.Password == PasswordState.Matches;

    /// <summary>Whether the resource created the user for another namespace than it names now.</summary>
    internal bool HasMoved(AuthUser user) => record.Marks
        .Any(mark => mark is { Kind: MarkKind.User, Team: { } team } && mark.Name == user.Name && team != user.Namespace);

    internal IEnumerable<AccessChange> AddMarks() =>
    [
        .. current.Roles.ContainsKey(AccessRecord.Role) ? [] : new[] { new AddRole(AccessRecord.Role) },
        .. listed.Except(record.Marks).Select(AccessRecord.Add),
        .. record.IsComplete ? [] : new[] { AccessRecord.Complete() },
    ];

    /// <summary>Users come first: deleting a role also revokes it, and revoking it again would fail.</summary>
    internal IEnumerable<AccessChange> EndUnlisted() => Unlisted.Where(mark => mark.Owner == owner)
        .DistinctBy(mark => (mark.IsRole, mark.Name)).OrderBy(mark => mark.IsRole).SelectMany(End);

    internal IEnumerable<AccessChange> RemoveMarks() =>
        record.Marks.Except(listed).Except(Unlisted.Where(mark => mark.Owner != owner)).Select(AccessRecord.Remove);

    private IEnumerable<AccessChange> End(AccessMark mark) => mark.Kind switch
    {
        MarkKind.Role => [new DeleteRole(mark.Name)],
        MarkKind.User => [new DeleteUser(mark.Name)],

        // The person's user stays. A certificate cannot be revoked, so it loses its use with the roles.
        _ => [new DiscardPassword(mark.Name), .. current.Users[mark.Name].Roles.Select(role => new RevokeRole(mark.Name, role))],
    };

    private AccessMark? MarkOf(AuthRole role)
    {
        var mark = new AccessMark(MarkKind.Role, role.Name, owner);
        var isCreated = !current.Roles.TryGetValue(role.Name, out var grants) || record.Marks.Any(mark.IsAbout)
            || (IsOfEarlierVersion && !AccessChange.ForRole(role, grants).Any());
        return isCreated ? mark : null;
    }

    private AccessMark? MarkOf(AuthUser user)
    {
        var mark = new AccessMark(MarkKind.User, user.Name, owner, user.Namespace);
        var known = record.Marks.Where(mark.IsAbout).ToList();
        if (!current.Users.TryGetValue(user.Name, out var state) || known.Any(other => other.Kind == MarkKind.User)
            || (IsOfEarlierVersion && !AccessChange.ForUser(user, state).Any()))
        {
            return mark;
        }

        var handsOutCredentials = user.PasswordSecret is null || user.Certificate || user.Namespace is not null;
        return handsOutCredentials || known.Count > 0 ? mark with { Kind = MarkKind.Login } : null;
    }
}
