using System.Buffers.Binary;
using Google.Protobuf;
using Paxos.Parsers.Tests.Inputs;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// The body of a call of etcd's service KV. The first byte chooses the call, and with its highest bit the body gets a prefix that fits. The
/// fast path must respond with and store exactly what gRPC's own handler does.
/// </summary>
internal sealed class FastPathTarget : PortTarget
{
    private const byte AddsPrefix = 0x80;

    private static readonly string[] Methods = ["Range", "Put", "DeleteRange", "Txn", "Compact"];

    public override IReadOnlyList<byte[]> Samples { get; } =
    [
        .. ProtoMessages.KvSamples.Select(InputFor),
        .. ProtoMessages.KvSamples.Select(request => (byte[])[ChoiceOf(request), .. Prefixed(request.ToByteArray())]),
    ];

    public static byte[] InputFor(IMessage request) => [(byte)(ChoiceOf(request) | AddsPrefix), .. request.ToByteArray()];

    protected override bool Read(byte[] input)
    {
        if (input is not [var choice, .. var bytes])
        {
            return false;
        }

        var path = $"/etcdserverpb.KV/{Methods[(choice & ~AddsPrefix) % Methods.Length]}";
        var body = (choice & AddsPrefix) != 0 ? Prefixed(bytes) : bytes;

        // gRPC's handler takes any suffix, and the fast path does not.
        var fast = Post(path, "application/grpc", body);
        var ordinary = Post(path, "application/grpc+other", body);

        Assert.Equal((ordinary.Http, ordinary.GrpcStatus, ordinary.GrpcMessage), (fast.Http, fast.GrpcStatus, fast.GrpcMessage));
        Assert.Equal(ordinary.Body, fast.Body);
        Assert.Equal(ordinary.Writes, fast.Writes);
        Assert.NotNull(fast.GrpcStatus);
        Assert.Equal(fast.GrpcStatus == "0", string.IsNullOrEmpty(fast.GrpcMessage));
        return fast.GrpcStatus == "0";
    }

    private static byte ChoiceOf(IMessage request) => (byte)Array.IndexOf(Methods, request.Descriptor.Name[..^"Request".Length]);

    private static byte[] Prefixed(byte[] message)
    {
        byte[] body = [0, 0, 0, 0, 0, .. message];
        BinaryPrimitives.WriteInt32BigEndian(body.AsSpan(1), message.Length);
        return body;
    }
}
