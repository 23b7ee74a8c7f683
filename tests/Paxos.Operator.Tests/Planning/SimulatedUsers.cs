using System.Collections.Immutable;
using Paxos.Deployment.Access;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What the operator's calls do to a store's users and roles.</summary>
internal static class SimulatedUsers
{
    public static AccessState None { get; } = new(
        IsEnabled: false, ImmutableDictionary<string, IReadOnlyList<KeyGrant>>.Empty, ImmutableDictionary<string, UserState>.Empty);

    public static AccessState Apply(AccessState state, AccessChange change)
    {
        var roles = state.Roles.ToImmutableDictionary();
        var users = state.Users.ToImmutableDictionary();
        return change switch
        {
            AddRole it => state with { Roles = roles.Add(it.Role, []) },
            GrantKeys it => WithGrants(it.Role, [.. roles[it.Role].Where(grant => !grant.HasRangeOf(it.Granted)), it.Granted]),
            RevokeKeys it => WithGrants(it.Role, [.. roles[it.Role].Where(grant => !grant.HasRangeOf(it.Revoked))]),
            DeleteRole it => state with
            {
                Roles = roles.Remove(it.Role),
                Users = users.ToDictionary(user => user.Key, user => user.Value with { Roles = [.. user.Value.Roles.Except([it.Role])] }),
            },
            AddUser it => state with { Users = users.Add(it.User, new([], PasswordState.Matches)) },
            DeleteUser it => state with { Users = users.Remove(it.User) },
            GrantRole it => WithRoles(it.User, [.. users[it.User].Roles, it.Role]),
            RevokeRole it => WithRoles(it.User, [.. users[it.User].Roles.Except([it.Role])]),
            SetPassword it => WithPassword(it.User, PasswordState.Matches),
            DiscardPassword it => WithPassword(it.User, PasswordState.Differs),
            SwitchUsers it => state with { IsEnabled = it.IsOn },
            _ => throw new NotSupportedException($"Unknown change: {change.Text}."),
        };

        AccessState WithGrants(string role, KeyGrant[] grants) => state with { Roles = roles.SetItem(role, grants) };

        AccessState WithPassword(string user, PasswordState password) =>
            state with { Users = users.SetItem(user, users[user] with { Password = password }) };

        AccessState WithRoles(string user, string[] names) =>
            state with { Users = users.SetItem(user, users[user] with { Roles = names }) };
    }
}
