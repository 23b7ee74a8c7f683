using Paxos.Deployment.Access;
using Paxos.Deployment.Resource;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Api;

/// <summary>Which users and roles end when a resource stops listing them.</summary>
public sealed class AccessOwnershipTests
{
    private const string Owner = "prod/orders";

    private static readonly AuthSpec Nobody = new() { Enabled = true };
    private static readonly AuthUser Billing = new() { Name = "billing", Roles = ["billing"] };
    private static readonly AuthUser WithGivenPassword = Billing with { PasswordSecret = new() { Name = "mine" } };

    private AccessState store = SimulatedUsers.None;

    [Fact]
    public void A_reverted_entry_takes_its_user_and_role_along_and_leaves_those_of_a_person()
    {
        Apply(Nobody);
        MakeByHand("alice");
        var before = Describe();
        Apply(Listing(Billing));
        Assert.Contains("billing", store.Users.Keys);

        Apply(Nobody);

        Assert.Equal(before, Describe());
    }

    [Fact]
    public void A_revert_leaves_nothing_wherever_the_addition_and_the_revert_were_interrupted()
    {
        Apply(Nobody);
        var (start, before) = (store, Describe());
        var steps = AccessChange.Between(store, Listing(Billing), Owner).Count;
        for (var added = 0; added <= steps; added++)
        {
            for (var reverted = 0; reverted <= steps; reverted++)
            {
                store = start;
                Interrupt(Listing(Billing), added);
                Interrupt(Nobody, reverted);
                Apply(Nobody);
                Assert.Equal(before, Describe());
            }
        }
    }

    [Fact]
    public void A_name_that_was_reverted_is_free_for_a_person()
    {
        Apply(Listing(Billing));
        Apply(Nobody);

        MakeByHand("billing");

        Assert.Empty(AccessChange.Between(store, Nobody, Owner));
    }

    [Fact]
    public void A_persons_user_that_was_listed_with_its_own_password_stays_as_it_was()
    {
        Apply(Nobody);
        MakeByHand("billing");
        Apply(Listing(WithGivenPassword));

        Apply(Nobody);

        Assert.Equal(["billing"], store.Users["billing"].Roles);
        Assert.Equal(PasswordState.Matches, store.Users["billing"].Password);
    }

    [Fact]
    public void A_persons_user_stays_without_the_credentials_that_the_resource_handed_out()
    {
        Apply(Nobody);
        MakeByHand("billing");
        Apply(Listing(Billing));

        var changes = Apply(Nobody);

        Assert.Equal([new DiscardPassword("billing"), new RevokeRole("billing", "billing")], changes);
        Assert.Contains("billing", store.Roles.Keys);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void What_a_version_without_a_record_created_is_entered_without_a_change_if_it_is_still_listed(int interruptedAfter)
    {
        Apply(Listing(WithGivenPassword));
        MakeByHand("unlisted-earlier");
        store = SimulatedUsers.Apply(store, new DeleteRole(AccessRecord.Role));

        Interrupt(Listing(WithGivenPassword), interruptedAfter);
        Assert.Empty(Apply(Listing(WithGivenPassword)));

        Assert.Equal([new DeleteUser("billing"), new DeleteRole("billing")], Apply(Nobody));
    }

    [Fact]
    public void A_promoted_replica_keeps_the_users_of_its_source_until_its_own_resource_has_listed_them()
    {
        const string Standby = "prod/standby";
        Apply(Listing(Billing));

        Assert.Empty(Apply(Nobody, Standby));
        Assert.Equal("billing", Assert.Single(new AccessOwnership(store, Nobody, Standby).UsersOfOthers).Name);
        Assert.Empty(Apply(Listing(Billing), Standby));
        Assert.Equal([new DeleteUser("billing"), new DeleteRole("billing")], Apply(Nobody, Standby));
    }

    [Fact]
    public void A_user_that_was_reverted_while_authentication_was_off_ends_before_that_is_on_again()
    {
        Apply(Listing(Billing));
        Apply(new AuthSpec { Enabled = false });

        Assert.Equal([new DeleteUser("billing"), new DeleteRole("billing"), new SwitchUsers(IsOn: true)], Apply(Nobody));
    }

    [Theory]
    [InlineData("a", "b", true)]
    [InlineData("a", null, true)]
    [InlineData(null, "a", false)]
    public void A_user_that_leaves_a_team_is_created_again_so_that_its_running_calls_end(string? from, string? to, bool ends)
    {
        Apply(Listing(Billing with { Namespace = from }));

        var changes = Apply(Listing(Billing with { Namespace = to }));

        Assert.Equal(ends ? [new DeleteUser("billing"), new AddUser("billing"), new GrantRole("billing", "billing")] : [], changes);
    }

    private static AuthSpec Listing(AuthUser user) => Nobody with { Users = [user], Roles = [new() { Name = "billing" }] };

    private List<AccessChange> Apply(AuthSpec auth, string owner = Owner)
    {
        var changes = AccessChange.Between(store, auth, owner);
        store = changes.Aggregate(store, SimulatedUsers.Apply);
        Assert.Empty(AccessChange.Between(store, auth, owner));
        return [.. changes.Where(change => !change.IsBookkeeping)];
    }

    private void Interrupt(AuthSpec auth, int after) =>
        store = AccessChange.Between(store, auth, Owner).Take(after).Aggregate(store, SimulatedUsers.Apply);

    private void MakeByHand(string name) => store = new AccessChange[] { new AddRole(name), new AddUser(name), new GrantRole(name, name) }
        .Aggregate(store, SimulatedUsers.Apply);

    private List<string> Describe() =>
    [
        .. store.Users.Select(user => $"user {user.Key}: {string.Join(' ', user.Value.Roles)}")
            .Concat(store.Roles.Select(role => $"role {role.Key}: {role.Value.Count}")).Order(StringComparer.Ordinal),
    ];
}
