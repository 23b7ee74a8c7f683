using k8s.Models;
using Paxos.Deployment.Access;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Teams;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Users who name a namespace: where their Secrets are, and what stops working when they move or go.</summary>
public sealed class TeamTests
{
    private const string Name = "paxos-user-billing";

    private static readonly AuthUser Billing = new() { Name = "billing", Namespace = "a" };

    private readonly SimulatedCluster simulation = SecureClusters.Settled();
    private readonly Dictionary<(string Namespace, string Name), V1Secret> elsewhere = [];
    private readonly Dictionary<string, string> consents = new() { ["a"] = "prod", ["b"] = "prod" };
    private readonly Dictionary<string, SecretReading> failures = [];
    private V1ServiceAccount? index;
    private IReadOnlyList<PlannedAdvice> advice = [];

    public TeamTests() => (simulation.Access, simulation.AppliesAccess) = (SimulatedUsers.None, true);

    [Fact]
    public void A_team_gets_its_Secret_only_while_it_consents_to_this_namespace()
    {
        consents["a"] = "another";
        List(Billing);
        Assert.Empty(elsewhere);
        Assert.Equal(Reasons.ConsentMissing, Assert.Single(advice).Reason);
        Assert.Contains("kubectl label namespace a consent.paxos.dev/prod=true", advice[0].Message, StringComparison.Ordinal);

        consents["a"] = "prod";
        Settle();
        Assert.Empty(advice);
        Assert.Equal("https://paxos-client.prod.svc:6001", CopyIn("a").Text("endpoints"));
        Assert.Equal(simulation.Secrets.All[Name].Password(), CopyIn("a").Password());

        consents.Remove("a");
        Settle();
        Assert.Empty(elsewhere);
    }

    [Fact]
    public void One_command_names_all_namespaces_that_have_not_consented()
    {
        List([.. "aacdef".Select((team, number) => new AuthUser { Name = $"user{number}", Namespace = $"{team}" })]);

        Assert.Contains("label namespace c d e f consent.", Assert.Single(advice).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_reverted_team_loses_its_user_and_both_Secrets_also_when_the_status_is_lost()
    {
        List(Billing);
        var password = CopyIn("a").Password();
        simulation.Cluster = simulation.Cluster with { Status = new() };

        List();

        Assert.Empty(elsewhere);
        Assert.Empty(SecretIndex.Read(index));
        Assert.DoesNotContain(Name, simulation.Secrets.All.Keys);
        Assert.Equal(["root"], simulation.Access!.Users.Keys);
        List(Billing);
        Assert.NotEqual(password, CopyIn("a").Password());
    }

    [Fact]
    public void Reverting_the_whole_section_ends_its_team_and_leaves_the_store_closed()
    {
        List(Billing);

        simulation.Edit(spec => spec with { Auth = new() });
        Settle();

        Assert.Empty(elsewhere);
        Assert.Equal(["root"], simulation.Access!.Users.Keys);
        Assert.True(simulation.Access.IsEnabled);
    }

    [Fact]
    public void A_spec_that_is_refused_takes_nothing_from_a_team()
    {
        List(Billing);

        simulation.Edit(spec => spec with { Auth = new() { Enabled = false }, Insecure = null });

        Assert.False(TeamSecrets.CanPlan(new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now)));
    }

    [Theory]
    [InlineData("b")]
    [InlineData(null)]
    public void A_moved_user_gets_a_password_that_its_former_team_never_had(string? to)
    {
        List(Billing);
        var former = CopyIn("a").Password();
        simulation.Done.Clear();

        simulation.Edit(spec => spec with { Auth = spec.Auth with { Users = [Billing with { Namespace = to }] } });
        ReconcileTeams();
        Assert.Empty(elsewhere);
        Assert.DoesNotContain(new AddUser("billing"), simulation.Plan().Actions.OfType<ChangeAccess>().Single().Changes);
        Settle();

        Assert.NotEqual(former, simulation.Secrets.All[Name].Password());
        Assert.Equal(to is null ? [] : [(to, Name)], elsewhere.Keys);
        Assert.Contains(new DeleteUser("billing"), simulation.Done.OfType<ChangeAccess>().SelectMany(action => action.Changes));
        Assert.Contains("billing", simulation.Access!.Users.Keys);
    }

    [Fact]
    public void Naming_a_namespace_for_a_running_application_keeps_its_password()
    {
        List(Billing with { Namespace = null });
        var password = simulation.Secrets.All[Name].Password();

        List(Billing);

        Assert.Equal(password, CopyIn("a").Password());
    }

    [Fact]
    public void A_teams_certificate_is_renewed_and_names_no_user_once_another_team_has_the_entry()
    {
        List(Billing with { Certificate = true });
        simulation.Now += TimeSpan.FromDays(55);
        Settle();
        var former = CopyIn("a").Pair()!.Facts;
        Assert.True(former.Validity.Contains(simulation.Now.AddDays(89)));
        Assert.Contains(former.Profile.CommonName, simulation.Access!.Users.Keys);

        List(Billing with { Certificate = true, Namespace = "b" });

        Assert.DoesNotContain(former.Profile.CommonName, simulation.Access.Users.Keys);
        Assert.Contains(CopyIn("b").Pair()!.Facts.Profile.CommonName, simulation.Access.Users.Keys);
    }

    [Fact]
    public void What_a_team_changes_in_its_Secret_is_undone_and_never_reaches_the_store()
    {
        List(Billing);
        var password = CopyIn("a").Password();

        elsewhere[("a", Name)].Data = new Dictionary<string, byte[]>(elsewhere[("a", Name)].Data) { ["password"] = [65] };
        Settle();

        Assert.Equal((password, password), (CopyIn("a").Password(), simulation.Secrets.All[Name].Password()));
    }

    [Theory]
    [InlineData("staging/paxos")]
    [InlineData(null)]
    public void A_Secret_of_others_is_neither_overwritten_nor_deleted(string? copyOf)
    {
        List(Billing);
        var other = new V1Secret { Metadata = new() { Name = Name, NamespaceProperty = "a" } };
        other.SetLabel("paxos.dev/cluster", "paxos");
        other.SetAnnotation("paxos.dev/copy-of", copyOf);
        elsewhere[("a", Name)] = other;

        Settle();
        Assert.Equal(Reasons.TeamSecretBlocked, Assert.Single(advice).Reason);
        List();

        Assert.Same(other, elsewhere[("a", Name)]);
    }

    [Fact]
    public void A_Secret_that_cannot_be_read_is_deleted_when_it_can()
    {
        List(Billing);
        failures["a"] = new(Secret: null, Namespace: null, "timeout");
        List();
        Assert.Equal(Reasons.TeamSecretBlocked, Assert.Single(advice).Reason);

        failures.Clear();
        Settle();

        Assert.Empty(elsewhere);
    }

    [Fact]
    public void An_operator_without_rights_in_a_namespace_names_the_setting_and_serves_the_others()
    {
        failures["a"] = new(Secret: null, Namespace: null, "forbidden", IsForbidden: true);

        List(Billing, new() { Name = "search", Namespace = "b" });

        Assert.Contains("Add a to watchNamespace", Assert.Single(advice).Message, StringComparison.Ordinal);
        Assert.Equal([("b", "paxos-user-search")], elsewhere.Keys);
    }

    [Fact]
    public void A_team_keeps_the_Secret_of_a_deleted_predecessor_until_its_entry_goes()
    {
        simulation.Edit(spec => spec with { InheritFrom = ["former"] });

        List(Billing);
        Assert.Equal(CopyIn("a").Password(), new StoredSecret(elsewhere[("a", "former-user-billing")]).Password());

        List();
        Assert.Empty(elsewhere);
        Assert.DoesNotContain("former-user-billing", simulation.Secrets.All.Keys);
    }

    private StoredSecret CopyIn(string team) => new(elsewhere[(team, Name)]);

    private void List(params AuthUser[] users)
    {
        simulation.Edit(spec => spec with { Auth = new() { Enabled = true, Users = users } });
        Settle();
    }

    private void Settle()
    {
        simulation.Run();
        ReconcileTeams();
        Assert.Empty(ReconcileTeams());
    }

    private IReadOnlyList<PlannedAction> ReconcileTeams()
    {
        var secrets = new TeamSecrets(new ClusterView(simulation.Cluster, simulation.Observe(), simulation.Now), SecretIndex.Read(index));
        var plan = secrets.Plan(secrets.ToRead.ToDictionary(entry => entry, Read));
        (index, advice) = (SecretIndex.Build(simulation.Cluster, plan.Index), plan.Advice);
        foreach (var action in plan.Actions)
        {
            if (action is ApplyObject { Target: V1Secret written })
            {
                elsewhere[(written.Namespace(), written.Name())] = written;
            }
            else if (action is DeleteObject { Target: var target } && !elsewhere.Remove((target.Namespace(), target.Name())))
            {
                simulation.Execute(action);
            }
        }

        return plan.Actions;
    }

    private SecretReading Read(KeptSecret entry)
    {
        if (entry.Namespace == "prod")
        {
            return new(simulation.Secrets.All.GetValueOrDefault(entry.Name)?.Secret, Namespace: null);
        }

        var team = new V1Namespace { Metadata = new() };
        team.SetLabel($"consent.paxos.dev/{consents.GetValueOrDefault(entry.Namespace)}", "true");
        return failures.GetValueOrDefault(entry.Namespace) ?? new(elsewhere.GetValueOrDefault((entry.Namespace, entry.Name)), team);
    }
}
