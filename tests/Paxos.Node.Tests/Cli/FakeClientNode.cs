using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Paxos.Node.Tests.Cli;

/// <summary>
/// A client node without a cluster behind it: gRPC on a free loopback port, serving from <see cref="FakeStore"/>.
/// </summary>
public sealed class FakeClientNode : IAsyncDisposable
{
    private readonly WebApplication application;

    private FakeClientNode(WebApplication application, FakeStore store)
    {
        this.application = application;
        Store = store;
        var addresses = application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!;
        Port = new Uri(addresses.Addresses.Single()).Port;
    }

    public FakeStore Store { get; }

    public int Port { get; }

    public string Endpoint => $"127.0.0.1:{Port}";

    public static async Task<FakeClientNode> StartAsync(
        HttpProtocols protocols = HttpProtocols.Http2, FakeStore? store = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel =>
            kestrel.Listen(System.Net.IPAddress.Loopback, 0, listen => listen.Protocols = protocols));
        store ??= new FakeStore();
        builder.Services.AddGrpc();
        builder.Services.AddSingleton(store);
        builder.Services.AddSingleton(store.Acceptors);
        builder.Services.AddSingleton(store.Replica);
        builder.Services.AddSingleton<FakeStoreService>();
        builder.Services.AddSingleton<FakeNodeService>();
        builder.Services.AddSingleton<FakeEtcdKeys>();
        builder.Services.AddSingleton<FakeWatches>();
        builder.Services.AddSingleton<FakeLeases>();
        builder.Services.AddSingleton<FakeMaintenance>();
        var application = builder.Build();
        application.MapGrpcService<FakeStoreService>();
        application.MapGrpcService<FakeNodeService>();
        application.MapGrpcService<FakeEtcdKeys>();
        application.MapGrpcService<FakeWatches>();
        application.MapGrpcService<FakeLeases>();
        application.MapGrpcService<FakeMaintenance>();
        application.MapGrpcService<FakeAcceptors>();
        application.MapGrpcService<FakeReplica>();
        await application.StartAsync();
        return new FakeClientNode(application, store);
    }

    public ValueTask DisposeAsync() => application.DisposeAsync();
}
