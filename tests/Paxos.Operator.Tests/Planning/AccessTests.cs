using System.Text.RegularExpressions;
using Paxos.Deployment.Access;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Users and roles, from the lists of a resource to the calls.</summary>
[Trait("Area", "slow")]
public sealed class AccessTests
{
    private const string Owner = "prod/paxos";

    private static readonly string Sample = Samples.Read("secure.yaml");
    private static readonly AuthSpec Listed = Samples.Valid(Sample).Spec.Auth with { Enabled = true };

    private readonly Dictionary<string, IReadOnlyList<KeyGrant>> roles = [];
    private readonly Dictionary<string, UserState> users = [];

    [Theory]
    [InlineData("roles: [billing]", "roles: [biling]", "'billing' has 'biling'.")]
    [InlineData("- name: reports\n      roles", "- name: root\n      roles", "must not have the name root")]
    [InlineData("- name: reports\n      roles", "- name: billing\n      roles", "It has 'billing' more than once.")]
    [InlineData("- name: reports\n      roles", "- name: Re_ports\n      roles", "part of a Secret's name. It is 'Re_ports'.")]
    [InlineData("key: /reports/last-run", "key: a, prefix: b", "One of 'reports' has both.")]
    [InlineData("key: /reports/last-run", "prefix: /billing/", "'reports' repeats one")]
    [InlineData("access: Read,", "access: read,", "spec.auth.roles[1].permissions[0].access must be Read, Write or ReadWrite.")]
    [InlineData("{access: Read, prefix: /billing/}", "all", "must be a mapping of the fields access, prefix, key. It is 'all'.")]
    [InlineData("{name: billing-etcd}", "{key: a}", "spec.auth.users[0].passwordSecret.name is missing.")]
    [InlineData("  auth:", "  tls: {serverNames: ['db:6001']}\n  auth:", "without a port. It has 'db:6001'.")]
    [InlineData("  auth:", "  tls: {serverNames: [xn--0.example]}\n  auth:", "It has 'xn--0.example'.")]
    public void A_mistake_in_the_lists_is_explained(string right, string wrong, string words) => Assert.Contains(
        words,
        Assert.Single(ClusterReader.Read(Sample.Replace(right, wrong, StringComparison.Ordinal)).Errors).Text,
        StringComparison.Ordinal);

    [Fact]
    public void The_lists_are_written_as_they_were_read() => Assert.Equivalent(
        Listed with { EnabledField = null }, Samples.Valid(ClusterWriter.Write(Samples.Valid(Sample))).Spec.Auth, strict: true);

    [Theory]
    [InlineData("a/", null, "612F", "6130")]
    [InlineData("ÿ", null, "C3BF", "C3C0")]
    [InlineData("", null, "00", "00")]
    [InlineData(null, "a", "61", "")]
    public void A_permission_is_the_range_that_etcdctl_grants(string? prefix, string? key, string from, string end)
    {
        var grant = KeyGrant.From(new PermissionSpec { Prefix = prefix, Key = key });

        Assert.Equal((from, end), (Convert.ToHexString(grant.Key.Span), Convert.ToHexString(grant.RangeEnd.Span)));
    }

    [Fact]
    public void Differences_are_corrected_with_grants_before_revocations_and_others_are_left_alone()
    {
        FillAsListed();
        (roles["other"], users["other"]) = (roles["billing"], new(["other"], PasswordState.Differs));
        Assert.Empty(AccessChange.Between(new(true, roles, users), Listed, Owner));

        roles["billing"] = roles["reports"];
        users["billing"] = new(["billing"], PasswordState.Forbidden);
        users["reports"] = new(["root"], PasswordState.Differs);

        Assert.Equal(
            [
                "grant a permission to the role billing", "delete the user billing", "add the user billing",
                "grant the role billing to billing", "set the password of reports", "grant the role reports to reports",
                "revoke a permission of the role billing", "revoke the role root of reports",
            ],
            AccessChange.Between(new(true, roles, users), Listed, Owner).Select(change => change.Text));
    }

    [Fact]
    public void Users_are_switched_on_last_and_only_when_every_password_is_there()
    {
        var simulation = WithUsers(isEnabled: false);
        simulation.Expect("Ready", "False", "Secret/billing-etcd. That Secret does not exist. Authentication stays disabled");
        simulation.Secrets.Give("billing-etcd", ("password", new string('ä', 37)));
        simulation.Expect("Ready", "False", "It has 74.");
        Assert.Empty(simulation.Done.OfType<ChangeAccess>());

        simulation.Secrets.Give("billing-etcd", ("password", "\uFEFFtwo words\r\n"));

        Assert.Equal(new SwitchUsers(IsOn: true), Assert.Single(simulation.Plan().Actions.OfType<ChangeAccess>()).Changes[^1]);
        Assert.Equal("two words", new UserPasswords(Listed, simulation.Observe().Secrets).ByUser["billing"]);
    }

    [Fact]
    public void A_users_certificate_is_renewed_and_follows_the_CA()
    {
        FillAsListed();
        var simulation = WithUsers(isEnabled: true);
        simulation.Secrets.Give("billing-etcd", ("password", "secret"));
        var secrets = simulation.Secrets.All;

        simulation.Now += TimeSpan.FromDays(55);
        simulation.RunWithoutRestart();
        Assert.True(secrets["paxos-user-reports"].Pair()!.Facts.Validity.Contains(simulation.Now.AddDays(89)));
        simulation.AskForAuthority("clients,drop");
        simulation.RunWithoutRestart();

        var authority = Assert.Single(simulation.Loaded("trusted-ca-file")).Pem;
        Assert.True(secrets["paxos-user-reports"].Pair()!.Facts.IsIssuedBy(authority));
        Assert.Equal(authority, secrets["paxos-user-reports"].Text("ca.crt"));
    }

    [Fact]
    public void TLS_stays_until_users_are_off_and_only_the_operators_own_switch_is_taken_back()
    {
        FillAsListed();
        var simulation = WithUsers(isEnabled: true);
        simulation.Edit(spec => spec with { Insecure = true, Auth = new() { Enabled = false }, Tls = new() { Source = TlsSource.None } });

        simulation.Run(passes: 15);
        Assert.Equal([new SwitchUsers(IsOn: false)], Assert.IsType<ChangeAccess>(Assert.Single(simulation.Plan().Actions)).Changes);
        Assert.All(simulation.Pods.Values, pod => Assert.NotNull(pod.Setting("cert-file")));
        simulation.Access = new(false, roles, users);
        simulation.RunTo(1);

        simulation.Access = new(true, roles, users);
        Assert.Empty(simulation.Plan().Actions);
    }

    [Theory]
    [InlineData("checkout", "^paxos-user-checkout$")]
    [InlineData("Ann@example.com", "^paxos-user-ann-example-com-[0-9a-f]{8}$")]
    public void A_user_has_a_Secret_with_a_generated_password_until_it_is_declared_absent(string name, string secretName)
    {
        FillAsListed();
        var simulation = WithUsers(isEnabled: true);
        simulation.Edit(spec => spec with { Auth = Listed with { Users = [.. Listed.Users, new() { Name = name }] } });
        simulation.Run(passes: 4);

        var written = Assert.Single(simulation.Written(), one => Regex.IsMatch(one, secretName));
        var secret = simulation.Secrets.All[written];
        Assert.Equal(("https://paxos-client.prod.svc:6001", name), (secret.Text("endpoints"), secret.Text("username")));
        Assert.Equal(secret.Password(), new UserPasswords(simulation.Cluster.Spec.Auth, simulation.Observe().Secrets).ByUser[name]);

        users[name] = new([], PasswordState.Matches);
        var absent = new AuthUser { Name = name, Ensure = UserPresence.Absent };
        simulation.Edit(spec => spec with { Auth = Listed with { Users = [.. Listed.Users, absent] } });
        simulation.Run(passes: 1);
        Assert.Equal([new DeleteUser(name)], simulation.Done.OfType<ChangeAccess>().Last().Changes);
        Assert.DoesNotContain(written, simulation.Secrets.All.Keys);
        users.Remove(name);
        Assert.Empty(simulation.Plan().Actions);
    }

    [Fact]
    public void A_users_Secret_follows_the_client_nodes_and_keeps_its_password()
    {
        FillAsListed();
        var simulation = WithUsers(isEnabled: true);
        simulation.Edit(spec => spec with { Auth = Listed with { Users = [new() { Name = "checkout" }] } });
        simulation.Run(passes: 4);
        var before = simulation.Secrets.All["paxos-user-checkout"];

        simulation.Edit(spec => spec with { Clients = spec.Clients with { Replicas = 3 } });
        simulation.Run(passes: 4);

        var after = simulation.Secrets.All["paxos-user-checkout"];
        var pods = Enumerable.Range(1, 3).Select(number => $"https://paxos-client-{number}.prod.svc:6001");
        Assert.Equal([.. pods, before.Text("endpoints")!], after.Text("node-endpoints")!.Split(','));
        Assert.Equal(before.Password(), after.Password());
    }

    [Fact]
    public void A_given_password_is_copied_unless_somebody_else_has_the_name_of_the_users_Secret()
    {
        FillAsListed();
        var simulation = WithUsers(isEnabled: true);
        simulation.Secrets.Give("billing-etcd", ("password", "secret\n"));
        simulation.Run();
        Assert.Equal("secret", simulation.Secrets.All["paxos-user-billing"].Text("password"));

        simulation.Secrets.Give("paxos-user-billing", ("password", "mine"));

        Assert.False(simulation.Plan().IsChanging);
    }

    private SimulatedCluster WithUsers(bool isEnabled)
    {
        var simulation = SecureClusters.Settled();
        simulation.Access = new(isEnabled, roles, users);
        simulation.Edit(spec => spec with { Auth = Listed });
        simulation.Run(passes: 4);
        return simulation;
    }

    private void FillAsListed()
    {
        foreach (var role in Listed.Roles.Append(new AuthRole { Name = "root" }))
        {
            roles[role.Name] = [.. role.Permissions.Select(KeyGrant.From)];
            users[role.Name] = new([role.Name], PasswordState.Matches);
        }

        AccessState state = new(IsEnabled: true, roles, users);
        state = AccessChange.Between(state, Listed, Owner).Aggregate(state, SimulatedUsers.Apply);
        roles[AccessRecord.Role] = state.Roles[AccessRecord.Role];
    }
}
