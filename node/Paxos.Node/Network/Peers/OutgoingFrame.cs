using Google.Protobuf;
using Grpc.Core;
using Paxos.Consensus.Links;
using Paxos.Node.Protos;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;

namespace Paxos.Node.Network.Peers;

/// <summary>A <see cref="Frame"/> to send. The generated class would need each message in one array, which is one more copy.</summary>
internal sealed class OutgoingFrame(LinkFrame content, NodeIdentity self)
{
    // Five tags, and four numbers of one byte.
    private const int ParcelFieldBytes = 9;

    /// <summary>A method of the peer service that takes frames.</summary>
    public static Method<OutgoingFrame, TResponse> MethodOf<TResponse>(MethodType type, string name, MessageParser<TResponse> parser)
        where TResponse : IMessage<TResponse> => new(
            type,
            Peer.Descriptor.FullName,
            name,
            new Marshaller<OutgoingFrame>(Serialize, _ => throw new NotSupportedException("Receivers parse a Frame.")),
            new Marshaller<TResponse>(response => response.ToByteArray(), parser.ParseFrom));

    public ByteWriter Write()
    {
        var head = new Frame
        {
            Version = content.Epoch == 0 ? MessageCodec.Version : MessageCodec.ReconfiguredVersion,
            Sender = self.Name,
            SenderAddress = self.PeerAddress,
            AssignedAddress = self.AssignedAddress,
            ClusterId = content.ClusterId,
            IsClosed = self.Closed?.Covers(content.ClusterId) == true,
            Epoch = content.Epoch,
            Date = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(),
            WantsReceipt = content.WantsReceipt,
            BacklogMilliseconds = uint.CreateSaturating(content.BacklogMilliseconds),
        };
        Span<byte> headBytes = stackalloc byte[head.CalculateSize()];
        head.WriteTo(headBytes);
        var writer = new ByteWriter { Gathers = true }.Raw(headBytes);
        foreach (var fragment in content.Fragments)
        {
            var size = ParcelFieldBytes + CodedOutputStream.ComputeLengthSize(fragment.Bytes.Length) + fragment.Bytes.Length;
            writer.Byte(LengthTag(Frame.ParcelsFieldNumber)).Varint((ulong)size)
                .Byte(NumberTag(Parcel.FromRoleFieldNumber)).Byte((byte)fragment.From)
                .Byte(NumberTag(Parcel.ToRoleFieldNumber)).Byte((byte)fragment.To)
                .Byte(NumberTag(Parcel.LaneFieldNumber)).Byte((byte)fragment.Lane)
                .Byte(NumberTag(Parcel.HasMoreFieldNumber)).Boolean(fragment.HasMore)
                .Byte(LengthTag(Parcel.MessageFieldNumber)).ImmutableBytes(fragment.Bytes);
        }

        return writer;
    }

    private static byte NumberTag(int field) => (byte)WireFormat.MakeTag(field, WireFormat.WireType.Varint);

    private static byte LengthTag(int field) => (byte)WireFormat.MakeTag(field, WireFormat.WireType.LengthDelimited);

    private static void Serialize(OutgoingFrame frame, SerializationContext context)
    {
        var encoded = frame.Write();
        context.SetPayloadLength(encoded.Length);
        var target = context.GetBufferWriter();
        encoded.CopyTo(target.GetSpan(encoded.Length));
        target.Advance(encoded.Length);
        context.Complete();
        encoded.Release();
    }
}
