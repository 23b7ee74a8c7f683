using Google.Protobuf;
using Paxos.Node.Network.Peers;
using Paxos.Node.Protos;
using Paxos.Node.Tests.Network.Peers;
using Paxos.Parsers.Tests.Inputs;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Parsers.Tests.Targets;

/// <summary>A frame from another node, up to the envelopes that a role is given.</summary>
internal sealed class FrameTarget : ParserTarget
{
    public override IReadOnlyList<byte[]> Samples { get; } = [.. EncodedSamples.Messages().Chunk(3).Select(messages => new Frame
    {
        Version = MessageCodec.Version,
        Sender = "proposer1",
        SenderAddress = "proposer1.example:7000",
        ClusterId = 7,
        Parcels = { messages.Select(message => new Parcel { FromRole = 1, ToRole = 2, Message = ByteString.CopyFrom(message) }) },
    }.ToByteArray())];

    protected override bool Read(byte[] input)
    {
        Frame frame;
        try
        {
            frame = Frame.Parser.ParseFrom(input);
        }
        catch (InvalidProtocolBufferException)
        {
            return false;
        }

        if (Parse<List<Envelope>, FrameException>(() => Open(frame)) is not { } envelopes)
        {
            return false;
        }

        foreach (var (parcel, envelope) in frame.Parcels.Zip(envelopes))
        {
            var again = SentFrames.ToParcel(new(envelope.From.Role, envelope.To.Role, MessageCodec.Encode(envelope.Message)));
            Assert.Equal((parcel.FromRole, parcel.ToRole), (again.FromRole, again.ToRole));
            Assert.All([again.FromRole, again.ToRole], role => Assert.InRange(role, 0U, (uint)Role.Client));
            Assert.Equal((frame.Sender, frame.ClusterId, frame.Epoch), (envelope.From.Name, envelope.ClusterId, envelope.Epoch));
            Assert.IsType(envelope.Message.GetType(), WireMapping.ToEnvelope(frame, again, "acceptor1").Message);
        }

        return true;
    }

    private static List<Envelope> Open(Frame frame)
    {
        WireMapping.CheckHead(frame);
        WireMapping.JoinFragments(frame, new(WireMapping.MessageBytesMax));
        var batches = new OmittedBatches();
        return [.. frame.Parcels.Select(parcel =>
            batches.Restore(WireMapping.ToEnvelope(frame, parcel, "acceptor1"), parcel.Message.Length).Envelope)];
    }
}
