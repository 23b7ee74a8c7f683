using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Consensus.Reports;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd.Responses;
using Paxos.Node.ClientApi.OwnApi;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Node.Network.Connections;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Tests.Observability.Pages;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.ClientApi;

/// <summary>The client port, served by Kestrel. A thread replaces the client role and returns the test's responses.</summary>
internal sealed class ClientPort : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly GrpcChannel channel;
    private readonly FakeClientRole role;

    private ClientPort(WebApplication app, Func<ClientRequest, ClientResponse> answer)
    {
        this.app = app;
        Address = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single();
        channel = GrpcChannel.ForAddress(Address);
        Store = new Protos.Store.StoreClient(channel);
        role = new FakeClientRole(app.Services, request => [answer(request)]);
    }

    public string Address { get; }

    public Protos.Store.StoreClient Store { get; }

    public ClientRequests Requests => app.Services.GetRequiredService<ClientRequests>();

    public NodeGate Node => app.Services.GetRequiredService<NodeGate>();

    public ResponseLog Responses => app.Services.GetRequiredService<ResponseLog>();

    public static async Task<ClientPort> StartAsync(Func<ClientRequest, ClientResponse> answer, int connectionsMax = 10_000)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(System.Net.IPAddress.Loopback, 0, listen =>
        {
            listen.Protocols = HttpProtocols.Http2;
            listen.Use(new ConnectionLimit(connectionsMax).Wrap);
        }));
        builder.Services.AddRouting();
        builder.Services.AddLogging();
        builder.Services.AddGrpc(grpc => grpc.MaxReceiveMessageSize = NodePorts.RequestBytesMax);
        builder.Services.AddSingleton(new Inbox(Inbox.EnvelopesMax, Inbox.BytesMax));
        builder.Services.AddSingleton(TimeProvider.System);
        RequestStages.Register(builder.Services, "c1");
        builder.Services.AddSingleton<INodeStatusSource>(new FakeStatusSource(StatusSamples.Everything));
        builder.Services.AddSingleton<WriteGate>().AddSingleton<KnownAccess>().AddSingleton<AuditLog>().AddSingleton<CallAudit>();
        builder.Services.AddSingleton(MemoryShares.For(new MemoryLimit(256 << 20, MemorySource.Setting), [Role.Client]));
        builder.Services.AddSingleton<ResponseBudget>().AddSingleton<WholeRanges>();
        builder.Services.AddSingleton<LogThrottle>();
        builder.Services.AddSingleton<SlowCallers>();
        builder.Services.AddSingleton<StoreService>();
        var app = builder.Build();
        app.UseRouting();
        app.MapGrpcService<StoreService>();
        await app.StartAsync();
        return new ClientPort(app, answer);
    }

    public void SetHealth(ClusterHealth health) =>
        ((FakeStatusSource)app.Services.GetRequiredService<INodeStatusSource>()).Current =
            StatusSamples.Everything with { Assessment = new(NodeCondition.Ready, "", health) };

    public async ValueTask DisposeAsync()
    {
        role.Dispose();
        channel.Dispose();
        await app.DisposeAsync();
    }
}
