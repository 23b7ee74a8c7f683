using System.Collections.Immutable;
using System.Diagnostics;
using Paxos.Store;
using static Paxos.Testing.Store.ModelStore;

namespace Paxos.Simulator.History;

/// <summary>Users and their rights, written again without the store's code: four lists of rows, nothing merged or remembered.</summary>
internal sealed record ModelAccess
{
    private const string Root = "root";

    public long Revision { get; private init; } = 1;

    /// <summary>The revision at which authentication was enabled; 0 while it is disabled.</summary>
    public long EnabledAt { get; private init; }

    public string TokenKey { get; private init; } = string.Empty;

    public ImmutableList<(string Name, string Hash, long Stamp)> Users { get; private init; } = [];

    private ImmutableList<string> Roles { get; init; } = [];

    private ImmutableList<(string User, string Role)> Members { get; init; } = [];

    private ImmutableList<(string Role, string From, string End, KeyAccess Access)> Grants { get; init; } = [];

    /// <summary>A row that only the model or only a store's table has; null if there is none.</summary>
    public string? FindDifference(AccessTable table)
    {
        var users = table.Users.Values;
        var roles = table.Roles.Values;
        object[] expected = [(Revision, EnabledAt, TokenKey), .. Users, .. Roles, .. Members, .. Grants];
        object[] held =
        [
            (table.State.Revision, table.State.KeyRevision, Text(table.State.TokenKey)),
            .. users.Select(user => (user.Name, Text(user.PasswordHash), user.Stamp)),
            .. table.Roles.Keys,
            .. users.SelectMany(user => user.Roles.Select(role => (user.Name, role))),
            .. roles.SelectMany(role => role.Grants.Select(grant => ToRow(role.Name, grant))),
        ];
        return expected.Except(held).Select(row => $"lacks {row}")
            .Concat(held.Except(expected).Select(row => $"has {row}"))
            .FirstOrDefault();
    }

    /// <summary>Why a caller may not run an operation at a cluster time; null if it may.</summary>
    /// <param name="keysOf">The keys of a lease.</param>
    public StoreError? FindRefusal(Caller? caller, Operation operation, long time, Func<long, IEnumerable<string>> keysOf) => caller switch
    {
        _ when EnabledAt == 0 => null,
        null => StoreError.NoCaller,
        { Kind: CallerKind.Node } =>
            operation is ChangesOperation or SecretsOperation or CompactOperation ? null : StoreError.PermissionDenied,
        { Kind: CallerKind.Token } when !Users.Exists(user => (user.Name, user.Stamp) == (caller.Name, caller.Stamp))
            || caller.KeyRevision != EnabledAt || (caller.EndsAt > 0 && caller.EndsAt <= time) => StoreError.InvalidToken,
        _ when Members.Contains((caller.Name, Root)) || (HasUser(caller.Name) && Allows(caller.Name, operation, keysOf)) => null,
        _ => StoreError.PermissionDenied,
    };

    /// <summary>Why a change fails, whoever asks; null if it does not.</summary>
    public StoreError? FindFailure(AccessOperation change) => change switch
    {
        DeleteUserOperation(Root) or DeleteRoleOperation(Root) or RevokeRoleOperation(Root, Root) when EnabledAt > 0 =>
            StoreError.InvalidAuthChange,
        EnableAuthOperation when !HasUser(Root) => StoreError.RootUserMissing,
        EnableAuthOperation when !Members.Contains((Root, Root)) => StoreError.RootRoleMissing,
        AddUserOperation it when HasUser(it.Name) => StoreError.UserExists,
        AddRoleOperation it when Roles.Contains(it.Name) => StoreError.RoleExists,
        DeleteUserOperation it => NeedUser(it.Name),
        ChangePasswordOperation it => NeedUser(it.Name),
        GrantRoleOperation it => NeedUser(it.Name) ?? (it.RoleName == Root ? null : NeedRole(it.RoleName)),
        RevokeRoleOperation it => NeedUser(it.Name) ?? (Members.Contains((it.Name, it.RoleName)) ? null : StoreError.RoleNotGranted),
        DeleteRoleOperation it => NeedRole(it.Name),
        GrantPermissionOperation it => NeedRole(it.Name),
        RevokePermissionOperation it =>
            NeedRole(it.Name) ?? (Without(it.Name, it.Range).Count < Grants.Count ? null : StoreError.PermissionNotGranted),
        _ => null,
    };

    /// <summary>The table after a change that does not fail.</summary>
    public ModelAccess After(AccessOperation change)
    {
        var next = this with { Revision = Revision + 1 };
        return change switch
        {
            EnableAuthOperation it => EnabledAt > 0 ? this : this with { EnabledAt = Revision, TokenKey = Text(it.TokenKey) },
            DisableAuthOperation => EnabledAt == 0 ? this : next with { EnabledAt = 0, TokenKey = string.Empty },
            AddUserOperation it => next with { Users = Users.Add((it.Name, Text(it.PasswordHash), next.Revision)) },
            DeleteUserOperation(var name) =>
                next with { Users = Users.RemoveAll(user => user.Name == name), Members = Members.RemoveAll(row => row.User == name) },
            ChangePasswordOperation it => next with
            {
                Users = Users.ConvertAll(user =>
                    user.Name == it.Name ? (user.Name, user.Hash.Length == 0 ? user.Hash : Text(it.PasswordHash), next.Revision) : user),
            },
            GrantRoleOperation(var user, var role) =>
                Members.Contains((user, role)) ? this : next with { Members = Members.Add((user, role)) },
            RevokeRoleOperation(var user, var role) => next with { Members = Members.Remove((user, role)) },
            AddRoleOperation it => next with { Roles = Roles.Add(it.Name) },
            DeleteRoleOperation it => next with
            {
                Roles = Roles.Remove(it.Name),
                Members = Members.RemoveAll(row => row.Role == it.Name),
                Grants = Grants.RemoveAll(row => row.Role == it.Name),
            },
            GrantPermissionOperation it => next with { Grants = Without(it.Name, it.Grant.Range).Add(ToRow(it.Name, it.Grant)) },
            RevokePermissionOperation it => next with { Grants = Without(it.Name, it.Range) },
            _ => throw new UnreachableException($"No change of users: {change.GetType().Name}."),
        };
    }

    private static (string Role, string From, string End, KeyAccess Access) ToRow(string role, KeyGrant grant) =>
        (role, Text(grant.Range.From), Text(grant.Range.RangeEnd), grant.Access);

    private static bool IsWithin(string key, string from, string end) =>
        end.Length == 0 ? key == from : string.CompareOrdinal(key, from) >= 0 && (end == "\0" || string.CompareOrdinal(key, end) < 0);

    private bool HasUser(string name) => Users.Exists(user => user.Name == name);

    private StoreError? NeedUser(string name) => HasUser(name) ? null : StoreError.UserNotFound;

    private StoreError? NeedRole(string name) => Roles.Contains(name) ? null : StoreError.RoleNotFound;

    private ImmutableList<(string Role, string From, string End, KeyAccess Access)> Without(string role, KeyRange range) =>
        Grants.RemoveAll(row => (row.Role, row.From, row.End) == (role, Text(range.From), Text(range.RangeEnd)));

    private bool Allows(string user, Operation operation, Func<long, IEnumerable<string>> keysOf)
    {
        return operation switch
        {
            RangeOperation it => Reads(it.Key, it.RangeEnd),
            ChangesOperation it => Reads(it.Key, it.RangeEnd),
            PutOperation it => Writes(it.Key) && (!it.ReturnsPrevious || Reads(it.Key)) && HasLease(KeyAccess.Write, it.Lease),
            DeleteRangeOperation it => Writes(it.Key, it.RangeEnd) && (!it.ReturnsPrevious || Reads(it.Key, it.RangeEnd)),
            CompareAndSetOperation it => Writes(it.Key) && Reads(it.Key),
            AppendOperation => Has(user, KeyAccess.Write, "values/", "values0"),
            TransactionOperation it => it.Comparisons.All(comparison => Reads(comparison.Key, comparison.RangeEnd))
                && it.Then.All(inner => Allows(user, inner, keysOf)) && it.Else.All(inner => Allows(user, inner, keysOf)),
            GrantLeaseOperation => true,
            RenewLeaseOperation it => HasLease(KeyAccess.Write, it.Lease),
            RevokeLeaseOperation it => HasLease(KeyAccess.Write, it.Lease),
            TimeToLiveOperation it => !it.HasKeys || HasLease(KeyAccess.Read, it.Lease),
            _ => false,
        };

        bool Reads(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> end = default) => Has(user, KeyAccess.Read, Text(key), Text(end));

        bool Writes(ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> end = default) => Has(user, KeyAccess.Write, Text(key), Text(end));

        bool HasLease(KeyAccess access, long lease) => lease == 0 || keysOf(lease).All(key => Has(user, access, key, string.Empty));
    }

    // The first key of a range without a permission is the range's own first, or the one at which a permission ends.
    private bool Has(string user, KeyAccess access, string from, string end)
    {
        var own = Grants.FindAll(row => Members.Contains((user, row.Role)) && (row.Access == access || row.Access == KeyAccess.ReadWrite));
        return own.Select(row => row.End.Length == 0 ? row.From + '\0' : row.End).Where(key => IsWithin(key, from, end)).Append(from)
            .All(key => own.Exists(row => IsWithin(key, row.From, row.End)));
    }
}
