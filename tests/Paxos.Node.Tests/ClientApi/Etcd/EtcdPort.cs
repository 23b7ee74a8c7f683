using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Paxos.Consensus.Reports;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Http;
using Paxos.Node.ClientApi.OwnApi;
using Paxos.Node.ClientApi.Reconfiguring;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Node.Network;
using Paxos.Node.Network.Connections;
using Paxos.Node.Network.Peers;
using Paxos.Node.Observability.Pages;
using Paxos.Node.Protos.Etcd;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Node.Tests.Observability.Pages;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>etcd's API as Kestrel serves it, in front of one store in memory.</summary>
internal sealed class EtcdPort : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly FakeClientRole thread;

    private EtcdPort(WebApplication app, StoreRole role)
    {
        this.app = app;
        Role = role;
        Address = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses
            .Single(address => address.Contains("127.0.0.1", StringComparison.Ordinal));
        Channel = GrpcChannel.ForAddress(Address, new GrpcChannelOptions { MaxReceiveMessageSize = null });
        thread = new FakeClientRole(app.Services, Role.Take);
    }

    public StoreRole Role { get; }

    public string Address { get; }

    public GrpcChannel Channel { get; }

    public KV.KVClient Kv => new(Channel);

    public Lease.LeaseClient Lease => new(Channel);

    public Maintenance.MaintenanceClient Maintenance => new(Channel);

    public LeaderRequirement Leaders => app.Services.GetRequiredService<LeaderRequirement>();

    public FakeStatusSource Reports => (FakeStatusSource)app.Services.GetRequiredService<INodeStatusSource>();

    public IServiceProvider Services => app.Services;

    public IEndpointRouteBuilder Routes => app;

    /// <summary>Starts the server.</summary>
    /// <param name="quotaMebibytes">How large the store may grow; 0: unlimited.</param>
    /// <param name="settings">Further settings of the node.</param>
    public static Task<EtcdPort> StartAsync(int quotaMebibytes = 0, params string[] settings) =>
        StartAsync(_ => { }, quotaMebibytes, settings);

    /// <param name="replace">Replaces services of the node.</param>
    public static async Task<EtcdPort> StartAsync(Action<IServiceCollection> replace, int quotaMebibytes = 0, params string[] settings)
    {
        string[] needed =
        [
            "--name", "client1", "--role", "client", "--acceptors", "a1=127.0.0.1:1", "--quota-mebibytes", $"{quotaMebibytes}", .. settings,
        ];
        var options = NodeOptionsReader.Read(needed, new Dictionary<string, string>(), out var mistakes);
        Assert.Empty(mistakes);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            NodePorts.ConfigureAll(kestrel);
            kestrel.Limits.Http2.InitialStreamWindowSize = NodePorts.CallWindowBytes;
            kestrel.Listen(HttpVersionRouter.EndPoint, listen => listen.Protocols = HttpProtocols.Http1);
            kestrel.Listen(System.Net.IPAddress.Loopback, 0, listen =>
            {
                listen.Protocols = HttpProtocols.Http2;
                listen.Use(CallerConnection.Wrap);
                listen.Use(kestrel.ApplicationServices.GetRequiredService<HttpVersionRouter>().Wrap);
            });
        });
        var services = builder.Services;
        services.AddRouting();
        services.AddSingleton(provider => new AcceptorsRequests(provider.GetRequiredService<Inbox>(), proposer: null));
        services.AddSingleton<AcceptorsService>();
        services.AddLogging(logging => logging.AddSimpleConsole().SetMinimumLevel(LogLevel.Critical));
        services.AddSingleton<ConsoleLog>();
        services.AddSingleton<LogThrottle>();
        services.AddSingleton<AuditLog>();
        services.AddSingleton<NodeMeters>();
        services.AddSingleton(new AddressBook([]));
        services.AddSingleton(options!);
        services.AddSingleton(TimeProvider.System);
        services.AddSingleton(new Inbox(Inbox.EnvelopesMax, Inbox.BytesMax));
        RequestStages.Register(services, "client1");
        services.AddSingleton<NodeFailure>();
        services.AddSingleton(Tests.Network.Peers.TestDialler.Create());
        services.AddSingleton<AdminRelay>();
        services.AddSingleton<MemberCalls>();
        services.AddSingleton<INodeStatusSource>(new FakeStatusSource(StatusSamples.Everything with { Name = "client1" }));
        services.AddSingleton(new LogRing(new LogRingOptions(), TimeProvider.System));
        services.AddSingleton<EventCounters>();
        services.AddSingleton<SlowCallLog>();
        services.AddFlowControl(options!);
        services.AddEtcd(options!);
        services.AddClientPortHttp();
        services.AddSingleton(MemoryShares.For(new MemoryLimit(options!.MemoryBytes ?? (1L << 30), MemorySource.Setting), options.Roles));
        replace(services);
        var app = builder.Build();
        app.UseFastPaths(options);
        app.UseRouting();
        app.MapEtcd(new ServedPorts());
        app.MapGrpcService<StoreService>();
        ClientPortPages.Map(app, new ServedPorts());
        JsonGateway.Map(app, new ServedPorts());
        await app.StartAsync();
        return new EtcdPort(app, new StoreRole());
    }

    public static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);

    public async Task PutAsync(string key, string value) =>
        await Kv.PutAsync(new PutRequest { Key = Bytes(key), Value = Bytes(value) });

    /// <summary>Waits until there are <paramref name="count"/> keys with a prefix.</summary>
    public Task UntilKeysAsync(string prefix, long count) => Wait.UntilAsync($"{count} keys begin with {prefix}", async () =>
    {
        var range = new RangeRequest { Key = Bytes(prefix), RangeEnd = Bytes($"{prefix[..^1]}{(char)(prefix[^1] + 1)}"), CountOnly = true };
        return (await Kv.RangeAsync(range)).Count == count;
    });

    /// <summary>Waits until changes of a key cause no queries for the next change.</summary>
    public Task UntilNobodyWatchesAsync(string key) => Wait.UntilAsync($"nobody watches {key}", async () =>
    {
        const int changes = 10;
        var queries = Role.WatchQueries;
        for (var change = 0; change < changes; change++)
        {
            await PutAsync(key, string.Empty);
        }

        return Role.WatchQueries == queries;
    });

    /// <summary>Puts until the store refuses, and returns the status.</summary>
    public async Task<Status> UntilRefusedAsync(PutRequest put)
    {
        var status = Status.DefaultSuccess;
        await Wait.UntilAsync("a put is refused", async () =>
        {
            try
            {
                await Kv.PutAsync(put);
                return false;
            }
            catch (RpcException failure)
            {
                status = failure.Status;
                return true;
            }
        });
        return status;
    }

    public void CutOff() => Leaders.Follow(StatusSamples.Ready with { IsCutOff = true });

    /// <summary>Opens a stream of watches.</summary>
    public WatchCaller Watch(params (string Name, string Value)[] metadata) => new(new Watch.WatchClient(Channel), metadata);

    public async ValueTask DisposeAsync()
    {
        thread.Dispose();
        Channel.Dispose();
        await app.DisposeAsync();
    }
}
