using Microsoft.Extensions.Logging.Abstractions;
using Paxos.Api.Network;
using Paxos.Node.Network.Peers;
using Paxos.Node.Network.Tls;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Tests.Network.Peers;

internal static class TestDialler
{
    /// <summary>The dialler of a node <c>client1</c> with these further arguments; without any it speaks plaintext.</summary>
    public static PeerDialler Create(params string[] settings) => Create(HostResolver.Default, settings);

    public static PeerDialler Create(HostResolver resolver, params string[] settings)
    {
        string[] arguments = ["--name", "client1", "--role", "client", "--acceptors", "a1=127.0.0.1:1", .. settings];
        var options = NodeOptionsReader.Read(arguments, new Dictionary<string, string>(), out var mistakes);
        Assert.Empty(mistakes);
        var time = TimeProvider.System;
        var certificates = new NodeCertificates(options!, time);
        certificates.Load();
        var connections = new OpenConnections(new AuditLog(NullLoggerFactory.Instance, time), time);
        var self = new NodeIdentity("p1", "127.0.0.1:2");
        return new PeerDialler(certificates, connections, self) { Resolver = resolver };
    }
}
