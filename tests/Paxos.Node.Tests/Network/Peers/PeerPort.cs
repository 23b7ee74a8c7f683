using System.Net;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;

namespace Paxos.Node.Tests.Network.Peers;

/// <summary>The peer port of a process named <c>a1</c> by default, served by Kestrel. The test reads the inbox.</summary>
internal sealed class PeerPort : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly GrpcChannel channel;

    private PeerPort(WebApplication app, Inbox inbox)
    {
        this.app = app;
        Inbox = inbox;
        Address = new Uri(app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single())
            .Authority;
        channel = GrpcChannel.ForAddress($"http://{Address}");
        Client = new Peer.PeerClient(channel);
    }

    public Inbox Inbox { get; }

    public string Address { get; }

    public Peer.PeerClient Client { get; }

    public AddressBook Addresses => app.Services.GetRequiredService<AddressBook>();

    public ClusterIdFilter ClusterIdFilter => app.Services.GetRequiredService<ClusterIdFilter>();

    public PeerEvents Events => app.Services.GetRequiredService<PeerEvents>();

    public static async Task<PeerPort> StartAsync(int envelopesMax = 1_000, string name = "a1", IPEndPoint? endpoint = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        var inbox = new Inbox(envelopesMax, Inbox.BytesMax);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(
            endpoint ?? new(IPAddress.Loopback, 0), listen => listen.Protocols = HttpProtocols.Http2));
        builder.Services.AddRouting();
        builder.Services.AddLogging();
        builder.Services.AddGrpc(grpc => grpc.MaxReceiveMessageSize = WireMapping.FrameBytesMax);
        builder.Services.AddSingleton(inbox);
        builder.Services.AddSingleton(TimeProvider.System);
        builder.Services.AddSingleton<LogThrottle>();
        builder.Services.AddSingleton<AuditLog>();
        builder.Services.AddSingleton<NodeMeters>();
        builder.Services.AddSingleton<EventCounters>();
        builder.Services.AddSingleton(new AddressBook([]));
        builder.Services.AddSingleton(new NodeIdentity(name, "127.0.0.1:1"));
        builder.Services.AddSingleton<IReadOnlyList<NodeId>>([new NodeId(name, Role.Acceptor)]);
        builder.Services.AddSingleton<PeerEvents>();
        builder.Services.AddSingleton<ClusterIdFilter>().AddSingleton<FormerCluster>();
        builder.Services.AddSingleton<SenderRegistry>();
        builder.Services.AddSingleton<LinkClock>().AddSingleton<PeerBacklogs>();
        builder.Services.AddSingleton<PeerService>();
        var app = builder.Build();
        app.UseRouting();
        app.MapGrpcService<PeerService>();
        await app.StartAsync();
        return new PeerPort(app, inbox);
    }

    /// <summary>Links of a process named <paramref name="name"/> that know this port as <c>a1</c>.</summary>
    public PeerLinks LinksOf(string name, Action<string>? onLost = null, Action<string>? onDuplicateName = null)
    {
        var addresses = new AddressBook([]);
        addresses.Update("a1", Address, AddressSource.Frame);
        return new PeerLinks(
            ContextOf(name, addresses) with { OnLost = onLost ?? (_ => { }), OnDuplicateName = onDuplicateName ?? (_ => { }) });
    }

    public static LinkContext ContextOf(string name, AddressBook addresses) => new(
        new NodeIdentity(name, "127.0.0.1:2"),
        addresses,
        TestDialler.Create(),
        new PeerRefusals(TimeProvider.System),
        _ => { },
        _ => { },
        bug => throw new InvalidOperationException("Unexpected exception in a link.", bug),
        TimeProvider.System,
        new NodeMeters(),
        new LogThrottle(TimeProvider.System),
        NullLogger<PeerLink>.Instance);

    /// <summary>Waits for messages; fails after a few seconds without any.</summary>
    public IReadOnlyList<Envelope> Take()
    {
        var taken = new List<Envelope>();
        Inbox.Take(taken, 100);
        for (var attempt = 0; attempt < 10 && taken.Count == 0; attempt++)
        {
            Inbox.Wait(TimeSpan.FromSeconds(1));
            Inbox.Take(taken, 100);
        }

        Assert.NotEmpty(taken);
        return taken;
    }

    public Task StopAsync() => app.StopAsync();

    public async ValueTask DisposeAsync()
    {
        channel.Dispose();
        await app.DisposeAsync();
    }
}
