using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What applications of a source need at its replica.</summary>
public sealed class InheritanceTests
{
    private static readonly AuthSpec Users = new() { Users = [new() { Name = "billing" }] };

    private readonly SimulatedCluster source = SecureClusters.Empty(SecureClusters.ByOperator);
    private readonly SimulatedCluster heir = SecureClusters.Empty(SecureClusters.ByOperator);

    public InheritanceTests()
    {
        source.Cluster = source.Cluster with { Metadata = source.Cluster.Metadata with { Name = "old" } };
        source.Edit(spec => spec with { Auth = Users });
        source.Run();
        heir.Edit(spec => spec with { Auth = Users, Version = "0.8.0", ReplicaOf = new() { Endpoints = ["https://old-client:6001"] } });
        heir.Replicas["client1"] = ReplicaTests.Streaming;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_replica_accepts_the_Secret_of_its_predecessor_at_that_address(bool existedBefore)
    {
        if (existedBefore)
        {
            heir.Run();
        }

        Inherit();

        var login = source.Secrets.All["old-user-billing"];
        var server = heir.Loaded("cert-file").Single(it => it.Profile.Hosts.Contains(login.Text("host")));
        Assert.True(server.IsIssuedBy(login.Text("ca.crt")!, ""));
        Assert.Equal(login.Password(), LoginAt(heir).Password());
    }

    [Fact]
    public void A_replica_follows_a_new_CA_and_a_primary_does_not()
    {
        Inherit();
        RotateSource("clients,drop,2026-01-01");
        Assert.Equal(LoginAt(source).Text("ca.crt"), LoginAt(heir).Text("ca.crt"));

        Promote();
        RotateSource("clients,drop,2026-01-02");

        Assert.NotEqual(LoginAt(source).Text("ca.crt"), LoginAt(heir).Text("ca.crt"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_the_objects_of_a_deleted_predecessor_are_replaced(bool exists)
    {
        Inherit();
        Promote();
        heir.Secrets.All.Remove("old-user-billing");
        var observed = heir.Observe() with { PredecessorServices = exists ? [source.Find<V1Service>("old-peers")] : [] };

        var actions = Operator.Planning.Planner.Plan(heir.Cluster, observed, heir.Now).Actions;

        Assert.Equal(exists ? [] : ["Service/old-client", "Secret/old-user-billing"], actions.Select(action => action.Subject));
    }

    [Fact]
    public void A_predecessor_whose_resource_exists_keeps_its_names_while_it_has_no_Services()
    {
        Inherit();
        Promote();
        heir.Neighbours = [source.Cluster];
        heir.PredecessorServices = [];

        Assert.DoesNotContain(heir.Plan().Actions, action => action.Subject == "Service/old-client");
    }

    [Fact]
    public void A_password_that_is_revoked_at_the_primary_is_not_inherited_again()
    {
        Inherit();
        Promote();
        heir.Run();

        heir.Secrets.All.Remove(heir.Secrets.Names.OfUser("billing"));
        heir.Run();

        Assert.NotEqual(LoginAt(source).Password(), LoginAt(heir).Password());
    }

    [Fact]
    public void A_given_client_CA_is_trusted_for_logins_only_and_outlasts_its_Secret()
    {
        var authority = LoginAt(source).Bundle("ca.crt").Single();
        heir.Secrets.Give("etcd-ca", ("ca.crt", authority.Pem));
        heir.Edit(spec => spec with { Tls = spec.Tls with { ClientCaSecret = "etcd-ca" } });
        heir.Run();
        heir.Secrets.All.Remove("etcd-ca");
        heir.Run();

        Assert.True(heir.Loaded("trusted-ca-file").Has(authority));
        Assert.False(heir.Loaded("peer-trusted-ca-file").Concat(LoginAt(heir).Bundle("ca.crt")).Has(authority));
        Assert.Contains(heir.Plan().Advice, advice => advice.Reason == Reasons.InheritanceIncomplete);
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("replicator", false)]
    public void A_new_replica_keeps_the_password_of_root_if_it_logs_in_with_it(string? user, bool keeps)
    {
        heir.Secrets.Give("login", ("password", "known"));
        heir.Edit(spec => spec with
        {
            Auth = Users with { Enabled = true },
            ReplicaOf = spec.ReplicaOf! with { User = user, PasswordSecret = new() { Name = "login" } },
        });
        heir.Run();

        Assert.Equal(keeps, heir.Secrets.All[heir.Secrets.Names.Root].Password() == "known");
    }

    private static StoredSecret LoginAt(SimulatedCluster cluster) => cluster.Secrets.All[cluster.Secrets.Names.OfUser("billing")];

    private void Promote() => heir.Replicas["client1"] = ReplicaTests.Streaming with { ReadOnly = false, State = "Primary" };

    private void RotateSource(string request)
    {
        source.AskForAuthority(request);
        source.Run();
        Inherit();
    }

    private void Inherit()
    {
        foreach (var (name, secret) in source.Secrets.All)
        {
            heir.Secrets.All[name] = secret;
        }

        heir.PredecessorServices = [.. source.Objects.OfType<V1Service>()];
        heir.Edit(spec => spec with { InheritFrom = ["old"] });
        heir.Secrets.AllowsGap = true;
        heir.Run();
    }
}
