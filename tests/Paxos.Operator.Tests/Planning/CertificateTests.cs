using Paxos.Deployment.Resource;
using Paxos.Operator.Planning;
using Paxos.Operator.Planning.Actions;

namespace Paxos.Operator.Tests.Planning;

/// <summary>The operator's own certificates. After every pass the simulation checks that all nodes can connect to each other.</summary>
[Trait("Area", "slow")]
public sealed class CertificateTests
{
    private const string Valid = "CertificatesValid";

    private static readonly TlsSpec Optional = SecureClusters.ByOperator with { Clients = ClientTls.Optional };

    [Fact]
    public void A_new_cluster_has_its_Secrets_before_its_pods_and_never_takes_plaintext()
    {
        var simulation = SecureClusters.Empty(SecureClusters.ByOperator with { ServerNames = ["orders.example.com", "fd00:0:0::1"] });

        simulation.RunWithoutRestart();

        Assert.Equal(
            ["nodes-ca", "clients-ca", "web", "trust", "acceptor1-tls", "proposer-tls", "learner-tls", "client-tls"],
            simulation.Written().Select(name => name["paxos-".Length..]));
        Assert.All(simulation.Pods.Values, pod =>
        {
            Assert.Null(pod.Setting("allow-plain"));
            Assert.Equal([$"paxos://paxos/{pod.Role}/{pod.Node}"], simulation.Secrets.Files(pod, "peer-cert-file")[0].Profile.Uris);
            Assert.Equal(pod.Role == "client", simulation.Secrets.Files(pod, "cert-file")[0].Profile.Hosts.Contains("orders.example.com"));
        });
    }

    [Fact]
    public void A_running_cluster_moves_to_TLS_in_two_rolls_once_no_link_is_plaintext_and_back_the_same_way()
    {
        var simulation = SecureClusters.Settled(new TlsSpec());
        Assert.Empty(simulation.Secrets.All);
        simulation.Secrets.PlainLinks = 1;
        simulation.Edit(spec => spec with { Tls = Optional });

        simulation.Run(passes: 25);
        simulation.Expect("Ready", "False", "has a plaintext connection to another node");
        simulation.Expect(Valid, "True", "TLS: moving");
        simulation.Secrets.PlainLinks = 0;
        RunAndCount(restarts: 10);
        Assert.All(simulation.Pods.Values, pod => Assert.Equal(pod.Role == "client" ? "client" : null, pod.Setting("allow-plain")));

        simulation.Edit(spec => spec with { Tls = SecureClusters.ByOperator });
        RunAndCount(restarts: 1);

        simulation.Edit(spec => spec with { Tls = new() { Source = TlsSource.None } });
        RunAndCount(restarts: 10);
        Assert.All(simulation.Pods.Values, pod => Assert.Null(pod.Setting("cert-file")));
        Assert.Null(simulation.Plan().Certificates);

        void RunAndCount(int restarts)
        {
            simulation.RunTo(1);
            Assert.Equal(restarts, simulation.Done.OfType<DeletePod>().Count());
            simulation.Done.Clear();
        }
    }

    [Fact]
    public void A_renewal_stops_at_a_node_that_refuses_it_and_the_cluster_is_ready_throughout()
    {
        var simulation = SecureClusters.Settled();
        var ready = simulation.Condition("Ready");
        simulation.Now += TimeSpan.FromDays(53);
        Assert.Empty(simulation.Plan().Actions);

        simulation.Now += TimeSpan.FromDays(2);
        simulation.Secrets.Stuck["acceptor1"] = "It is not valid yet.";
        simulation.Run(passes: 10);
        Assert.Equal(["paxos-acceptor1-tls"], simulation.Written());
        simulation.Expect(Valid, "False", "CertificateRefused: acceptor1 rejected");

        simulation.Secrets.Stuck.Clear();
        simulation.RunWithoutRestart();
        AssertRenewed(simulation);
        Assert.Equal(ready, simulation.Condition("Ready"));
    }

    [Fact]
    public void A_node_that_never_loads_its_files_is_reported_and_does_not_let_the_others_run_out()
    {
        var simulation = SecureClusters.Settled();
        simulation.Secrets.Stuck["acceptor1"] = null;

        simulation.Now += TimeSpan.FromDays(76);
        simulation.Run(passes: 10);

        Assert.Equal(4, simulation.Written().Count());
        simulation.Expect(Valid, "False", "CertificateEnding: The certificate acceptor1 ");
    }

    [Fact]
    public void A_node_on_a_lost_host_delays_a_new_CA_for_ten_minutes()
    {
        var simulation = SecureClusters.Settled();
        var old = Assert.Single(simulation.Loaded("peer-trusted-ca-file"));
        simulation.Set("learner2", PodState.Silent);
        simulation.AskForAuthority("nodes");

        simulation.Run(passes: 10);
        simulation.Expect(Valid, "True", "learner2 does not trust the new CA yet");
        simulation.Now += TimeSpan.FromMinutes(10);
        simulation.Run(passes: 15);

        Assert.NotEqual(old.Subject, Assert.Single(simulation.Loaded("peer-trusted-ca-file")).Subject);
    }

    [Fact]
    public void Each_request_replaces_the_nodes_CA_once_and_a_misspelt_one_is_reported()
    {
        var simulation = SecureClusters.Settled();
        var seen = simulation.Loaded("peer-trusted-ca-file").Select(one => one.Subject).ToHashSet();

        foreach (var (request, isNew) in new[] { ("nodes", true), ("nodes,drop", false), ("nodes, 2026-02-01", true), ("node", false) })
        {
            simulation.AskForAuthority(request);
            simulation.RunWithoutRestart();
            Assert.Equal(isNew, seen.Add(Assert.Single(simulation.Loaded("peer-trusted-ca-file")).Subject));
        }

        simulation.Expect("Advice", "True", "It has 'node'.");
    }

    [Fact]
    public void Old_CAs_are_replaced_and_applications_get_time_before_and_after_the_switch()
    {
        var simulation = SecureClusters.Settled();
        var (nodes, clients) = (simulation.Loaded("peer-trusted-ca-file")[0].Subject, simulation.Loaded("trusted-ca-file")[0].Subject);

        simulation.Now += TimeSpan.FromDays((4 * 365) + 1);
        simulation.RunWithoutRestart(Reasons.AuthorityChanging);
        Assert.NotEqual(nodes, Assert.Single(simulation.Loaded("peer-trusted-ca-file")).Subject);
        Assert.All(simulation.Loaded("cert-file"), server => Assert.Equal(clients, server.Issuer));
        simulation.Expect(Valid, "True", "applications must load ca.crt of Secret/paxos-trust again before 2030-02-01");

        simulation.Now += TimeSpan.FromDays(30);
        simulation.RunWithoutRestart(Reasons.AuthorityChanging);
        Assert.All(simulation.Loaded("cert-file"), server => Assert.NotEqual(clients, server.Issuer));
        Assert.Equal(2, simulation.Loaded("trusted-ca-file").Count);

        simulation.Now += TimeSpan.FromDays(90);
        simulation.RunWithoutRestart();
        Assert.NotEqual(clients, Assert.Single(simulation.Loaded("trusted-ca-file")).Subject);
    }

    [Theory]
    [InlineData("learner-tls")]
    [InlineData("trust")]
    [LongInlineData("web")]
    [InlineData("nodes-ca")]
    [LongInlineData("clients-ca")]
    [LongInlineData("nodes-ca clients-ca trust")]
    [LongInlineData("nodes-ca learner-tls")]
    [InlineData("nodes-ca clients-ca trust web acceptor1-tls proposer-tls learner-tls client-tls")]
    public void Lost_Secrets_come_back_without_a_restart_and_without_a_gap_unless_a_workload_has_lost_its_CA_too(string lost)
    {
        var simulation = SecureClusters.Settled();
        var names = simulation.Secrets.All.Keys.Order().ToList();
        Assert.All(lost.Split(' '), name => Assert.True(simulation.Secrets.All.Remove($"paxos-{name}")));
        simulation.Secrets.AllowsGap = lost.Split(' ') is ["nodes-ca", .., "learner-tls" or "client-tls"];
        simulation.AskForAuthority("drop");

        simulation.RunWithoutRestart();

        Assert.Equal(names, simulation.Secrets.All.Keys.Order());
        foreach (var (secret, setting) in new[] { ("paxos-nodes-ca", "peer-trusted-ca-file"), ("paxos-clients-ca", "trusted-ca-file") })
        {
            Assert.Equal(simulation.Secrets.All[secret].Pair()!.Facts.Subject, Assert.Single(simulation.Loaded(setting)).Subject);
        }
    }

    [Fact]
    public void After_the_loss_of_the_clients_CA_applications_see_the_old_certificate_for_a_while()
    {
        var simulation = SecureClusters.Settled();
        simulation.Secrets.All.Remove("paxos-clients-ca");

        simulation.RunWithoutRestart(Reasons.AuthorityChanging);

        Assert.DoesNotContain("paxos-client-tls", simulation.Written());
        Assert.Equal(2, simulation.Secrets.All["paxos-trust"].Bundle("ca.crt").Count);
    }

    [Fact]
    public void An_operator_that_was_away_beyond_the_end_of_the_certificates_renews_all_in_one_pass()
    {
        var simulation = SecureClusters.Settled();
        simulation.Now += TimeSpan.FromDays(100);

        simulation.Expect(Valid, "False", "CertificateEnding");
        Assert.Equal(4, simulation.Plan().Actions.OfType<WriteSecret>().Count());
        simulation.RunWithoutRestart();
        AssertRenewed(simulation);
    }

    [Fact]
    public void New_nodes_get_certificates_and_the_keys_of_former_acceptors_are_deleted()
    {
        var simulation = SecureClusters.Settled();

        simulation.Edit(spec => spec with { Clients = spec.Clients with { Replicas = 2 } });
        simulation.Resize(3);
        simulation.RunTo(1, 2, 3);
        Assert.Equal(8, simulation.Loaded("peer-cert-file").Count);
        simulation.Resize(1);
        simulation.RunTo(1);

        Assert.DoesNotContain("paxos-acceptor3-tls", simulation.Secrets.All.Keys);
    }

    [Fact]
    public void Another_applications_Secret_is_not_overwritten_and_no_pod_is_replaced()
    {
        var simulation = SecureClusters.Settled(new TlsSpec());
        simulation.Secrets.Give("paxos-web", ("password", "theirs"));
        simulation.Edit(spec => spec with { Tls = Optional });

        simulation.Run(passes: 12);

        simulation.Expect("Stalled", "True", "SecretUnusable: Secret/paxos-web exists but does not belong to this cluster");
        Assert.DoesNotContain("paxos-web", simulation.Written());
        Assert.All(simulation.Done, action => Assert.IsType<WriteSecret>(action));
    }

    [Fact]
    public void Without_the_right_to_Secrets_nothing_is_changed()
    {
        var simulation = SecureClusters.Empty(SecureClusters.ByOperator);
        var observed = simulation.Observe();

        var plan = Planner.Plan(simulation.Cluster, observed with { Secrets = observed.Secrets with { Refusal = "no" } }, simulation.Now);

        Assert.Empty(plan.Actions);
        Assert.Equal(Reasons.SecretsForbidden, Assert.Single(plan.Waits).Reason);
    }

    private static void AssertRenewed(SimulatedCluster simulation) => Assert.All(
        simulation.Loaded("cert-file").Concat(simulation.Loaded("peer-cert-file")),
        one => Assert.InRange((one.Validity.NotAfter - simulation.Now).TotalDays, 89, 90));
}
