using Google.Protobuf;
using Grpc.Core;
using Grpc.Health.V1;
using Grpc.Net.Client;
using Grpc.Reflection.V1Alpha;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Processes;

/// <summary>What only a client port serves beside the store.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ClientPortTests(TenNodes ten)
{
    [Fact]
    public async Task A_client_port_serves_health_and_reflection_and_the_peer_port_does_not()
    {
        var cluster = await ten.HealAsync();
        using var client = GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}");
        using var peer = GrpcChannel.ForAddress($"http://{cluster["client1"].PeerAddress}");

        var health = await new Health.HealthClient(client).CheckAsync(new HealthCheckRequest());
        using var reflection = new ServerReflection.ServerReflectionClient(client).ServerReflectionInfo();
        await reflection.RequestStream.WriteAsync(new ServerReflectionRequest { ListServices = "" });
        Assert.True(await reflection.ResponseStream.MoveNext());
        var services = reflection.ResponseStream.Current.ListServicesResponse.Service.Select(service => service.Name);
        var refusal = await Assert.ThrowsAsync<RpcException>(
            async () => await new Health.HealthClient(peer).CheckAsync(new HealthCheckRequest()));

        Assert.Equal(HealthCheckResponse.Types.ServingStatus.Serving, health.Status);
        Assert.Contains("etcdserverpb.KV", services);
        Assert.Equal(StatusCode.Unimplemented, refusal.StatusCode);
    }

    // A process with only the role client learns by gossip how far the others are. In etcd the applied index never exceeds the log.
    [Fact]
    public async Task The_applied_index_of_a_client_node_does_not_exceed_its_log_index()
    {
        var cluster = await ten.HealAsync();
        using var channel = GrpcChannel.ForAddress($"http://{cluster.Clients[0].Endpoint}");
        await new KV.KVClient(channel).PutAsync(new PutRequest { Key = ByteString.CopyFromUtf8("log"), Value = ByteString.Empty });

        var status = new StatusResponse();
        await cluster.UntilAsync("client1 knows an applied slot", async () =>
        {
            status = await new Maintenance.MaintenanceClient(channel).StatusAsync(new StatusRequest());
            return status.RaftAppliedIndex > 0;
        });

        Assert.InRange(status.RaftIndex, status.RaftAppliedIndex, ulong.MaxValue);
    }
}
