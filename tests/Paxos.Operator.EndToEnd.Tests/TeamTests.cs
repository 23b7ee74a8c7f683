using System.Text;
using System.Text.Json.Nodes;
using Paxos.Administration.Security;
using Paxos.ControlPlane.Client;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>Teams in namespaces of their own, with an operator that has only the chart's rights.</summary>
public sealed class TeamTests(ITestOutputHelper output) : RealHostsTests
{
    private const string Billing = "orders-user-billing";
    private const string Reports = "orders-user-reports";
    private const string WrongPassword = "etcdserver: authentication failed, invalid user ID or password";

    private TestCluster Cluster => new(Testbed, "orders");

    [LocalFact(isLong: true)]
    public async Task A_team_is_added_moved_and_reverted()
    {
        var (first, second) = await StartAsync();
        var root = await Cluster.SecretAsync("orders-root");
        root = new(await Cluster.SecretAsync("orders-user-app")) { ["username"] = "root", ["password"] = root["password"] };
        await CallAsync(root, "user", "add", "alice:secret");

        await Cluster.ApplyAsync(WithTeam(first));
        output.WriteLine($"Added: {await Cluster.UntilConditionAsync("Advice", "True", "ConsentMissing")}");
        await Cluster.UntilReadyAsync();
        Assert.Null(await FindAsync(first, Billing));
        await ConsentAsync(first, "=true");
        var (password, certificate) = (await UntilSecretAsync(first, Billing), await UntilSecretAsync(first, Reports));
        Assert.Equal(("OK", "OK"), (await CallAsync(password, "put", "/billing/1", "a"), await PutAsync(certificate)));
        output.WriteLine($"After the consent: {string.Join(", ", password.Keys)}; {password["endpoints"]}");
        output.WriteLine(await CallAsync(root, "role", "get", "paxos.dev/record"));

        await ConsentAsync(second, "=true");
        await Cluster.ApplyAsync(WithTeam(second));
        var (moved, movedCertificate) = (await UntilSecretAsync(second, Billing), await UntilSecretAsync(second, Reports));
        await Cluster.UntilReadyAsync();
        await UntilNoSecretsAsync(first);
        Assert.Equal(("OK", "OK"), (await PutAsync(moved), await PutAsync(movedCertificate)));
        Assert.Equal((WrongPassword, "etcdserver: permission denied"), (await PutAsync(password), await PutAsync(certificate)));
        output.WriteLine($"Users after the move: {(await CallAsync(root, "user", "list")).ReplaceLineEndings(" ")}");

        await Cluster.ApplyAsync(Manifests.Small("orders", Versions));
        await Cluster.UntilReadyAsync();
        await UntilNoSecretsAsync(second);
        await UntilNoSecretsAsync(Cluster.Namespace);
        Assert.Equal((WrongPassword, "etcdserver: permission denied"), (await PutAsync(moved), await PutAsync(movedCertificate)));
        Assert.Equal(["alice", "app", "root"], (await CallAsync(root, "user", "list")).Split('\n'));
        Assert.Equal(["all-keys", "paxos.dev/record", "root"], (await CallAsync(root, "role", "list")).Split('\n'));
        output.WriteLine(await Cluster.KubectlAsync("get", "events", "--field-selector", "involvedObject.name=orders"));
    }

    [LocalFact(isLong: true)]
    public async Task A_teams_Secrets_go_with_its_consent_and_with_a_cluster_that_is_deleted_while_no_operator_runs()
    {
        var (team, _) = await StartAsync();
        await ConsentAsync(team, "=true");
        await Cluster.ApplyAsync(WithTeam(team));
        await UntilSecretAsync(team, Reports);

        await ConsentAsync(team, "-");
        await UntilNoSecretsAsync(team);
        await Hosts.Kubectl.RunAsync("create", "secret", "generic", Billing, "-n", team, "--from-literal=password=mine");
        await ConsentAsync(team, "=true");
        await UntilSecretAsync(team, Reports);
        output.WriteLine(await Cluster.UntilConditionAsync("Advice", "True", "TeamSecretBlocked"));

        await Hosts.Operator.TerminateAsync();
        await Cluster.KubectlAsync("delete", "pxc", "orders");
        Hosts.StartOperator("second");

        await Hosts.Api.UntilAsync(Kind.ServiceAccount, accounts => accounts.All(account => account.Name != "orders-secret-index"));
        Assert.Null(await FindAsync(team, Reports));
        Assert.Equal("mine", (await FindAsync(team, Billing))!["password"]);
    }

    private static async Task<Dictionary<string, string>?> FindAsync(string team, string name) =>
        (await RealHosts.Api.In(team).FindAsync(Kind.Secret, name))?["data"]!.AsObject()
            .ToDictionary(value => value.Key, value => Encoding.UTF8.GetString(Convert.FromBase64String((string)value.Value!)));

    private static async Task<Dictionary<string, string>> UntilSecretAsync(string team, string name)
    {
        await RealHosts.Api.In(team).UntilAsync(Kind.Secret, name, _ => true);
        return (await FindAsync(team, name))!;
    }

    private static Task<IReadOnlyList<JsonObject>> UntilNoSecretsAsync(string team) =>
        RealHosts.Api.In(team).UntilAsync(Kind.Secret, secrets => secrets.All(secret => secret.Name is not (Billing or Reports)));

    private async Task<(string First, string Second)> StartAsync()
    {
        var teams = (await Hosts.AddTeamAsync("a"), await Hosts.AddTeamAsync("b"));
        await Cluster.ApplyAsync(Manifests.Small("orders", Versions));
        await Cluster.UntilReadyAsync();
        return teams;
    }

    private string WithTeam(string team) => $$"""
        {{Manifests.Small("orders", Versions)}}
          auth:
            roles: [{name: billing, permissions: [{access: ReadWrite, prefix: /billing/}]}]
            users:
            - {name: billing, roles: [billing], namespace: {{team}} }
            - {name: reports, roles: [billing], namespace: {{team}}, certificate: true}
        """;

    private Task<string> ConsentAsync(string team, string change) =>
        Hosts.Kubectl.RunAsync("label", "namespace", team, $"consent.paxos.dev/{Cluster.Namespace}{change}");

    private Task<string> PutAsync(Dictionary<string, string> secret) => secret.TryGetValue("tls.crt", out var certificate)
        ? Cluster.PutAsync(ClientTls.FromPem(secret["ca.crt"], new(certificate, secret["tls.key"]), secret["host"]), "/billing/1")
        : Cluster.PutAsync(ClientTls.FromPem(secret["ca.crt"], null, secret["host"]), "/billing/1", secret["username"], secret["password"]);
}
