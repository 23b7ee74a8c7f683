using System.Diagnostics;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Gossip;

/// <summary>
/// The binary encoding of the SWIM gossip messages: one byte for the kind, then the fields. A rumour is a piggybacked membership update,
/// and its accuser is the member that raised a suspicion. Reading checks every limit of <see cref="GossipLimits"/>, so that no other class
/// receives a value out of range.
/// </summary>
internal static class GossipCodec
{
    /// <summary>Appends <paramref name="message"/>.</summary>
    public static ByteWriter Write(ByteWriter writer, GossipMessage message)
    {
        writer.Kind(GossipKind.WithFields).Field(1, message.ClusterVersion?.Write(new(capacity: 2)).Finish()).EndFields();
        return message switch
        {
            Ping it => writer.Kind(GossipKind.Ping).Fixed64(it.Sequence).Members(it, it.Rumours),
            PingRequest it => writer.Kind(GossipKind.PingRequest).Text(it.Target).Fixed64(it.Sequence).Members(it, it.Rumours),
            Ack it => writer.Kind(GossipKind.Ack).Fixed64(it.Sequence).Members(it, it.Rumours),
            ProbeNack it => writer.Kind(GossipKind.ProbeNack).Fixed64(it.Sequence).Members(it, it.Rumours),
            Exchange it => writer.Kind(GossipKind.Exchange).Members(it, it.Rumours),
            ExchangeResponse it => writer.Kind(GossipKind.ExchangeResponse).Members(it, it.Rumours),
            _ => throw new UnreachableException($"No encoding for {message.GetType().Name}."),
        };
    }

    /// <summary>Reads one message.</summary>
    /// <exception cref="EncodingException">The bytes are not a gossip message, or a value is beyond its limit.</exception>
    public static GossipMessage Read(ref ByteReader reader)
    {
        var kind = (GossipKind)reader.Byte();
        if (kind != GossipKind.WithFields)
        {
            // Version 0.8 greets a node in this form until it knows that node's program.
            return Read(kind, ref reader, hasFields: false);
        }

        var version = new ByteReader(NumberedFields.Read(ref reader).Bytes(1));
        return Read((GossipKind)reader.Byte(), ref reader, hasFields: true) with
        {
            ClusterVersion = version.Remaining > 0 ? ClusterVersion.Read(ref version) : null,
        };
    }

    private static GossipMessage Read(GossipKind kind, ref ByteReader reader, bool hasFields) => kind switch
    {
        GossipKind.Ping => new Ping(reader.Fixed64(), reader.Member(hasFields), reader.Rumours(hasFields)),
        GossipKind.PingRequest => ReadPingRequest(ref reader, hasFields),
        GossipKind.Ack => new Ack(reader.Fixed64(), reader.Member(hasFields), reader.Rumours(hasFields)),
        GossipKind.ProbeNack => new ProbeNack(reader.Fixed64(), reader.Member(hasFields), reader.Rumours(hasFields)),
        GossipKind.Exchange => new Exchange(reader.Member(hasFields), reader.Rumours(hasFields, GossipLimits.MembersMax)),
        GossipKind.ExchangeResponse => new ExchangeResponse(reader.Member(hasFields), reader.Rumours(hasFields, GossipLimits.MembersMax)),
        _ => throw new EncodingException($"A gossip message's kind must be from 1 to 6. It is {kind:D}."),
    };

    private static PingRequest ReadPingRequest(ref ByteReader reader, bool hasFields)
    {
        var target = reader.MemberName();
        return new PingRequest(reader.Fixed64(), target, reader.Member(hasFields), reader.Rumours(hasFields));
    }

    private static ByteWriter Members(this ByteWriter writer, GossipMessage message, IReadOnlyList<Rumour> rumours) => writer
        .Member(message.Sender)
        .List(rumours, (writer, rumour) => writer.Member(rumour.Member).Text(rumour.Accuser));

    private static IReadOnlyList<Rumour> Rumours(this ref ByteReader reader, bool hasFields, int countMax = GossipLimits.RumoursMax)
    {
        var rumours = reader.List((ref reader) =>
            new Rumour(reader.Member(hasFields), reader.LimitedText(GossipLimits.NameMax, "An accuser")));
        return rumours.Count <= countMax
            ? rumours
            : throw new EncodingException($"This gossip message must have at most {countMax} rumours. It has {rumours.Count}.");
    }
}

/// <summary>The first byte of an encoded gossip message.</summary>
internal enum GossipKind : byte
{
    Ping = 1,
    PingRequest = 2,
    Ack = 3,
    ProbeNack = 4,
    Exchange = 5,
    ExchangeResponse = 6,

    /// <summary>Numbered fields, and then a message of another kind whose members have them too.</summary>
    WithFields = 255,
}
