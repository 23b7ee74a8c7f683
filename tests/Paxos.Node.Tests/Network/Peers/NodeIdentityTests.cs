using System.Net;
using System.Net.Sockets;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Deployment.Certificates;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Tests.Cli;
using Paxos.Node.Tests.Processes;
using Paxos.Primitives;
using Paxos.Processes;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.Network.Peers;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class NodeIdentityTests(TlsNodes nodes) : IClassFixture<TlsNodes>
{
    private const string Orders = ClusterTls.ClusterName;

    private const string Changes = "GetAcceptors ChangeAcceptors SetExpectedMembers";
    private const string Reads = "Export Inspect GetArchive BackUp";
    private const string Saves = "Export Upload Inspect Save GetArchive BackUp";
    private const string OfNodes = "GetReport GetNodeStatus GetNodeLog GetNodeWrites";

    private static readonly ServiceDescriptor[] PeerServices =
    [
        Peer.Descriptor, Admin.Descriptor, Acceptors.Descriptor, Rescue.Descriptor, RescueSource.Descriptor, Backups.Descriptor,
        Reports.Descriptor, ArchivedCredentials.Descriptor,
    ];

    private static readonly Marshaller<byte[]> Bytes = Marshallers.Create(bytes => bytes, bytes => bytes);

    private readonly ProcessCluster cluster = nodes.Cluster;

    private static DateTime Deadline => DateTime.UtcNow + ProcessCluster.Timeout;

    [Theory]
    [InlineData(Orders, "learner", "learner2", "learner2", "claims to be from learner2 as acceptor.")]
    [InlineData(Orders, "learner", "*", "acceptor1", "claims to be from acceptor1 as acceptor.")]
    [InlineData(Orders, "acceptor", "acceptor1", "acceptor2", "claims to be from acceptor2.")]
    [InlineData("billing", "acceptor", "acceptor7", "acceptor7", "learner or client of cluster orders.")]
    public async Task A_frame_that_claims_more_than_its_certificate_is_refused_by_every_role(
        string ofCluster, string role, string name, string sender, string words)
    {
        foreach (var node in cluster.Nodes)
        {
            using var channel = nodes.Connect(node.PeerAddress, CertificateProfile.Node(ofCluster, name, role));
            var frame = FrameOf(sender, Role.Acceptor, new IdentityRequest(1));

            var status = await CallAsync(channel, Peer.Descriptor.Methods[0], frame.ToByteArray());

            Assert.Equal(StatusCode.PermissionDenied, status.StatusCode);
            Assert.Contains($"has paxos://{ofCluster}/{role}/{name}.", status.Detail, StringComparison.Ordinal);
            Assert.Contains(words, status.Detail, StringComparison.Ordinal);
            await cluster.UntilLoggedAsync(node, status.Detail);
        }
    }

    [Fact]
    public async Task An_accept_of_a_client_node_is_dropped()
    {
        var acceptor = cluster["acceptor1"];
        using var channel = nodes.Connect(acceptor.PeerAddress, CertificateProfile.Node(Orders, "client2", "client"));

        // No leader could be elected after a vote at this ballot.
        var accept = new Accept(new Ballot(0, ulong.MaxValue, 1), new Slot(99), [Batch.Of(0, [new PassTime()])], Slot.None, Slot.None, 1);
        var frame = FrameOf("client2", Role.Client, accept);
        frame.ClusterId = Convert.ToUInt64((await cluster.LookAsync(acceptor)).ClusterId, 16);
        await CallAsync(channel, Peer.Descriptor.Methods[0], frame.ToByteArray());

        await cluster.UntilLoggedAsync(acceptor, "dropped Accept from client2/Client");
        await cluster.Clients[0].AppendAsync("the cluster goes on");
    }

    [Theory]
    [InlineData(Orders, "operator", $"GetStatus HandOver {Changes} Plan {Saves} Save Read")]
    [InlineData(Orders, "client", $"PacedFrames GetStatus HandOver {Changes} Plan {Saves} {OfNodes} GetNodeTop AskStore")]
    [InlineData(Orders, "proposer", $"PacedFrames {Changes} {Reads} {OfNodes} AskStore")]
    [InlineData(Orders, "acceptor", $"PacedFrames {Changes} {Reads} {OfNodes} AskStore")]
    [InlineData(Orders, "learner", $"PacedFrames GetAcceptors {Reads} {OfNodes} AskStore")]
    [InlineData(Orders, "auditor", "")]
    [InlineData("billing", "operator", "")]
    public async Task A_role_reaches_its_methods_of_the_peer_port_and_no_others(string ofCluster, string role, string expected)
    {
        foreach (var node in cluster.Nodes)
        {
            using var channel = nodes.Connect(node.PeerAddress, CertificateProfile.Node(ofCluster, "visitor", role));
            var reached = new List<string>();
            foreach (var method in PeerServices.SelectMany(service => service.Methods))
            {
                // No request can be read from this byte, so a call that is let in changes nothing.
                var code = (await CallAsync(channel, method, [0xff])).StatusCode;

                // A stream that ends well without a response is an internal error to a caller that expects one.
                var isLetIn = code is StatusCode.InvalidArgument or StatusCode.OK
                    || (code == StatusCode.Internal && method.IsServerStreaming);
                reached.AddRange(code == StatusCode.PermissionDenied ? [] : [isLetIn ? method.Name : $"{code}"]);
            }

            Assert.Equal(expected, string.Join(' ', reached));
        }
    }

    [Fact]
    public async Task No_method_of_any_other_service_is_served_on_the_peer_port()
    {
        using var channel = nodes.Connect(cluster["client1"].PeerAddress, CertificateProfile.Operator(Orders));
        var others = typeof(Peer).Assembly.GetTypes().Select(type => type.GetProperty("Descriptor"))
            .Where(property => property?.PropertyType == typeof(ServiceDescriptor))
            .Select(property => (ServiceDescriptor)property!.GetValue(null)!)
            .Except(PeerServices).SelectMany(service => service.Methods).ToList();

        Assert.Contains(others, method => method.Name == "Txn");
        await Assert.AllAsync(others, async method => Assert.StartsWith(
            "The peer port of client1 does not serve", (await CallAsync(channel, method, [])).Detail, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("an application", false)]
    [InlineData("a false operator", true)]
    public async Task A_certificate_of_the_applications_ca_reaches_no_peer_port(string name, bool hasUri)
    {
        var profile = hasUri ? CertificateProfile.Operator(Orders) with { CommonName = name } : CertificateProfile.User(name);
        foreach (var node in cluster.Nodes)
        {
            using var channel = nodes.Connect(node.PeerAddress, profile, nodes.Files.ClientsAuthority);

            await Assert.ThrowsAsync<RpcException>(
                async () => await new Admin.AdminClient(channel).GetStatusAsync(new(), deadline: Deadline));

            await cluster.UntilLoggedAsync(node, $"CN={name}\" from=127.0.0.1 call=\"TLS on the peer port: untrusted");
        }
    }

    [Fact]
    public async Task A_certificate_that_names_a_node_is_not_the_user_of_its_common_name()
    {
        var client = cluster.Clients[0];
        var profile = CertificateProfile.Node(Orders, "root", "client");
        using var ofNodes = nodes.Connect(client.Endpoint, profile);
        using var ofApplications = nodes.Connect(client.Endpoint, profile, nodes.Files.ClientsAuthority);
        var append = Protos.Store.Descriptor.FindMethodByName("Append");
        var request = new AppendRequest { Value = ByteString.CopyFromUtf8("x") }.ToByteArray();

        await cluster.EnableUsersAsync();

        Assert.Equal(StatusCode.OK, (await CallAsync(client.Channel, append, request)).StatusCode);
        Assert.Contains("user name is empty", (await CallAsync(ofApplications, append, request)).Detail, StringComparison.Ordinal);
        Assert.NotEqual(StatusCode.OK, (await CallAsync(ofNodes, append, request)).StatusCode);
    }

    [Fact]
    public async Task Every_node_passes_an_operators_query_on_to_the_leader()
    {
        foreach (var node in cluster.Nodes)
        {
            using var admin = new AcceptorsAdmin(cluster, node);

            Assert.Equal(["acceptor1"], (await admin.UntilCompleteAsync(0)).Names);
        }
    }

    [Fact]
    public async Task A_node_that_is_not_the_one_dialled_is_refused_even_where_plaintext_is_allowed()
    {
        var refusal = await Assert.ThrowsAsync<PeerRefusedException>(() => DialAsync(cluster["learner1"].PeerAddress));

        Assert.True(refusal.IsOtherNode);
        Assert.EndsWith("learner/learner1. It must name acceptor1 of cluster orders.", refusal.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Where_plaintext_is_allowed_it_is_spoken_only_to_a_node_that_responds_in_it()
    {
        await using var older = await PeerPort.StartAsync();
        using var closing = new TcpListener(IPAddress.Loopback, 0);
        closing.Start();

        using var secured = await DialAsync(cluster["acceptor1"].PeerAddress);
        using var plain = await DialAsync(older.Address);
        var closed = DialAsync($"{closing.LocalEndpoint}");
        using var accepted = await closing.AcceptSocketAsync();
        accepted.Shutdown(SocketShutdown.Send);

        Assert.Equal("acceptor1", secured.Identity?.CommonName);
        Assert.Null(plain.Identity);
        await Assert.ThrowsAsync<RpcException>(() => closed);
    }

    [LongFact]
    public async Task A_node_without_certificates_is_named_in_both_logs_and_is_not_taken_for_lost()
    {
        await using var mixed = new ProcessCluster(
            NodeUnderTest.Path, new ClusterShape(1, 1, 1, 1), hasTls: true, "journalSegmentMebibytes: 4");
        var acceptor = mixed["acceptor1"];
        var client = mixed["client1"];
        var sentence = $"acceptor1 at {acceptor.PeerAddress} responds in plaintext, and client1 accepts TLS only.";
        mixed.Configure(acceptor, certificates: null);

        client.Start();
        await mixed.LookAsync(client);
        acceptor.Start();

        await mixed.UntilLoggedAsync(client, sentence);
        await mixed.UntilLoggedAsync(acceptor, "If it accepts TLS only, acceptor1 needs peer-cert-file");
        await UntilPrintedAsync(mixed, $"be running. Correct the certificates, or stop that process. {sentence}", "rescue", "plan");
        await UntilPrintedAsync(mixed, $"No link: {sentence}", "nodes");
    }

    private static Task UntilPrintedAsync(ProcessCluster at, string words, params string[] verb) => at.UntilAsync(words, async () =>
    {
        var outcome = await CommandLine.RunAsync(
            ["--endpoints", at.Clients[0].Endpoint, "--cacert", at.Tls!.Files.ClientsAuthority.TrustFile, .. verb]);
        return (outcome.Output + outcome.Error).Contains(words, StringComparison.Ordinal);
    });

    // On the wire, a call of any kind with one request looks like this.
    private static async Task<Status> CallAsync(GrpcChannel channel, MethodDescriptor method, byte[] request)
    {
        try
        {
            var unary = new Method<byte[], byte[]>(MethodType.Unary, method.Service.FullName, method.Name, Bytes, Bytes);
            await channel.CreateCallInvoker().AsyncUnaryCall(unary, null, new CallOptions(deadline: Deadline), request);
            return Status.DefaultSuccess;
        }
        catch (RpcException failure)
        {
            return failure.Status;
        }
    }

    private Frame FrameOf(string sender, Role role, Message message) => new()
    {
        Version = MessageCodec.Version,
        Sender = sender,
        SenderAddress = cluster["client1"].PeerAddress,
        Parcels = { SentFrames.ToParcel(new(role, Role.Acceptor, MessageCodec.Encode(message))) },
    };

    private Task<PeerConnection> DialAsync(string address)
    {
        var own = nodes.Files.Node("client1");
        var dialler = TestDialler.Create(
            "--cluster-name", Orders, "--peer-cert-file", own.CertificateFile, "--peer-key-file", own.KeyFile,
            "--peer-trusted-ca-file", own.Authority.TrustFile, "--allow-plain", "peer");
        return dialler.ConnectAsync("acceptor1", [address], ProcessCluster.Timeout, CancellationToken.None);
    }
}
