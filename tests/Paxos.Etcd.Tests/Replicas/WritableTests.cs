using System.Net;
using System.Net.Sockets;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Etcd.Tests.Transcripts;
using Paxos.Processes;
using Wire = Paxos.Node.Protos.Etcd;

namespace Paxos.Etcd.Tests.Replicas;

/// <summary><c>/readyz/writable</c>, and the sample's HAProxy that routes by it.</summary>
public sealed class WritableTests
{
    private const string Writable = "/readyz/writable";
    private const string EvenIfFull = $"{Writable}?exclude=NOSPACE";

    [Fact]
    public async Task Every_node_follows_a_switch_at_once_and_without_a_login()
    {
        await using PaxosSite east = new(nodes: 3), west = new();
        await east.StartAsync();
        await east.EnableUsersAsync();
        east.SetSourceLogin("root", "top");
        await east.RestartAsync();
        west.SetSourceLogin("root", "top");
        await west.ReplicateAsync(east);
        await AssertPassesAsync(east);
        await AssertFailsAsync(west, "Standby");
        await AssertPassesAsync(west, "/readyz");

        await west.RunAsync("replica fence --yes");
        await AssertFailsAsync(east, "Switching");
        await AssertFailsAsync(west, "Switching");

        await west.RunAsync("replica fence --undo --yes");
        await AssertPassesAsync(east);

        await west.RunAsync("replica fence --yes", "replica promote --yes");
        await AssertPassesAsync(west);
        await AssertFailsAsync(east, "Switching|Standby");
    }

    [Fact]
    public async Task A_writer_follows_an_address_that_moves_without_closing_connections()
    {
        await using PaxosSite east = new(), west = new();
        await east.StartAsync();
        await west.ReplicateAsync(east);
        var target = east;
        using var handler = new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, _) => new(Connect()) };
        using var channel = GrpcChannel.ForAddress("http://store", new() { HttpHandler = handler });
        Assert.True(await TryPutAsync());

        await west.RunAsync("replica switchover --yes");
        target = west;

        await Wait.UntilAsync("the writer reaches the new primary", TryPutAsync);

        Stream Connect() => new TcpClient("127.0.0.1", target.Ports[0]).GetStream();

        async Task<bool> TryPutAsync()
        {
            try
            {
                await new Wire.KV.KVClient(channel).PutAsync(new() { Key = ByteString.CopyFromUtf8("colour") });
                return true;
            }
            catch (RpcException refusal) when (refusal.StatusCode == StatusCode.FailedPrecondition)
            {
                return false;
            }
        }
    }

    [Theory]
    [InlineData("PAXOS_REPLICA_OF")]
    [InlineData("PAXOS_RESTORE_FROM")]
    public async Task A_blank_cluster_that_waits_for_its_data_is_not_writable(string setting)
    {
        await using var site = new PaxosSite();
        var archive = Directory.CreateDirectory($"{site.Folder}/archive").FullName;
        site.Variables[setting] = setting == "PAXOS_REPLICA_OF" ? $"http://127.0.0.1:{FreePorts.Take()}" : archive;

        site.Cluster.StartMissing();

        await site.UntilRefusesAsync("status --timeout 3s", "serves nobody");
        await AssertFailsAsync(site, "accepts no requests");
    }

    [LongFact]
    public async Task A_primary_without_a_quorum_is_not_writable()
    {
        await using var site = new PaxosSite(nodes: 3);
        await site.StartAsync();
        await site.RunAsync("put colour green");

        await Task.WhenAll(site.Cluster.Nodes.Skip(1).Select(node => node.KillAsync()));

        await AssertResponseAsync(site.Ports[0], Writable, HttpStatusCode.ServiceUnavailable, "etcdserver");
    }

    [Fact]
    public async Task HAProxy_moves_a_watch_from_etcd_to_a_node_with_its_command_line()
    {
        await using var etcd = new EtcdSite();
        await using var replica = new EtcdSite(command: ["env", $"PAXOS_REPLICA_OF={etcd.Urls}", .. EtcdMember.NodeCommand]);
        await etcd.StartAsync();
        await replica.StartAsync();
        await replica.RunAsync("replica status --wait 50s");
        await using var balancer = new LoadBalancer(replica, etcd: etcd);
        await balancer.UntilLoggedAsync("east1 is DOWN.*503");
        var watch = new Etcdctl().RunAsync(["--endpoints", balancer.Urls, "watch", "colour", "--rev=1"], input: "", lines: 6);
        await balancer.RunAsync("put colour green");

        await replica.RunAsync("replica fence --yes");
        await balancer.UntilLoggedAsync("etcd1 is DOWN.*503");
        await etcd.KillAsync();
        await replica.RunAsync("replica promote --yes");

        await balancer.UntilLoggedAsync("east1 is UP");
        await balancer.RunAsync("put colour red");
        Assert.Equal("PUT\ncolour\ngreen\nPUT\ncolour\nred\n", (await watch).Output);
    }

    [Fact]
    public async Task HAProxy_checks_a_port_that_demands_certificates()
    {
        await using var site = new PaxosSite(hasTls: true);
        await site.StartAsync();
        await site.EnableUsersAsync();
        await site.KillAsync();
        await using var balancer = new LoadBalancer(site);
        await balancer.UntilLoggedAsync("east1 is DOWN");

        await site.StartAsync();

        await balancer.UntilLoggedAsync("east1 is UP.*200");
        await balancer.RunAsync("put colour green");
    }

    [Fact]
    public async Task Alarms_fail_the_check_and_only_a_full_store_can_be_excluded()
    {
        await using var site = new PaxosSite();
        await site.StartAsync();
        var maintenance = new Wire.Maintenance.MaintenanceClient(site.Cluster.Clients[0].Channel);

        await RaiseAsync(Wire.AlarmType.Nospace);
        await AssertFailsAsync(site, "NOSPACE");
        await AssertPassesAsync(site, EvenIfFull);

        await RaiseAsync(Wire.AlarmType.Corrupt);
        await AssertFailsAsync(site, "CORRUPT", $"{EvenIfFull}&exclude=CORRUPT&exclude=writable");

        await site.RunAsync("alarm disarm");
        await AssertPassesAsync(site);

        async Task RaiseAsync(Wire.AlarmType alarm) =>
            await maintenance.AlarmAsync(new() { Action = Wire.AlarmRequest.Types.AlarmAction.Activate, Alarm = alarm });
    }

    internal static Task AssertFailsAsync(Site site, string pattern, string path = Writable) =>
        Task.WhenAll(site.Ports.Select(port => AssertResponseAsync(port, path, HttpStatusCode.ServiceUnavailable, pattern)));

    private static Task AssertPassesAsync(Site site, string path = Writable) =>
        Task.WhenAll(site.Ports.Select(port => AssertResponseAsync(port, path, HttpStatusCode.OK, "^ok$")));

    private static async Task AssertResponseAsync(int port, string path, HttpStatusCode status, string pattern)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var response = await http.GetAsync($"http://127.0.0.1:{port}{path}");
        Assert.Matches(pattern, await response.Content.ReadAsStringAsync());
        Assert.Equal(status, response.StatusCode);
    }
}
