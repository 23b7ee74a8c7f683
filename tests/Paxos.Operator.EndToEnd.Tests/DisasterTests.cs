using System.Text.Json.Nodes;
using Paxos.Administration.Security;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Xunit.Abstractions;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>A namespace is lost, and only the archive's volume and what its owner has kept are left.</summary>
public sealed class DisasterTests(ITestOutputHelper output) : RealHostsTests
{
    private const string Volume = "destination: {volume: {claimName: backups}}";
    private const string Encrypted = $"{Volume}, encryptionSecret: backup-key";
    private const string Users = """
        tls: {source: Operator}
          auth:
            enabled: true
            roles: [{name: app, permissions: [{access: ReadWrite, prefix: ""}]}]
            users: [{name: app, roles: [app]}, {name: job, roles: [app], certificate: true}]
        """;

    private TestCluster Orders => new(Testbed, "orders");

    [LocalFact(isLong: true)]
    public async Task With_the_key_applications_connect_as_before_also_after_the_cluster_has_waited_for_bootstrap()
    {
        var bootstrap = $"bootstrap: {{fromBackup: {{{Encrypted}, allowEmpty: true}}}}";
        await ApplyAsync(Encrypted, Users, bootstrap);
        await Orders.UntilReadyAsync();
        var first = await Orders.SecretAsync("orders-user-app");
        await Orders.KubectlAsync("delete", "secret", "orders-user-app");
        await Orders.EventuallyAsync("the password is a new one", async () =>
            (await Orders.SecretAsync("orders-user-app")).GetValueOrDefault("password", first["password"]) != first["password"]);
        await Orders.UntilReadyAsync();
        var (app, job) = (await Orders.SecretAsync("orders-user-app"), await Orders.LoadAsync("orders-user-job"));
        var root = await Orders.SecretAsync("orders-root");
        await Orders.EventuallyAsync("it works", async () => await Orders.PutAsync(TlsOf(app), "any", "app", app["password"]) == "OK");
        await PutAndArchiveAsync(app, "red");

        await Hosts.RecreateNamespaceAsync(retainedClaim: "backups");
        await ApplyAsync(Encrypted, Users, bootstrap);
        await ExpectAsBeforeAsync("red");
        await PutAndArchiveAsync(app, "green");

        await Hosts.RecreateNamespaceAsync(retainedClaim: "backups");
        await ApplyAsync(Encrypted, Users);
        await ExpectWaitAsync("spec.bootstrap");
        Assert.Empty(await Orders.SecretAsync("orders-user-app"));
        await ApplyAsync(Encrypted, Users, bootstrap);
        await ExpectAsBeforeAsync("green");

        async Task ExpectAsBeforeAsync(string colour)
        {
            var restore = (await Orders.UntilReadyAsync())["status"]!["restore"]!;
            output.WriteLine($"{restore}");
            Assert.Equal(("Restored", null), ((string?)restore["phase"], restore["newSecrets"]));
            Assert.Equal("OK", await Orders.PutAsync(job, "by certificate"));
            Assert.Equal("OK", await Orders.PutAsync(TlsOf(app), "by root", "root", root["password"]));
            Assert.Equal(colour, await CallAsync(app, "get", "colour", "--print-value-only"));
            Assert.Equal(app["password"], (await Orders.SecretAsync("orders-user-app"))["password"]);
            var said = await Testbed.LogAsync() + await Orders.KubectlAsync("get", "pxc,events", "-o", "yaml");
            Assert.DoesNotContain([app["password"], root["password"], "PRIVATE KEY"], said.Contains);
        }
    }

    [LocalFact(isLong: true)]
    public async Task Without_a_key_the_new_Secrets_are_named_and_saved_ones_work_when_they_are_put_back()
    {
        var bootstrap = $"bootstrap: {{fromBackup: {{{Volume}, allowEmpty: true}}}}";
        await ApplyAsync(Volume, Users, bootstrap);
        await Orders.UntilReadyAsync();
        var app = await Orders.SecretAsync("orders-user-app");
        await PutAndArchiveAsync(app, "red");
        var saved = JsonNode.Parse(await Orders.KubectlAsync("get", "secret", "orders-clients-ca", "orders-user-app", "-o", "json"))!;
        Assert.Empty(Directory.EnumerateDirectories(await Hosts.VolumeOfAsync("backups"), "credentials", SearchOption.AllDirectories));

        await Hosts.RecreateNamespaceAsync(retainedClaim: "backups");
        await ApplyAsync(Volume, Users, bootstrap);
        await Orders.UntilReadyAsync();
        output.WriteLine(await Orders.UntilConditionAsync("Advice", "True", "CredentialsNew"));
        Assert.Equal("no connection", await Orders.PutAsync(TlsOf(app), "any", "app", app["password"]));

        foreach (var metadata in saved["items"]!.AsArray().Select(secret => secret!["metadata"]!.AsObject()))
        {
            metadata.Remove("uid");
            metadata.Remove("resourceVersion");
            metadata.Remove("creationTimestamp");
        }

        await Orders.ApplyAsync(saved.ToJsonString());
        await Orders.EventuallyAsync("the old CA and password work", async () =>
            await Orders.PutAsync(TlsOf(app), "any", "app", app["password"]) == "OK");
        var left = (await Orders.FindAsync())!["status"]!["restore"]!["newSecrets"]!.AsArray().Select(name => (string?)name);
        Assert.Equal(["orders-root", "orders-web"], left);
    }

    [LocalFact(isLong: true)]
    public async Task A_recovery_target_is_used_once_and_the_corrected_resource_restores_the_newest_state()
    {
        await ApplyAsync(Encrypted, Users);
        await Orders.UntilReadyAsync();
        var app = await Orders.SecretAsync("orders-user-app");
        var revision = await PutAndArchiveAsync(app, "red");
        await PutAndArchiveAsync(app, "mistake");
        var target = $"bootstrap: {{fromBackup: {{{Encrypted}, revision: '{revision}'}}}}";
        await Hosts.RecreateNamespaceAsync(retainedClaim: "backups");
        await ApplyAsync(Encrypted, Users, target);
        await Orders.UntilReadyAsync();
        Assert.Equal("red", await CallAsync(app, "get", "colour", "--print-value-only"));
        await PutAndArchiveAsync(app, "written since");

        await Hosts.RecreateNamespaceAsync(retainedClaim: "backups");
        await ApplyAsync(Encrypted, Users, target);
        await ExpectWaitAsync("newest");

        await ApplyAsync(Encrypted, Users, $"bootstrap: {{fromBackup: {{{Encrypted}}}}}");
        await Orders.UntilReadyAsync();
        Assert.Equal("written since", await CallAsync(app, "get", "colour", "--print-value-only"));
    }

    private static ClientTls TlsOf(Dictionary<string, string> secret) => ClientTls.FromPem(secret["ca.crt"], null, secret["host"]);

    private async Task ApplyAsync(string archive, params string[] fields)
    {
        await BackupTests.CreateArchiveAsync(Orders);
        string[] lines = [Manifests.Small("orders", Versions), $"backup: {{{archive}, intervalSeconds: 1}}", .. fields];
        await Orders.ApplyAsync(string.Join("\n  ", lines));
    }

    private async Task ExpectWaitAsync(string words)
    {
        var reason = await Orders.UntilConditionAsync("Stalled", "True", "StartRefused");
        var ready = TestCluster.Condition((await Orders.FindAsync())!, "Ready")!;
        var (_, shown) = await Hosts.TryPluginAsync("status", "orders");
        output.WriteLine(shown);
        Assert.Contains(words, reason, StringComparison.Ordinal);
        Assert.Equal("False", (string?)ready["status"]);
        Assert.Contains(words, (string?)ready["message"], StringComparison.Ordinal);
        Assert.Contains(words, shown, StringComparison.Ordinal);
    }

    /// <returns>The write's revision.</returns>
    private async Task<long> PutAndArchiveAsync(Dictionary<string, string> secret, string colour)
    {
        var revision = (long)JsonNode.Parse(await CallAsync(secret, "put", "colour", colour, "-w", "json"))!["header"]!["revision"]!;
        var name = $"at-{revision}";
        await Orders.ApplyAsync(
            $"apiVersion: paxos.dev/v1alpha1\nkind: PaxosBackup\nmetadata: {{name: {name}}}\nspec: {{cluster: orders}}");
        await Orders.KubectlAsync("wait", "--for=condition=Complete", $"paxosbackup/{name}", "--timeout=170s");
        await Orders.UntilConditionAsync("BackupHealthy", "True", "ArchiveCurrent");
        return revision;
    }
}
