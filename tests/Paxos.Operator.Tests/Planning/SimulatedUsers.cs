using System.Collections.Immutable;
using Paxos.Operator.Api.Access;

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
            AddUser it => state with { Users = users.Add(it.User, new([], PasswordState.Matches)) },
            DeleteUser it => state with { Users = users.Remove(it.User) },
            GrantRole it => WithRoles(it.User, [.. users[it.User].Roles, it.Role]),
            RevokeRole it => WithRoles(it.User, [.. users[it.User].Roles.Except([it.Role])]),
            SwitchUsers it => state with { IsEnabled = it.IsOn },
            _ => throw new NotSupportedException($"Passwords always match here, so nothing should {change.Text}."),
        };

        AccessState WithGrants(string role, KeyGrant[] grants) => state with { Roles = roles.SetItem(role, grants) };

        AccessState WithRoles(string user, string[] names) =>
            state with { Users = users.SetItem(user, users[user] with { Roles = names }) };
    }
}
