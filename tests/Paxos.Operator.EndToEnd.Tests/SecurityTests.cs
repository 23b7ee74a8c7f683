using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Certificates;
using Paxos.Node.Protos.Etcd;
using Paxos.Operator.EndToEnd.Tests.Clusters;
using Paxos.Operator.EndToEnd.Tests.Testbeds;
using Paxos.Processes;

namespace Paxos.Operator.EndToEnd.Tests;

/// <summary>TLS and users, as applications meet them.</summary>
public sealed class SecurityTests : RealHostsTests
{
    private const string Name = "orders";
    private const string Trust = $"{Name}-trust";
    private const string Valid = "CertificatesValid";
    private const string CertManagerResource = "certificates.cert-manager.io";
    private const string Denied = "etcdserver: permission denied";

    [LongFact]
    public async Task A_new_cluster_has_TLS_and_keeps_its_users_as_listed()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.GiveSecretAsync("billing-etcd", ("password", "first\n"));
        await cluster.ApplyAsync(Manifests.Sample("secure.yaml", Versions));
        await cluster.UntilReadyAsync();
        var (tls, reports) = (await cluster.LoadAsync(Trust), await cluster.LoadAsync($"{Name}-user-reports"));
        Assert.Equal("no connection", await cluster.PutAsync(tls: null, "/billing/1"));
        Assert.Equal("etcdserver: user name is empty", await cluster.PutAsync(tls, "/billing/1"));
        Assert.Equal("OK", await cluster.PutAsync(tls, "/billing/1", "billing", "first"));
        Assert.Equal(Denied, await cluster.PutAsync(tls, "/reports/last-run", "billing", "first"));
        Assert.Equal("OK", await cluster.PutAsync(reports, "/reports/last-run"));
        Assert.Equal(Denied, await cluster.PutAsync(reports, "/billing/1"));

        await cluster.GiveSecretAsync("billing-etcd", ("password", "second"));
        await cluster.KubectlAsync("delete", "secret", $"{Name}-root", $"{Name}-web", Trust, "--wait=false");
        await cluster.PatchAsync("""
            {"auth": {"roles": [{"name": "billing", "permissions": [{"access": "Write", "prefix": ""}]}, {"name": "reports"}]}}
            """);
        await cluster.UntilReadyAsync();
        Assert.Contains("authentication failed", await cluster.PutAsync(tls, "any", "billing", "first"), StringComparison.Ordinal);
        Assert.Equal("OK", await cluster.PutAsync(tls, "any", "billing", "second"));
        Assert.Equal("OK", await cluster.PutAsync(tls, "any", "root", (await cluster.SecretAsync($"{Name}-root"))["password"]));
        Assert.Equal(Denied, await cluster.PutAsync(reports, "/reports/last-run"));

        await cluster.PatchAsync("""{"insecure": true, "auth": {"enabled": false}}""");
        await cluster.UntilReadyAsync();
        Assert.Equal("OK", await cluster.PutAsync(tls, "any"));

        // Users that a person has added without a password ignore a new one.
        using var client = new StoreClient((await cluster.ClientsAsync())[0], 6001, StoreClient.LongTimeout, tls);
        var auth = new Auth.AuthClient(client.Channel);
        foreach (var user in new[] { "billing", "reports" })
        {
            await auth.UserDeleteAsync(new() { Name = user });
            await auth.UserAddAsync(new() { Name = user, Options = new() { NoPassword = true } });
        }

        await cluster.PatchAsync("""{"auth": {"enabled": true}}""");
        await cluster.UntilReadyAsync();
        Assert.Equal("OK", await cluster.PutAsync(tls, "any", "billing", "second"));
    }

    // The test stands in for cert-manager, with an issuer below a root.
    [LocalFact(isLong: true)]
    public async Task A_cluster_forms_with_the_certificates_that_it_has_requested()
    {
        var cluster = new TestCluster(Testbed, Name);
        await cluster.ApplyAsync(Manifests.CertManagerDefinition);
        await Hosts.Api.UntilAsync(Kind.Definition, CertManagerResource, definition => definition.Is("Established"));
        await cluster.ApplyAsync(Manifests.Open(Name, Versions) + "\n  tls: {source: CertManager, issuerRef: {name: corp}}");
        await cluster.UntilConditionAsync(Valid, "False", "SecretUnusable");
        var validity = Validity.From(DateTimeOffset.UtcNow, TimeSpan.FromDays(1));
        var root = CertificateAuthority.Create("root", validity);
        var issuer = root.CreateIntermediate("corp", validity);

        var requests = JsonNode.Parse(await cluster.KubectlAsync("get", "certificates", "-o", "json"))!["items"]!.AsArray();
        foreach (var spec in requests.Select(request => request!["spec"]!))
        {
            var profile = new CertificateProfile((string)spec["commonName"]!, CertificateUsages.Both);
            var pair = issuer.Issue(profile with { Uris = Texts(spec["uris"]), Hosts = Texts(spec["dnsNames"]) }, validity);
            await cluster.GiveSecretAsync(
                (string)spec["secretName"]!, ("tls.crt", pair.Certificate), ("tls.key", pair.Key), ("ca.crt", root.Certificate));
        }

        await cluster.UntilReadyAsync();
        Assert.Equal("OK", await cluster.PutAsync(await cluster.LoadAsync(Trust), "any"));
        Assert.Equal(requests.Count, Hosts.Proxy.Faults.Requests.Count(one => one is { Verb: "apply", Resource: CertManagerResource }));

        static string[] Texts(JsonNode? list) => [.. list?.AsArray().GetValues<string>() ?? []];
    }
}
