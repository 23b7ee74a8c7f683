namespace Paxos.Store.Engine;

/// <summary>Makes a replica's roles and users those of its source. Tokens stay valid unless their user's password has changed.</summary>
internal static class ReplicaUsers
{
    /// <returns>The table afterwards; the same object if nothing has changed.</returns>
    public static AccessTable Copy(AccessTable before, CopyUsers command)
    {
        var wanted = command.Page.State;
        var revision = Math.Max(before.State.Revision + 1, wanted.Revision);
        var table = CopyUserPage(command.Locks ? before : CopyRolePage(before, command), command, revision);
        if (command.IsLast && wanted.IsEnabled != before.State.IsEnabled)
        {
            return table with { State = new AccessState(revision, wanted.IsEnabled ? revision : 0, wanted.TokenKey) };
        }

        return ReferenceEquals(table, before) ? before : table with { State = before.State with { Revision = revision } };
    }

    private static AccessTable CopyRolePage(AccessTable table, CopyUsers command)
    {
        var (_, roles, users) = command.Page;
        var removed = FindRemoved(table.Roles.Keys, roles.Select(it => it.Name), command.AfterRole, command.IsLast || users.Count > 0);
        table = removed.Aggregate(table, (rest, name) => rest.Without(rest.Roles[name]));
        foreach (var user in table.Users.Values.Where(user => user.Roles.Any(removed.Contains)))
        {
            table = table.With(user with { Roles = ExistingRoles(table, user) });
        }

        foreach (var role in roles)
        {
            KeyGrant[] grants = [.. role.Grants.OrderBy(grant => grant.Range.From, KeyComparer.Instance)];
            if (!table.Roles.TryGetValue(role.Name, out var own) || !AreEqual(own.Grants, grants))
            {
                table = table.With(role with { Grants = grants });
            }
        }

        return table;
    }

    private static AccessTable CopyUserPage(AccessTable table, CopyUsers command, long revision)
    {
        var users = command.Page.Users;
        var removed = command.Locks ? [] : FindRemoved(table.Users.Keys, users.Select(it => it.Name), command.AfterUser, command.IsLast);
        table = removed.Aggregate(table, (rest, name) => rest.Without(rest.Users[name]));
        foreach (var user in users)
        {
            var roles = ExistingRoles(table, user);
            if (!table.Users.TryGetValue(user.Name, out var own) || !own.PasswordHash.Span.SequenceEqual(user.PasswordHash.Span))
            {
                // The source does not tell a new password from a new user of that name, so this counts as a new user.
                table = table.With(new User(user.Name, user.PasswordHash, revision, roles));
            }
            else if (!own.Roles.SequenceEqual(roles))
            {
                table = table.With(own with { Roles = roles });
            }
        }

        return table;
    }

    // The names within the page's range that the page lacks.
    private static SortedSet<string> FindRemoved(IEnumerable<string> own, IEnumerable<string> page, string after, bool reachesEnd)
    {
        var kept = new SortedSet<string>(page, StringComparer.Ordinal);
        var inRange = own.Where(it => string.CompareOrdinal(it, after) > 0 && (reachesEnd || string.CompareOrdinal(it, kept.Max) < 0));
        return new SortedSet<string>(inRange.Where(name => !kept.Contains(name)), StringComparer.Ordinal);
    }

    private static string[] ExistingRoles(AccessTable table, User user) =>
        [.. user.Roles.Where(role => role == AccessTable.Root || table.Roles.ContainsKey(role)).Order(StringComparer.Ordinal)];

    private static bool AreEqual(IReadOnlyList<KeyGrant> one, KeyGrant[] other) => one.Count == other.Length
        && one.Zip(other).All(pair => pair.First.Access == pair.Second.Access && AccessEditor.HasRange(pair.First, pair.Second.Range));
}
