using k8s.Models;
using Paxos.Deployment.Access;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>A new cluster is closed, and only an explicit edit opens or locks a running one.</summary>
public sealed class ClosedClusterTests
{
    private const string Team = "auth: {users: [{name: team, roles: [all-keys]}]}";
    private const string Both = "tls: {source: Operator}\nauth: {enabled: true, users: [{name: team, roles: [all-keys]}]}";
    private const string Balancer = "clients: {replicas: 1, service: {type: LoadBalancer}}";

    public static TheoryData<string> SampleFiles =>
        [.. Directory.EnumerateFiles(Path.Combine(Repository.Root, "manifests", "samples")).Select(path => Path.GetFileName(path))];

    [Theory]
    [MemberData(nameof(SampleFiles))]
    public void Every_sample_is_closed_and_has_a_user(string file)
    {
        var spec = EffectiveSpec.Apply(Api.Samples.Valid(Api.Samples.Read(file))).Spec;

        Assert.False(spec.IsOpen);
        Assert.NotEmpty(spec.Auth.PresentUsers);
    }

    [Theory]
    [InlineData("0.9.0", "", "closed: app")]
    [InlineData("0.9.0", Team, "closed: team")]
    [InlineData("0.9.0", "insecure: true", "plaintext")]
    [InlineData("0.9.0", "insecure: true\ntls: {source: Operator}", "TLS")]
    [InlineData("0.9.0", $"insecure: true\n{Team}", "closed: team")]
    [InlineData("0.8.0", "", "plaintext")]
    [InlineData("0.8.0", Team, "closed: team")]
    public void A_new_cluster_is_closed_unless_it_says_otherwise(string version, string lines, string expected) =>
        Assert.Equal(expected, Describe(Found(version, lines)));

    [Theory]
    [InlineData("tls: {source: None}")]
    [InlineData("auth: {enabled: false}")]
    public void Opening_needs_the_word_and_a_new_cluster_can_be_corrected(string lines)
    {
        var (created, running) = (Start("0.9.0", lines), Found("0.9.0", ""));

        Apply(running, "0.9.0", lines);

        foreach (var simulation in new[] { created, running })
        {
            Assert.Empty(simulation.PlanAndReport().Actions);
            simulation.Expect("Stalled", "True", "spec.insecure");
        }

        Assert.Equal("closed: app", Describe(running));
        Assert.Equal("plaintext", RunWith(created, "0.9.0", $"insecure: true\n{lines}"));
    }

    [Theory]
    [InlineData("0.9.0", Both)]
    [InlineData("0.8.0", Both)]
    [InlineData("0.9.0", "tls: {source: Operator, clients: Optional, serverNames: [orders.example.com]}")]
    [InlineData("0.9.0", $"insecure: true\n{Both}")]
    [InlineData("0.9.0", "insecure: true")]
    public void Lost_fields_change_nothing_also_in_a_resource_that_is_applied_again(string version, string lines)
    {
        var simulation = Found(version, lines);
        var before = Describe(simulation);
        simulation.Done.Clear();

        Assert.Equal(before, RunWith(simulation, version, ""));
        Assert.All(simulation.Done, action => Assert.Equal(Reasons.ClaimChanged, action.Reason));

        Recreate(simulation);
        Assert.Equal(before, RunWith(simulation, version, ""));
    }

    [Theory]
    [InlineData("", false, "plaintext")]
    [InlineData("", true, "plaintext")]
    [InlineData("tls: {source: Operator}", false, "TLS")]
    [InlineData(Both, false, "closed: team")]
    [InlineData(Both, true, "closed: team")]
    public void A_cluster_without_a_record_keeps_what_it_has_through_an_upgrade(string lines, bool isRecreated, string expected)
    {
        var simulation = Found("0.8.0", lines);
        simulation.Cluster = simulation.Cluster with { Status = simulation.Cluster.Status with { Security = null, Defaults = null } };
        simulation.Objects.OfType<V1PersistentVolumeClaim>().ToList().ForEach(it => it.Metadata.Annotations.Remove(SecurityRecord.Mark));
        var roles = simulation.Access!.Roles.Where(role => role.Key != AccessRecord.Role).ToDictionary();
        simulation.Access = simulation.Access with { Roles = roles };
        if (isRecreated)
        {
            Recreate(simulation);
        }

        Assert.Equal(expected, RunWith(simulation, isRecreated ? "0.8.0" : "0.9.0", ""));
    }

    [Fact]
    public void Listed_users_do_not_lock_a_running_open_cluster() =>
        Assert.Equal("plaintext", RunWith(Found("0.8.0", ""), "0.9.0", Team));

    [Fact]
    public void The_default_user_stays_beside_a_team_until_it_is_absent()
    {
        var simulation = Found("0.9.0", "");

        Assert.Equal("closed: app team", RunWith(simulation, "0.9.0", Team));
        Assert.Equal(KeyAccess.ReadWrite, Assert.Single(simulation.Access!.Roles[AuthSpec.AllKeys]).Access);
        var absent = Team.Replace("users: [", "users: [{name: app, ensure: Absent}, ", StringComparison.Ordinal);
        Assert.Equal("closed: team", RunWith(simulation, "0.9.0", absent));
        Assert.Equal("closed: team", RunWith(simulation, "0.9.0", Team));
        Assert.DoesNotContain("orders-user-app", simulation.Secrets.All.Keys);
    }

    [Fact]
    public void The_word_opens_a_running_cluster_and_the_steps_of_the_manual_close_it()
    {
        const string Optional = "tls: {source: Operator, clients: Optional}";
        var simulation = Found("0.9.0", "");

        Assert.Equal("TLS", RunWith(simulation, "0.9.0", "insecure: true"));
        Assert.Equal("TLS", RunWith(simulation, "0.9.0", ""));
        Assert.Equal("plaintext", RunWith(simulation, "0.9.0", "insecure: true\ntls: {source: None}"));
        Assert.Equal("TLS", RunWith(simulation, "0.9.0", $"{Optional}\n{Team}"));
        Assert.Equal("closed: app team", RunWith(simulation, "0.9.0", Both));
    }

    [Fact]
    public void A_cluster_that_was_closed_in_steps_keeps_its_users_when_the_section_is_lost()
    {
        var simulation = Found("0.8.0", "tls: {source: Operator}");
        RunWith(simulation, "0.8.0", Team);
        RunWith(simulation, "0.8.0", Both);

        Assert.Equal("closed: team", RunWith(simulation, "0.8.0", ""));
        simulation.Expect("Advice", "True", "spec.auth is left out");
    }

    [Theory]
    [InlineData("", "app")]
    [InlineData(Both, "team")]
    public void Opening_a_cluster_takes_no_Secret_from_its_applications(string lines, string user)
    {
        var simulation = Found("0.9.0", lines);
        var password = simulation.Secrets.All[$"orders-user-{user}"].Password();
        RunWith(simulation, "0.9.0", "");

        Assert.Equal("TLS", RunWith(simulation, "0.9.0", "insecure: true"));

        Assert.Contains(EffectiveSpec.Apply(simulation.Cluster).Spec.Auth.Users, listed => listed.Name == user);
        Assert.Equal(password, simulation.Secrets.All[$"orders-user-{user}"].Password());
    }

    [Fact]
    public void TLS_and_users_can_go_in_one_edit() =>
        Assert.Equal("plaintext", RunWith(Found("0.9.0", ""), "0.9.0", "insecure: true\ntls: {source: None}"));

    [Theory]
    [InlineData("", "insecure: true", "closed: app")]
    [InlineData("insecure: true", "insecure: true\ntls: {source: Secrets, nodesSecret: absent, clients: Optional}", "plaintext")]
    [InlineData(
        "insecure: true\ntls: {source: Operator}",
        "insecure: true\nauth: {enabled: true, users: [{name: team, passwordSecret: {name: absent}}]}",
        "TLS")]
    public void A_change_that_is_reverted_before_it_took_effect_leaves_the_cluster_as_it_was(string first, string change, string expected)
    {
        var simulation = Found("0.9.0", first);
        Apply(simulation, "0.9.0", change);
        simulation.Run(passes: 4);

        Assert.Equal(expected, RunWith(simulation, "0.9.0", first));
    }

    [Theory]
    [InlineData("0.9.0", "", "LoadBalancer")]
    [InlineData("0.9.0", "insecure: true\n", "LoadBalancer")]
    [InlineData("0.8.0", "", "ClusterIP")]
    public void An_open_cluster_is_published_only_with_the_word(string version, string lines, string expected)
    {
        var simulation = Start(version, lines + Balancer);

        simulation.Run(passes: 30);

        Assert.Equal(expected, simulation.Find<V1Service>("orders-client").Spec.Type);
        Assert.Equal(expected == "ClusterIP", simulation.Plan().Waits.Any(wait => wait.Reason == Reasons.ExposureHeld));
    }

    [Fact]
    public void A_load_balancer_that_exists_stays_and_a_new_one_waits_for_the_users()
    {
        var (old, closing) = (Found("0.8.0", $"insecure: true\n{Balancer}"), Found("0.8.0", "tls: {source: Operator}"));

        Assert.Equal("plaintext", RunWith(old, "0.9.0", Balancer));
        RunWith(closing, "0.8.0", $"{Both}\n{Balancer}");

        Assert.All([old, closing], simulation => Assert.Equal("LoadBalancer", simulation.Find<V1Service>("orders-client").Spec.Type));
        Assert.True(closing.Done.FindLastIndex(it => it is ChangeAccess)
            < closing.Done.FindIndex(it => it is ApplyObject { Target: V1Service { Spec.Type: "LoadBalancer" } }));
    }

    [Fact]
    public void Users_that_are_too_many_to_record_are_not_taken_for_none()
    {
        var permissions = Enumerable.Range(0, 64).Select(number => new PermissionSpec { Prefix = $"{number}".PadRight(1_024, 'x') });
        var auth = new AuthSpec { Roles = [new() { Name = "wide", Permissions = [.. permissions] }], Users = [new() { Name = "team" }] };
        var cluster = Start("0.9.0", "").Cluster;
        var text = EffectiveSpec.Apply(cluster with { Spec = cluster.Spec with { Auth = auth } }).Security!.Record.ToText();

        var lost = EffectiveSpec.Apply(cluster, security: SecurityRecordText.Parse(text));

        Assert.InRange(text.Length, 1, SecurityRecordText.TextLengthMax);
        Assert.Equal("auth-lost", Assert.Single(lost.Security!.Errors).Rule);
    }

    private static PaxosCluster Read(string version, string lines)
    {
        const string Small = "acceptors: {replicas: 1, storage: {size: 1Gi}}\nproposers: {replicas: 1}\nlearners: {replicas: 1}";
        var clients = lines.Contains("clients: {", StringComparison.Ordinal) ? "" : "clients: {replicas: 1}";
        var text = Api.Samples.With($"{Small}\n{clients}\n{lines}").Replace("0.8.0", version, StringComparison.Ordinal);
        return SimulatedCluster.Stored(Api.Samples.Valid(text));
    }

    private static SimulatedCluster Start(string version, string lines) => new()
    {
        Cluster = Read(version, lines),
        Access = SimulatedUsers.None,
        AppliesAccess = true,
        ClusterVersion = "0.8",
    };

    private static SimulatedCluster Found(string version, string lines)
    {
        var simulation = Start(version, lines);
        RunWith(simulation, version, lines);
        return simulation;
    }

    private static void Apply(SimulatedCluster simulation, string version, string lines) => simulation.Edit(_ => Read(version, lines).Spec);

    private static string RunWith(SimulatedCluster simulation, string version, string lines)
    {
        Apply(simulation, version, lines);
        simulation.Run();
        Assert.True(simulation.Cluster.Status.Phase == "Ready", simulation.Condition("Ready").Message);
        return Describe(simulation);
    }

    // Only the claims, the client CA and the Secrets of root and the users outlive the resource.
    private static void Recreate(SimulatedCluster simulation)
    {
        simulation.Cluster = simulation.Cluster with { Status = new() };
        simulation.Objects.OfType<V1StatefulSet>().ToList().ForEach(workload => simulation.Remove<V1StatefulSet>(workload.Name()));
        simulation.MakePods();
        simulation.Secrets.All.Where(pair => pair.Value.Secret.Metadata.OwnerReferences is [_, ..]).ToList()
            .ForEach(pair => simulation.Secrets.All.Remove(pair.Key));
    }

    // What the nodes and the store have, with which the status and the nodes' setting must agree.
    private static string Describe(SimulatedCluster simulation)
    {
        var hasTls = simulation.Pods.Values.Select(pod => pod.Setting("cert-file") is not null).Distinct().Single();
        var access = simulation.Access!;
        var status = simulation.Cluster.Status.Security!;
        Assert.Equal((hasTls, access.IsEnabled), (status.Tls != "None", status.Users));
        Assert.All(simulation.Pods.Values, pod =>
            Assert.Equal(pod.Version == "0.9.0" && !access.IsEnabled ? "true" : null, pod.Setting(NodeSettings.Insecure)));
        return access.IsEnabled ? $"closed: {string.Join(' ', ListUsers(access))}" : hasTls ? "TLS" : "plaintext";
    }

    private static IEnumerable<string> ListUsers(AccessState access) => access.Users.Keys.Except([AuthSpec.Root]).Order();
}
