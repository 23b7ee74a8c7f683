using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Node.Protos;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Tests.Processes;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class ForeignFrameTests(TenNodes ten)
{
    [Fact]
    public async Task A_frame_of_another_cluster_changes_nothing_and_is_rejected_with_both_cluster_ids()
    {
        var cluster = await ten.HealAsync();
        var acceptor = cluster["acceptor1"];
        using var channel = GrpcChannel.ForAddress($"http://{acceptor.PeerAddress}");
        using var call = new Peer.PeerClient(channel).PacedFrames();

        await call.RequestStream.WriteAsync(ForeignPrepare());
        var status = (await Assert.ThrowsAsync<RpcException>(() => call.ResponseStream.MoveNext())).Status;

        var facts = (await acceptor.LookAsync())!;
        Assert.Equal(
            (StatusCode.FailedPrecondition,
                $"This node belongs to cluster {facts.ClusterId}. Sender 'stranger' belongs to cluster 00000000deadbeef."),
            (status.StatusCode, status.Detail));
        Assert.Contains(status.Detail, acceptor.Log, StringComparison.Ordinal);
        Assert.True(facts.Promised.Round < ulong.MaxValue);
        await cluster.Clients[0].AppendAsync("the cluster goes on");
    }

    /// <summary>No leader could ever be elected after a promise to this ballot.</summary>
    private static Frame ForeignPrepare()
    {
        var prepare = new Prepare(new Ballot(0, ulong.MaxValue, 1), Slot.First);
        var frame = new Frame
        {
            Version = MessageCodec.Version,
            Sender = "stranger",
            ClusterId = 0xdeadbeef,
            SenderAddress = "127.0.0.1:1",
        };
        frame.Parcels.Add(new Parcel
        {
            FromRole = (uint)Role.Proposer,
            ToRole = (uint)Role.Acceptor,
            Message = ByteString.CopyFrom(MessageCodec.Encode(prepare)),
        });
        return frame;
    }
}
