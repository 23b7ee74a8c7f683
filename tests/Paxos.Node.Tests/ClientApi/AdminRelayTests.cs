using System.Diagnostics;
using System.Text.Json;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Metering;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Observability.Pages;

namespace Paxos.Node.Tests.ClientApi;

public sealed class AdminRelayTests
{
    [Fact]
    public async Task A_member_is_called_at_the_address_that_gossip_reports()
    {
        await using var admin = await FakeAdmin.StartAsync();

        Assert.Equal("{\"name\":\"acceptor1\"}", await Relay("acceptor1", admin.Address).ReadStatusAsync("acceptor1", default));
    }

    [Fact]
    public async Task A_node_returns_its_own_status_without_a_call()
    {
        using var own = JsonDocument.Parse(await Relay("acceptor1", "nowhere:1").ReadStatusAsync("proposer1", default));

        Assert.Equal("proposer1", own.RootElement.GetProperty("name").GetString());
    }

    [Fact]
    public async Task A_member_that_gossip_does_not_know_is_not_found()
    {
        var failure = await Assert.ThrowsAsync<RpcException>(() => Relay("acceptor1", "nowhere:1").ReadStatusAsync("acceptor9", default));

        Assert.Equal(
            (StatusCode.NotFound, "proposer1 knows no member 'acceptor9'."), (failure.StatusCode, failure.Status.Detail));
    }

    [Fact]
    public async Task An_unreachable_member_is_named_with_its_address()
    {
        using var closed = ReservedPort.Refusing();

        var failure = await Assert.ThrowsAsync<RpcException>(
            () => Relay("acceptor1", closed.Endpoint).ReadStatusAsync("acceptor1", default));

        Assert.Equal(StatusCode.Unavailable, failure.StatusCode);
        Assert.StartsWith($"acceptor1 does not respond on {closed.Endpoint}: ", failure.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_that_hangs_causes_a_timeout()
    {
        using var silent = ReservedPort.Silent();
        var clock = Stopwatch.StartNew();

        var failure = await Assert.ThrowsAsync<RpcException>(
            () => Relay("acceptor1", silent.Endpoint).ReadStatusAsync("acceptor1", default));

        Assert.Equal(StatusCode.Unavailable, failure.StatusCode);
        Assert.StartsWith($"acceptor1 does not respond on {silent.Endpoint}: ", failure.Status.Detail, StringComparison.Ordinal);
        Assert.True(clock.Elapsed >= AdminRelay.Timeout * 0.9, $"The relay gave up after only {clock.Elapsed}.");
        TestRun.AssertTookAtMost(AdminRelay.Timeout * 5, clock.Elapsed, "giving up on the member");
    }

    // It waits for seconds, and the limits are upper bounds on wall-clock time.
    [LongFact]
    public async Task A_distant_member_gets_the_time_that_its_round_trips_take()
    {
        await using var admin = await FakeAdmin.StartAsync();
        admin.Delay = AdminRelay.Timeout * 1.1;
        var meters = new NodeMeters();
        meters.ForPeer("far").RecentRoundTrip.Add(TimeSpan.FromSeconds(1));
        var source = Source("far", admin.Address, leader: null);
        var relay = new AdminRelay(source, new([]), Network.Peers.TestDialler.Create(), meters);
        using var members = new MemberCalls(source, relay, TimeProvider.System);
        string[] settings = ["--name", "c", "--role", "client", "--acceptors", "a=127.0.0.1:1", "--advertise-client-urls", "http://c:1"];
        var options = NodeOptionsReader.Read(settings, new Dictionary<string, string>(), out _)!;

        var status = relay.ReadStatusAsync("far", default);
        var report = members.CallAllAsync(_ => true, () => new GetStatusResponse(), (_, call) => AskAsync(call));
        var list = new MemberAttributes(relay, new([]), options, TimeProvider.System).DescribeAsync([new() { Name = "far" }]);

        Assert.Equal(["http://far:2379"], Assert.Single(await list).ClientURLs);
        Assert.Empty((await report).Missing);
        Assert.NotEmpty(await status);

        // The fake has no service for reports, so the query takes its deadline to the admin service.
        AsyncUnaryCall<GetStatusResponse> AskAsync(CallOptions call) => new Admin.AdminClient(admin.Channel).GetStatusAsync(new(), call);
    }

    [Fact]
    public async Task The_leader_transfers_its_leadership_and_its_choice_is_returned()
    {
        await using var admin = await FakeAdmin.StartAsync();

        var moved = await Relay("proposer2", admin.Address, leader: "proposer2").MoveLeaderAsync("proposer3", default);

        Assert.Equal(("proposer2", "proposer3"), moved);
    }

    [Fact]
    public async Task The_leaders_error_is_returned()
    {
        await using var admin = await FakeAdmin.StartAsync();

        var failure = await Assert.ThrowsAsync<RpcException>(
            () => Relay("proposer2", admin.Address, leader: "proposer2").MoveLeaderAsync("", default));

        Assert.Equal((StatusCode.FailedPrecondition, "nobody can"), (failure.StatusCode, failure.Status.Detail));
    }

    [Fact]
    public async Task Without_a_leader_no_leadership_can_be_transferred()
    {
        var failure = await Assert.ThrowsAsync<RpcException>(() => Relay("proposer2", "nowhere:1").MoveLeaderAsync("", default));

        Assert.Equal(StatusCode.FailedPrecondition, failure.StatusCode);
    }

    [Theory]
    [InlineData("")]
    [InlineData("a b")]
    [InlineData("../etc")]
    public async Task An_invalid_member_name_is_refused_without_a_call(string name)
    {
        var service = new ClientNodeService(
            Source("acceptor1", "nowhere:1", null), new ResponseLog(), Relay("acceptor1", "nowhere:1"), new(TimeProvider.System));

        var failure = await Assert.ThrowsAsync<RpcException>(() => service.MemberStatus(new MemberStatusRequest { Name = name }, null!));

        Assert.Equal(StatusCode.InvalidArgument, failure.StatusCode);
        Assert.Contains($"It is \"{name}\".", failure.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invalid_target_name_is_refused_without_a_call()
    {
        var service = new ClientNodeService(
            Source("acceptor1", "nowhere:1", null), new ResponseLog(), Relay("acceptor1", "nowhere:1"), new(TimeProvider.System));

        var failure = await Assert.ThrowsAsync<RpcException>(() => service.MoveLeader(new MoveLeaderRequest { Target = "a b" }, null!));

        Assert.Equal(StatusCode.InvalidArgument, failure.StatusCode);
    }

    private static AdminRelay Relay(string member, string address, string? leader = null) =>
        new(Source(member, address, leader), new([]), Network.Peers.TestDialler.Create(), new NodeMeters());

    // The relay runs on proposer1, and gossip knows one other member.
    private static FakeSource Source(string member, string address, string? leader) => new(StatusSamples.Everything with
    {
        Leader = leader,
        Members = [StatusSamples.Everything.Members[0] with { Name = member, PeerAddress = address }],
    });

    private sealed class FakeSource(NodeStatus status) : INodeStatusSource
    {
        public NodeStatus Current => status;
    }

    // Another node's admin service.
    private sealed class FakeAdmin : Admin.AdminBase, IAsyncDisposable
    {
        private WebApplication? application;

        public string Address { get; private set; } = "";

        public GrpcChannel Channel => field ??= GrpcChannel.ForAddress($"http://{Address}");

        /// <summary>Simulates the link to a distant member, which also reports its client URL.</summary>
        public TimeSpan Delay { get; set; }

        public static async Task<FakeAdmin> StartAsync()
        {
            var admin = new FakeAdmin();
            var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
            builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
                kestrel.Listen(System.Net.IPAddress.Loopback, 0, listen => listen.Protocols = HttpProtocols.Http2));
            builder.Services.AddRouting();
            builder.Services.AddLogging();
            builder.Services.AddGrpc();
            builder.Services.AddSingleton(admin);
            var application = builder.Build();
            application.UseRouting();
            application.MapGrpcService<FakeAdmin>();
            await application.StartAsync();
            admin.application = application;
            admin.Address = new Uri(
                application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single()).Authority;
            return admin;
        }

        public override async Task<GetStatusResponse> GetStatus(GetStatusRequest request, ServerCallContext context)
        {
            await Task.Delay(Delay, context.CancellationToken);
            var distant = StatusSamples.Everything with { ClientUrls = ["http://far:2379"] };
            return new() { Json = Delay > TimeSpan.Zero ? distant.ToJson() : """{"name":"acceptor1"}""" };
        }

        public override Task<HandOverResponse> HandOver(HandOverRequest request, ServerCallContext context) => request.Pin
            ? Task.FromResult(new HandOverResponse { Target = request.Target })
            : throw new RpcException(new Status(StatusCode.FailedPrecondition, "nobody can"));

        public async ValueTask DisposeAsync()
        {
            Channel.Dispose();
            await application!.StopAsync();
            await application.DisposeAsync();
        }
    }
}
