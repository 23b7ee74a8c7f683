using System.Text.Json.Nodes;
using Paxos.Deployment.Certificates;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Tests.Objects;

namespace Paxos.Operator.Tests.Planning;

/// <summary>Certificates from users and from cert-manager, which change when they like and forget the old CA.</summary>
public sealed class GivenCertificateTests
{
    private static readonly TlsSpec FromSecrets = new() { Source = TlsSource.Secrets, NodesSecret = "given" };

    [Fact]
    [Trait("Area", "kubernetes")]
    public void The_source_changes_and_a_given_CA_is_replaced_on_its_last_day_without_a_restart_or_a_gap()
    {
        var simulation = SecureClusters.Settled();
        simulation.Edit(spec => spec with { Tls = FromSecrets });
        simulation.Expect("CertificatesValid", "False", "SecretUnusable: Secret/given does not exist.");

        foreach (var days in new[] { 0, 29 })
        {
            simulation.Now += TimeSpan.FromDays(days);
            var authority = NewAuthority(simulation);
            GiveNodes(simulation, authority, profile => authority.Issue(profile, Month(simulation)));
            simulation.RunWithoutRestart();
            AssertSignedBy(simulation, authority);
        }

        simulation.Edit(spec => spec with { Tls = SecureClusters.ByOperator });
        simulation.RunWithoutRestart();
        Assert.Single(simulation.Loaded("peer-trusted-ca-file"));
    }

    [Fact]
    public void A_wrong_certificate_is_explained_and_reaches_no_pod()
    {
        var simulation = SecureClusters.Settled();
        var (authority, other, month) = (NewAuthority(simulation), NewAuthority(simulation), Month(simulation));
        simulation.Edit(spec => spec with { Tls = FromSecrets });
        simulation.Execute(simulation.Plan());

        Check("must have the URI paxos://paxos/acceptor/acceptor1. It has none.", one => authority.Issue(one with { Uris = [] }, month));
        Check("usage server and client. It has Server.", one => authority.Issue(one with { Usages = CertificateUsages.Server }, month));
        Check("must be valid now", one => authority.Issue(one, month with { NotBefore = simulation.Now.AddDays(1) }));
        Check("must chain to a root CA", one => other.Issue(one, month));
        Check("its unencrypted key in acceptor1.key", one => authority.Issue(one, month) with { Key = other.Pair.Key });
        Check("a certificate in acceptor1.crt", _ => new CertificatePair("text", "text"));

        void Check(string words, Func<CertificateProfile, CertificatePair> issue)
        {
            GiveNodes(simulation, authority, issue);
            simulation.Expect("CertificatesValid", "False", words);
            Assert.Empty(simulation.Plan().Actions);
        }
    }

    [Fact]
    public void A_server_certificate_without_its_CA_is_handed_on_and_its_end_is_reported()
    {
        var simulation = SecureClusters.Settled();
        var pair = NewAuthority(simulation).Issue(CertificateProfile.Server("public", "orders.example.com"), Month(simulation));
        simulation.Secrets.Give("public", ("tls.crt", pair.Certificate), ("tls.key", pair.Key));

        simulation.Edit(spec => spec with { Tls = spec.Tls with { ServerSecret = "public" } });
        simulation.RunWithoutRestart();

        Assert.Equal(pair.Facts.Fingerprint, Assert.Single(simulation.Loaded("cert-file")).Fingerprint);
        simulation.Now += TimeSpan.FromDays(21);
        simulation.Expect("CertificatesValid", "False", "Renew it in Secret/public.");
    }

    [Fact]
    [Trait("Area", "slow")]
    public void Pods_wait_for_cert_manager_and_its_CA_never_names_users()
    {
        var simulation = SecureClusters.Empty(Api.Samples.Valid(Api.Samples.Read("cert-manager.yaml")).Spec.Tls);
        simulation.Run(passes: 7);
        Assert.Empty(simulation.Pods);
        simulation.Expect("Ready", "False", "kubectl describe certificate paxos-acceptor1-issued");
        var requests = simulation.Objects.OfType<CertManagerCertificate>().ToList();
        Golden.Check("Paxos.Operator.Tests/Objects/Golden/cert-manager.yaml", DesiredObjects.ToYaml([requests[0], requests[^1]]));

        var authority = IssueRequested(simulation);
        simulation.RunWithoutRestart();

        AssertSignedBy(simulation, authority);
        Assert.True(simulation.Secrets.All["paxos-trust"].Bundle("ca.crt").Has(authority.Facts));
        Assert.False(simulation.Loaded("trusted-ca-file").Has(authority.Facts));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Area", "slow")]
    public void Applications_get_a_third_of_a_life_to_load_a_CA_that_cert_manager_has_renewed(bool drops)
    {
        var simulation = SecureClusters.Empty(
            new() { Source = TlsSource.CertManager, IssuerRef = new() { Name = "corp" }, ValidityDays = 30 });
        simulation.Run(passes: 7);
        var old = IssueRequested(simulation);
        simulation.RunWithoutRestart();
        var request = simulation.Find<CertManagerCertificate>("paxos-client-issued").Spec!;
        Assert.Equal($"{22 * 24}h0m0s", (string?)request["renewBefore"]);

        simulation.Now += TimeSpan.FromDays(8);
        var renewed = IssueRequested(simulation, "renewed");
        simulation.RunWithoutRestart(Reasons.AuthorityChanging);
        simulation.Now += TimeSpan.FromDays(9.9);
        simulation.RunWithoutRestart(Reasons.AuthorityChanging);

        AssertSignedBy(simulation, renewed);
        Assert.All(simulation.Loaded("cert-file"), one => Assert.Equal(old.Facts.Subject, one.Issuer));
        Assert.All([old, renewed], one => Assert.True(simulation.Secrets.All["paxos-trust"].Bundle("ca.crt").Has(one.Facts)));

        simulation.AskForAuthority(drops ? "drop" : "");
        simulation.Now += TimeSpan.FromDays(drops ? 0 : 0.2);
        simulation.RunWithoutRestart();
        Assert.All(simulation.Loaded("cert-file"), one => Assert.Equal(renewed.Facts.Subject, one.Issuer));
    }

    // Does what cert-manager does, with a new CA.
    private static CertificateAuthority IssueRequested(SimulatedCluster simulation, string name = "corp")
    {
        var authority = CertificateAuthority.Create(name, Month(simulation));
        foreach (var spec in simulation.Objects.OfType<CertManagerCertificate>().Select(request => request.Spec!))
        {
            var usages = Texts(spec["usages"]).Contains("client auth") ? CertificateUsages.Both : CertificateUsages.Server;
            var pair = authority.Issue(new((string)spec["commonName"]!, usages) { Uris = Texts(spec["uris"]) }, Month(simulation));
            simulation.Secrets.Give(
                (string)spec["secretName"]!, ("tls.crt", pair.Certificate), ("tls.key", pair.Key), ("ca.crt", authority.Certificate));
        }

        return authority;

        static string[] Texts(JsonNode? list) => [.. list?.AsArray().GetValues<string>() ?? []];
    }

    private static Validity Month(SimulatedCluster simulation) => Validity.From(simulation.Now, TimeSpan.FromDays(30));

    private static CertificateAuthority NewAuthority(SimulatedCluster simulation) => CertificateAuthority.Create("corp", Month(simulation));

    // As an editor on Windows saves them.
    private static void GiveNodes(SimulatedCluster simulation, CertificateAuthority root, Func<CertificateProfile, CertificatePair> issue)
    {
        var files = from node in ResourceCase.NodesOf(simulation.Cluster)
                    let pair = issue(CertificateProfile.Node("paxos", node.Name, node.Role))
                    from file in new[] { ($"{node.Name}.crt", pair.Certificate), ($"{node.Name}.key", pair.Key) }
                    select (file.Item1, '\uFEFF' + file.Item2.ReplaceLineEndings("\r\n"));
        simulation.Secrets.Give("given", [.. files, ("ca.crt", root.Certificate)]);
    }

    // The second CA is the operator's, for its own calls.
    private static void AssertSignedBy(SimulatedCluster simulation, CertificateAuthority authority)
    {
        Assert.All(simulation.Loaded("peer-cert-file"), one => Assert.Equal(authority.Facts.Subject, one.Issuer));
        Assert.Equal(2, simulation.Loaded("peer-trusted-ca-file").Count);
    }
}
