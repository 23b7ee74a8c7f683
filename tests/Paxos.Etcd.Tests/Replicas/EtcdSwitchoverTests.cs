using Grpc.Core;
using Paxos.Etcd.Tests.Lifecycle;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary>The rehearsal, the deadline and the promotion, with a real etcd.</summary>
public sealed class EtcdSwitchoverTests : ReplicaOfEtcd
{
    [Fact]
    public async Task A_switchover_is_undone_unless_etcd_is_stopped_in_time()
    {
        await Replica.ReplicateAsync(Source);

        await Replica.AssertRefusesAsync("replica switchover --yes --timeout 5s", "abandoned: .* within 5 s");
        await Source.RunAsync("put colour red");
        await Replica.RunAsync($"replica switchover --yes --stop-command \"kill -KILL {Source.ProcessIds}\"", "put after switch");

        Assert.Equal("red", await Replica.GetAsync("colour"));
    }

    [LongFact]
    public async Task A_switchover_waits_while_a_stopping_etcd_renews_leases()
    {
        using var channel = Source.OpenChannel();
        var leases = new Lease.LeaseClient(channel);
        var renewal = new LeaseKeepAliveRequest { ID = (await leases.LeaseGrantAsync(new() { TTL = 600 })).ID };
        using var holder = leases.LeaseKeepAlive();
        await Replica.ReplicateAsync(Source);
        await RenewAsync();

        await Replica.RunAsync($"replica switchover --yes --stop-command \"kill -TERM {Source.ProcessIds}\"");

        Assert.True(await Record.ExceptionAsync(RenewAsync) is RpcException or IOException, "etcd still renews the lease.");

        async Task RenewAsync()
        {
            await holder.RequestStream.WriteAsync(renewal);
            Assert.True(await holder.ResponseStream.MoveNext());
        }
    }

    [Fact]
    public async Task A_stop_command_that_fails_ends_the_fence_before_the_deadline()
    {
        await Replica.ReplicateAsync(Source);

        await Replica.AssertRefusesAsync("replica switchover --yes --timeout 1h --stop-command false", "etcd still responds");

        await Source.RunAsync("put colour red");
    }

    [Fact]
    public async Task A_fence_is_lifted_at_a_member_if_the_settings_lead_to_none()
    {
        using var balancer = new Link(Source.Ports, isCut: false);
        Replica.Variables["PAXOS_REPLICA_OF"] = balancer.Urls;
        await Replica.StartAsync();
        await Replica.RunAsync("replica status --wait 50s", "replica fence --yes");
        balancer.SetCut(isCut: true);

        await Replica.RunAsync("replica fence --undo --yes");

        await Source.RunAsync("put colour red");
    }

    [Fact]
    public async Task A_replica_without_certificates_or_users_serves_nobody_for_an_etcd_that_demands_one()
    {
        await using var guarded = new EtcdSite(hasTls: true);
        await guarded.StartAsync();
        await guarded.RunAsync("put secret 1");

        await Replica.ReplicateAsync(guarded);

        await Replica.AssertRefusesAsync("get secret --consistency s --timeout 2s", "shows its source a certificate");
        await Replica.AssertRefusesAsync("replica fence --yes --timeout 2s", "shows its source a certificate");
        await guarded.RunAsync("put secret 2");
    }

    [Fact]
    public async Task A_fence_that_was_lifted_unseen_is_not_confirmed()
    {
        using var link = new Link(Source.Ports, isCut: false);
        Replica.Variables["PAXOS_REPLICA_OF"] = link.Urls;
        await Replica.StartAsync();
        await Replica.RunAsync("replica status --wait 50s", "replica fence --yes");
        link.SetCut(isCut: true);
        await Source.RunAsync("alarm disarm", "put colour red");

        await Replica.AssertRefusesAsync("replica fence --yes", "cannot be asked");
        await Replica.AssertRefusesAsync("get colour --timeout 2s", "needs its source");
        await Source.KillAsync();
        await Replica.AssertRefusesAsync("replica promote --yes --source-revision 3", "the replica has revision 2");
    }

    [Fact]
    public async Task An_etcd_with_another_alarm_is_not_fenced()
    {
        using var channel = Source.OpenChannel();
        await Replica.ReplicateAsync(Source);

        await new Maintenance.MaintenanceClient(channel).AlarmAsync(
            new() { Action = AlarmRequest.Types.AlarmAction.Activate, Alarm = AlarmType.Nospace, MemberID = 1 });

        await Replica.AssertRefusesAsync("replica fence --yes", "NOSPACE");
        Assert.Matches("CAN FENCE +no: .*NOSPACE", await Replica.RunAsync("replica status"));
    }

    [Fact]
    public async Task A_learner_must_respond_before_the_fence_and_stop_before_the_promotion()
    {
        await using var learner = new EtcdSite(prefix: "learner");
        await learner.JoinAsLearnerAsync(Source);
        await Replica.ReplicateAsync(Source);
        await learner.KillAsync();

        await Replica.AssertRefusesAsync("replica fence --yes", $"does not respond at {learner.Urls}");
        await learner.StartLearnerAsync(Source);
        await Replica.RunAsync("replica fence --yes");
        await Source.KillAsync();
        await Replica.AssertRefusesAsync("replica promote --yes", $"still responds at {learner.Urls}");
        await learner.KillAsync();
        await Replica.RunAsync("replica promote --yes", "put after switch");
    }

    [LongFact]
    public async Task A_replica_outlives_the_member_that_its_setting_names()
    {
        await using var three = new EtcdSite(members: 3);
        await three.StartAsync();
        Replica.Variables["PAXOS_REPLICA_OF"] = three.Urls.Split(',')[0];
        await Replica.StartAsync();
        await Replica.UntilRefusesAsync("put a 0", $"{three.Ports[2]}");

        await three.KillAsync(0);
        await three.UntilSucceedsAsync("put a 1");
        await Replica.RestartAsync();

        await Replica.UntilSucceedsAsync("get a");
        Assert.Equal("1", await Replica.GetAsync("a"));
    }
}
