using Paxos.Administration.Failures;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Tests;

/// <summary>A new stack has TLS and users. Only a file that says so opens or locks one that exists.</summary>
public sealed class ClosedStackTests
{
    private const string Closed = "Required, users";
    private const string Open = "Off, no users, insecure";
    private const string Team = "auth: {users: [{name: team, roles: [all-keys]}]}";
    private const string Close = "tls: {source: Operator}, auth: {enabled: true}";
    private const string OpenAll = "insecure: true, tls: {source: None}, auth: {enabled: false}";

    private readonly SimulatedSwarm swarm = new();
    private CredentialsRecord folder = new(Generation: 0, "first", ["ca"]);
    private string version = "0.9.0";

    public static TheoryData<int> Seeds => [.. TestRun.Seeds(TestRun.IsLong ? 200 : 6)];

    private string State =>
        $"{string.Join('+', swarm.Stages)}, {(swarm.HasUsers ? "users" : "no users")}{(swarm.IsInsecure ? ", insecure" : "")}";

    [Theory]
    [InlineData("", Closed, "app")]
    [InlineData(Team, Closed, "team")]
    [InlineData("insecure: true", Open, "")]
    [InlineData("insecure: true, tls: {source: Operator}", "Required, no users, insecure", "")]
    public void A_stack_keeps_what_it_was_founded_with_when_the_fields_are_lost(string fields, string state, string users)
    {
        Deploy(fields);
        Assert.Equal((state, users), (State, string.Join(' ', swarm.Users)));

        Deploy("");
        Assert.Equal((state, users), (State, string.Join(' ', swarm.Users)));

        swarm.RemoveStack();
        Deploy("");
        Assert.Equal((state, users), (State, string.Join(' ', swarm.Users)));
    }

    [Theory]
    [InlineData("tls: {source: None}", false)]
    [InlineData("auth: {enabled: false}", false)]
    [InlineData("tls: {source: None}", true)]
    [InlineData("auth: {enabled: false}", true)]
    public void Opening_takes_the_word(string fields, bool exists)
    {
        if (exists)
        {
            Deploy("");
        }

        var failure = Assert.Throws<CommandFailure>(() => Deploy(fields));

        Assert.Contains("spec.insecure", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("insecure: true", "Required, no users, insecure", false)]
    [InlineData("insecure: true", "Required, no users, insecure", true)]
    [InlineData(OpenAll, Open, false)]
    [InlineData(OpenAll, Open, true)]
    public void The_word_opens_a_closed_stack(string fields, string state, bool isRemoved)
    {
        Deploy("");
        if (isRemoved)
        {
            swarm.RemoveStack();
        }

        Deploy(fields);

        Assert.Equal(state, State);
    }

    [Theory]
    [InlineData("", Open)]
    [InlineData(Close, Closed)]
    [InlineData("tls: {source: Operator, clients: Optional}", "Required+Optional, no users, insecure")]
    public void An_older_stack_stays_as_it_is_through_an_upgrade_and_a_removal(string fields, string state)
    {
        version = "0.8.0";
        Deploy(fields);

        swarm.Upgrade(version = "0.9.0");
        Assert.Equal(state, State);

        Deploy("");
        Assert.Equal(state, State);

        swarm.RemoveStack();
        Deploy("");
        Assert.Equal(state, State);
    }

    [Theory]
    [InlineData("", OpenAll, 1, Closed)]
    [InlineData("", OpenAll, 2, Closed)]
    [InlineData("insecure: true, tls: {source: Operator}", Close, 1, "Required, no users, insecure")]
    public void A_revert_takes_an_interrupted_switch_of_users_back(string before, string after, int changes, string state)
    {
        Deploy(before);
        Deploy(after, changes);

        Deploy(before);

        Assert.Equal(state, State);
    }

    [Fact]
    public void A_team_that_is_listed_and_reverted_leaves_the_default_user()
    {
        Deploy("");
        Deploy(Team);
        Assert.Equal(["app", "team"], swarm.Users);

        Deploy("");

        Assert.Equal(["app"], swarm.Users);
    }

    [Fact]
    public void An_older_stack_whose_file_loses_its_users_keeps_them()
    {
        version = "0.8.0";
        Deploy(Team);
        swarm.Upgrade(version = "0.9.0");

        Deploy("");

        Assert.Equal(["team"], swarm.Users);
    }

    [Fact]
    public void A_users_namespace_is_reported_as_without_effect()
    {
        var findings = new SwarmRules(Read("auth: {users: [{name: team, namespace: shop}]}")).Check();

        var warning = Assert.Single(findings, finding => finding.Path == "spec.auth.users.namespace");
        Assert.Contains("(shop)", warning.Text, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Only_a_file_that_says_so_opens_or_locks_a_stack(int seed)
    {
        var random = new Random(seed);
        string[] files = ["", "", Team, Close, OpenAll, "insecure: true", "tls: {source: None}", "auth: {enabled: false}"];
        version = seed % 2 == 0 ? "0.8.0" : version;
        Deploy(seed % 3 == 0 ? "insecure: true" : "");
        for (var step = 0; step < 25; step++)
        {
            var (hadUsers, hadTls) = (swarm.HasUsers, !swarm.Stages.Contains(TlsStage.Off));
            var fields = files[random.Next(files.Length)];
            if (random.Next(6) == 0)
            {
                swarm.Upgrade(version = "0.9.0");
            }
            else if (random.Next(4) == 0)
            {
                swarm.RemoveStack();
            }

            if (Record.Exception(() => Deploy(fields)) is { } refusal)
            {
                Assert.IsType<CommandFailure>(refusal);
                Deploy(fields = "");
            }

            var hasTls = !swarm.Stages.Contains(TlsStage.Off);
            var mayEndUsers = fields.StartsWith("insecure", StringComparison.Ordinal);
            var mayEndTls = fields.Contains("None", StringComparison.Ordinal);
            Assert.True(hadUsers == swarm.HasUsers || (hadUsers ? mayEndUsers : fields == Close), $"Step {step} switches users: {fields}");
            Assert.True(hadTls == hasTls || (hadTls ? mayEndTls : fields == Close), $"Step {step} switches TLS: {fields}");
            Assert.Equal(version == "0.9.0" && !(hasTls && swarm.HasUsers), swarm.IsInsecure);
        }
    }

    // With downtime, so that TLS may come and go in one deployment.
    private void Deploy(string fields, int changesMax = int.MaxValue) =>
        folder = folder with { Generation = swarm.Deploy(Read(fields), new(AllowsDowntime: true), folder, changesMax) };

    private PaxosCluster Read(string fields)
    {
        var reading = ClusterReader.Read($$"""
            apiVersion: paxos.dev/v1alpha1
            kind: PaxosCluster
            metadata: {name: paxos}
            spec: {version: "{{version}}", image: {repository: paxos-node}, acceptors: {replicas: 3, storage: {size: 1Gi} }, {{fields}} }
            """);
        Assert.Empty(reading.Errors);
        return reading.Cluster!;
    }
}
