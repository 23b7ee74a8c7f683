using System.Collections.Concurrent;
using System.Runtime.Versioning;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Paxos.Api.Status;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;

namespace Paxos.Swarm.Tests.Cli;

/// <summary>A client node's port; behind it a cluster of which only the admin calls are there.</summary>
[SupportedOSPlatform("linux")]
internal sealed class FakeClientNode : ClientNode.ClientNodeBase, IAsyncDisposable
{
    private WebApplication? application;
    private volatile string leader = "proposer1";

    /// <summary>Where it answers on loopback.</summary>
    public int Port { get; private set; }

    /// <summary>Nodes that are not ready.</summary>
    public ConcurrentDictionary<string, bool> Unready { get; } = new(StringComparer.Ordinal);

    /// <summary>The leader at each request to transfer the leadership, in order.</summary>
    public ConcurrentQueue<string> Transfers { get; } = new();

    /// <summary>The number of transfers that fail before one succeeds.</summary>
    public int FailingTransfers { get; set; }

    /// <summary>The number of responses about the members that are out of date.</summary>
    public int StaleResponses { get; set; }

    /// <summary>The section <c>replica</c> of each status.</summary>
    public ReplicaStatus? Replica { get; set; }

    /// <summary>Empty for a node that reports none.</summary>
    public string ClusterVersion { get; set; } = "";

    /// <summary>Why it waits for its source, and refuses all other calls; null if it does not.</summary>
    public string? Wait { get; set; }

    /// <summary>Null for a cluster that serves, and says nothing of it in the list of nodes.</summary>
    public ServiceHealth? Health { get; set; }

    /// <summary>Whether a learner has all that the acceptors have trimmed.</summary>
    public Func<string, bool> HasCopy { get; set; } = _ => true;

    /// <summary>Starts it; without a leader it cannot show or change acceptors.</summary>
    public static async Task<FakeClientNode> StartAsync(FakeLeader? leader = null)
    {
        var client = new FakeClientNode();
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
            kestrel.Listen(System.Net.IPAddress.Loopback, 0, listen => listen.Protocols = HttpProtocols.Http2));
        builder.Services.AddRouting();
        builder.Services.AddLogging(logging => logging.ClearProviders());
        builder.Services.AddGrpc();
        builder.Services.AddSingleton(client);
        builder.Services.AddSingleton(_ => leader!);
        client.application = builder.Build();
        client.application.UseRouting();
        client.application.MapGrpcService<FakeClientNode>();
        client.application.MapGrpcService<FakeReplica>();
        if (leader is not null)
        {
            client.application.MapGrpcService<FakeLeader>();
        }

        await client.application.StartAsync();
        var addresses = client.application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!;
        client.Port = new Uri(addresses.Addresses.Single()).Port;
        return client;
    }

    public override Task<StatusResponse> Status(StatusRequest request, ServerCallContext context)
    {
        RefuseWhileWaiting();
        return Task.FromResult(new StatusResponse { ClusterId = "00000000000000aa", Service = Health ?? new() { State = "Serves" } });
    }

    public override Task<MemberStatusResponse> MemberStatus(MemberStatusRequest request, ServerCallContext context)
    {
        RefuseWhileWaiting();
        var slot = HasCopy(request.Name) ? 9 : 0;
        var isProposer = request.Name.StartsWith(NodeNames.Proposer, StringComparison.Ordinal);
        var status = SampleReports.Node(request.Name) with
        {
            Ready = !Unready.ContainsKey(request.Name),
            Reason = Unready.ContainsKey(request.Name) ? "it is not ready" : "",
            Proposer = isProposer ? SampleReports.Proposer(request.Name == leader, "0.1.5") : null,
            Acceptor = SampleReports.Acceptor("", "Active", trimmedTo: 9),
            Learner = SampleReports.Learner("", slot, slot),
            Replica = Replica,
            Mode = "Primary",
            UptimeMilliseconds = 192_000,
        };
        return Task.FromResult(new MemberStatusResponse { Json = status.ToJson() });
    }

    public override Task<MoveLeaderResponse> MoveLeader(MoveLeaderRequest request, ServerCallContext context)
    {
        Transfers.Enqueue(leader);
        if (FailingTransfers-- > 0)
        {
            throw new RpcException(new Grpc.Core.Status(StatusCode.FailedPrecondition, "No proposer can take over now."));
        }

        leader = "proposer2";
        return Task.FromResult(new MoveLeaderResponse { Leader = "proposer1", Target = leader });
    }

    public override Task<NodesResponse> Nodes(NodesRequest request, ServerCallContext context)
    {
        RefuseWhileWaiting();
        var response = new NodesResponse { ClusterVersion = ClusterVersion, Service = Health };
        var status = StaleResponses-- > 0 ? "Forming" : "Alive";
        foreach (var (name, role) in new[] { ("proposer1", "proposer"), ("acceptor1", "acceptor"), ("learner1", "learner") })
        {
            response.Nodes.Add(new NodeRecord
            {
                Name = name,
                Roles = { role },
                Status = status,
                Leader = name == leader,
                Applied = 42,
                AgeMilliseconds = 192_000,
                PeerAddress = $"{name}:7000",
            });
        }

        return Task.FromResult(response);
    }

    public async ValueTask DisposeAsync()
    {
        await application!.StopAsync();
        await application.DisposeAsync();
    }

    private void RefuseWhileWaiting()
    {
        if (Wait is not null)
        {
            throw new RpcException(new Grpc.Core.Status(StatusCode.Unavailable, "this replica serves nobody yet"));
        }
    }

    internal sealed class FakeReplica(FakeClientNode node) : Replica.ReplicaBase
    {
        public override Task<ReplicaInfo> GetStatus(GetReplicaStatusRequest request, ServerCallContext context) => Task.FromResult(
            node.Wait is { } wait ? new() { Stage = ReplicaInfo.Types.Stage.Copying, Sentence = wait } : new ReplicaInfo());
    }
}
