using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Replication;
using Paxos.Store;
using Paxos.Store.Codecs;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Replication;

public sealed class ReplicaServiceTests
{
    [Fact]
    public void Another_cluster_can_neither_read_keys_nor_feed_nor_name_its_own_caller()
    {
        Operation[] refused =
        [
            new ReadKeyDigest(Bytes("a"), 1), Range("a"), new CopyKeys([]), new ClaimFeeder("other", 0), new ForcePromotion(9),
            new SecretsOperation("root"), new CalledOperation(Caller.Node, new ReadReplicaState()),
        ];

        Assert.IsType<ReadLeaseGrants>(Decode(new ReadLeaseGrants(0)));
        Assert.All(refused, it => Assert.Equal(StatusCode.InvalidArgument, Assert.Throws<RpcException>(() => Decode(it)).StatusCode));
    }

    private static Operation Decode(Operation sent) => ReplicaService.Decode(ByteString.CopyFrom(OperationCodec.Encode(sent).Span));
}
