using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Testing.Store;
using static Paxos.Protocol.Tests.Store.UserSamples;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Store;

/// <summary>Changes of users and roles, and their limits.</summary>
public sealed class AccessEditorTests
{
    private readonly KeyValueStore store = new KeyValueStore().With(AddUsers);

    public static TheoryData<Operation, StoreError> Failures => new()
    {
        { new AddUserOperation("", default), StoreError.EmptyUserName },
        { new AddUserOperation("ann", default), StoreError.UserExists },
        { new AddRoleOperation(""), StoreError.EmptyRoleName },
        { new AddRoleOperation("app"), StoreError.RoleExists },
        { new DeleteUserOperation("bob"), StoreError.UserNotFound },
        { new ChangePasswordOperation("bob", default), StoreError.UserNotFound },
        { new GetUserOperation("bob"), StoreError.UserNotFound },
        { new GrantRoleOperation("bob", "other"), StoreError.UserNotFound },
        { new GrantRoleOperation("ann", "other"), StoreError.RoleNotFound },
        { new DeleteRoleOperation("other"), StoreError.RoleNotFound },
        { Grant(KeyAccess.Read, "a") with { Name = "other" }, StoreError.RoleNotFound },
        { new RevokeRoleOperation("ann", "root"), StoreError.RoleNotGranted },
        { new RevokePermissionOperation("app", Keys("a", "b")), StoreError.PermissionNotGranted },
        { new DeleteUserOperation("root"), StoreError.InvalidAuthChange },
        { new DeleteRoleOperation("root"), StoreError.InvalidAuthChange },
        { new RevokeRoleOperation("root", "root"), StoreError.InvalidAuthChange },
        { Grant(KeyAccess.Read, "", "b"), StoreError.InvalidAuthChange },
        { Grant(KeyAccess.Read, "b", "b"), StoreError.InvalidAuthChange },
        { Grant(KeyAccess.Read, "b", "a"), StoreError.InvalidAuthChange },
        { new EnableAuthOperation(new byte[31]), StoreError.Malformed },
        { Transaction([], [new DisableAuthOperation()]), StoreError.Malformed },
    };

    [Theory]
    [MemberData(nameof(Failures))]
    public void Change_that_fails_leaves_the_table_as_it_was(Operation change, StoreError error)
    {
        var before = store.With(Enable, Grant(KeyAccess.Read, "a", "c")).Access;

        Assert.Equal(error, store.ErrorOf(change.By(Root)));
        Assert.Same(before, store.Access);
    }

    [Fact]
    public void Authentication_is_not_enabled_without_root()
    {
        Assert.Equal(StoreError.RootRoleMissing, store.With(new RevokeRoleOperation("root", "root")).ErrorOf(Enable));
        Assert.Equal(StoreError.RootUserMissing, store.With(new DeleteUserOperation("root")).ErrorOf(Enable));
    }

    [Fact]
    public void Every_change_raises_the_version_and_takes_no_revision_of_the_store()
    {
        var disable = new DisableAuthOperation();
        var again = new GrantRoleOperation("ann", "app");
        Operation[] changes = [disable, Enable, Enable, again, Grant(KeyAccess.Read, "a"), disable, Enable];

        var states = changes.Select(change => Run(change).State).Select(state => $"{state.Revision}/{state.Version}");

        Assert.Equal("6/12 6/13 6/13 6/13 7/15 8/16 8/17", string.Join(' ', states));
        Assert.Equal(1, store.Revision);
    }

    [Fact]
    public void Names_and_permissions_are_sorted_and_a_range_has_one_permission()
    {
        store.With(new AddRoleOperation("Z"), new GrantRoleOperation("ann", "Z"))
            .With(Grant(KeyAccess.Read, "b"), Grant(KeyAccess.Read, "a"), Grant(KeyAccess.Write, "b"));

        Assert.Equal(["ann", "root"], Run(new ListUsersOperation()).Names);
        Assert.Equal(["Z", "app"], Run(new ListRolesOperation()).Names);
        Assert.Equal(["Z", "app"], Run(new GetUserOperation("ann")).Names);
        var grants = Run(new GetRoleOperation("app")).Roles[0].Grants;
        Assert.Equal(["Read a", "Write b"], grants.Select(grant => $"{grant.Access} {Text(grant.Range.From)}"));
    }

    [Fact]
    public void Only_a_user_with_a_password_gets_another()
    {
        store.With(new AddUserOperation("bob", default))
            .With(new ChangePasswordOperation("bob", Bytes("new")), new ChangePasswordOperation("ann", Bytes("new")));

        Assert.Equal(["new", "", "root's hash"], store.Access.Users.Values.Select(user => Text(user.PasswordHash)));
    }

    [Fact]
    public void Table_keeps_none_of_the_memory_of_an_operation()
    {
        var bytes = Enable.TokenKey.ToArray();
        var before = store.With(new AddUserOperation("bob", bytes), new ChangePasswordOperation("ann", bytes))
            .With(new GrantPermissionOperation("app", new(KeyAccess.Read, new(bytes, default))), new EnableAuthOperation(bytes)).Digest();

        Array.Clear(bytes);

        Assert.Equal(before, store.Digest());
    }

    [Theory]
    [InlineData(AlarmKind.StoreFull)]
    [InlineData(AlarmKind.Corrupt)]
    public void Root_logs_in_and_changes_users_under_an_alarm(AlarmKind kind)
    {
        store.With(Enable, new AlarmOperation(1, kind, IsRaised: true));

        Assert.Null(store.ErrorOf(new AddUserOperation("bob", default).By(store.LogIn("root"))));
    }

    [Fact]
    public void Names_and_hashes_are_limited_in_bytes()
    {
        var name = new string('é', 128);
        store.With(new AddUserOperation(name, new byte[256]), new AddRoleOperation(name));

        AssertLimit("bytes of a name must be at most 256. They would be 257.", new AddUserOperation(name + "x", default));
        AssertLimit("bytes of a name", new AddRoleOperation(name + "x"));
        AssertLimit("bytes of a password's hash", new AddUserOperation("bob", new byte[257]));
        AssertLimit("bytes of a password's hash", new ChangePasswordOperation("ann", new byte[257]));
    }

    [Fact]
    public void Users_and_roles_are_limited_and_the_fullest_table_is_exported_in_pages()
    {
        store.With(Enumerable.Range(2, 9_998).Select(number => new AddUserOperation($"{number}", new byte[256])))
            .With(Enumerable.Range(1, 9_999).Select(number => new AddRoleOperation($"{number}".PadRight(256))));

        AssertLimit("users must be at most 10000.", new AddUserOperation("bob", default));
        AssertLimit("roles must be at most 10000.", new AddRoleOperation("other"));
        var names = new List<string>();
        while (Run(new ExportAccessOperation(names.Count)) is var page && page.Roles.Count + page.Users.Count > 0)
        {
            Assert.InRange(OperationResultCodec.Encode(page).Length, 1, AccessTable.RoleBytesMax);
            names.AddRange([.. page.Roles.Select(role => role.Name), .. page.Users.Select(user => user.Name)]);
        }

        Assert.Equal(store.Access.Roles.Keys.Concat(store.Access.Users.Keys), names);
    }

    [Fact]
    public void Permissions_of_a_role_and_roles_of_a_user_are_limited()
    {
        string[] names = [.. Enumerable.Range(0, 999).Select(number => $"{number:d3}")];
        store.Restore(store.Access
            .With(new UserRole("app", [.. names.Select(name => new KeyGrant(KeyAccess.Read, Keys(name)))]))
            .With(store.Access.Users["ann"] with { Roles = names }));
        store.With(Grant(KeyAccess.Read, "a"), Grant(KeyAccess.Write, "a"), new GrantRoleOperation("ann", "app"));

        AssertLimit("permissions of a role must be at most 1000.", Grant(KeyAccess.Read, "b"));
        AssertLimit("roles of a user must be at most 1000.", new GrantRoleOperation("ann", "root"));
    }

    [Fact]
    public void Bytes_of_a_role_and_of_the_table_are_limited_and_a_deletion_makes_room()
    {
        var large = Grant(KeyAccess.Read, new string('a', AccessTable.RoleBytesMax - 100));
        store.Restore(Enumerable.Range(0, 64).Aggregate(store.Access, (table, role) => table.With(new UserRole($"{role}", [large.Grant]))));

        AssertLimit("bytes of all users and roles", large);
        store.With(new DeleteRoleOperation("0"), large);
        AssertLimit("bytes of a role", Grant(KeyAccess.Read, new string('b', 100)));
    }

    private AccessResult Run(Operation operation) => Assert.IsType<AccessResult>(store.Apply(operation.By(Root)));

    private void AssertLimit(string what, Operation change)
    {
        var before = store.Access;
        var failure = Assert.IsType<FailedResult>(store.Apply(change));
        Assert.Equal(StoreError.AccessLimit, failure.Error);
        Assert.StartsWith($"The {what}", failure.Message, StringComparison.Ordinal);
        Assert.Same(before, store.Access);
    }
}
