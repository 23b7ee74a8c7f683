using System.Diagnostics;
using Paxos.Protocol.Encoding;

namespace Paxos.Protocol.Gossip;

/// <summary>
/// The binary encoding of the SWIM gossip messages: one byte for the kind, then the fields. A rumour is a piggybacked membership update,
/// and its accuser is the member that raised a suspicion. Reading checks every limit of <see cref="GossipLimits"/>, so that no other class
/// receives a value out of range.
/// </summary>
public static class GossipCodec
{
    /// <summary>Appends <paramref name="message"/>.</summary>
    public static ByteWriter Write(ByteWriter writer, GossipMessage message) => message switch
    {
        Ping it => writer.Kind(GossipKind.Ping).Fixed64(it.Sequence).Member(it.Sender).Rumours(it.Rumours),
        PingRequest it => writer.Kind(GossipKind.PingRequest).Text(it.Target).Fixed64(it.Sequence).Member(it.Sender).Rumours(it.Rumours),
        Ack it => writer.Kind(GossipKind.Ack).Fixed64(it.Sequence).Member(it.Sender).Rumours(it.Rumours),
        ProbeNack it => writer.Kind(GossipKind.ProbeNack).Fixed64(it.Sequence).Member(it.Sender).Rumours(it.Rumours),
        Exchange it => writer.Kind(GossipKind.Exchange).Member(it.Sender).Rumours(it.Rumours),
        ExchangeResponse it => writer.Kind(GossipKind.ExchangeResponse).Member(it.Sender).Rumours(it.Rumours),
        _ => throw new UnreachableException($"No encoding for {message.GetType().Name}."),
    };

    /// <summary>Reads one message.</summary>
    /// <exception cref="EncodingException">The bytes are not a gossip message, or a value is beyond its limit.</exception>
    public static GossipMessage Read(ref ByteReader reader)
    {
        var kind = (GossipKind)reader.Byte();
        return kind switch
        {
            GossipKind.Ping => new Ping(reader.Fixed64(), reader.Member(), reader.Rumours(GossipLimits.RumoursMax)),
            GossipKind.PingRequest => ReadPingRequest(ref reader),
            GossipKind.Ack => new Ack(reader.Fixed64(), reader.Member(), reader.Rumours(GossipLimits.RumoursMax)),
            GossipKind.ProbeNack => new ProbeNack(reader.Fixed64(), reader.Member(), reader.Rumours(GossipLimits.RumoursMax)),
            GossipKind.Exchange => new Exchange(reader.Member(), reader.Rumours(GossipLimits.MembersMax)),
            GossipKind.ExchangeResponse => new ExchangeResponse(reader.Member(), reader.Rumours(GossipLimits.MembersMax)),
            _ => throw new EncodingException($"A gossip message's kind must be from 1 to 6. It is {kind:D}."),
        };
    }

    private static PingRequest ReadPingRequest(ref ByteReader reader)
    {
        var target = reader.MemberName();
        return new PingRequest(reader.Fixed64(), target, reader.Member(), reader.Rumours(GossipLimits.RumoursMax));
    }

    private static ByteWriter Rumours(this ByteWriter writer, IReadOnlyList<Rumour> rumours) =>
        writer.List(rumours, static (writer, rumour) => writer.Member(rumour.Member).Text(rumour.Accuser));

    private static IReadOnlyList<Rumour> Rumours(this ref ByteReader reader, int countMax)
    {
        var rumours = reader.List(static (ref reader) =>
            new Rumour(reader.Member(), reader.LimitedText(GossipLimits.NameMax, "An accuser")));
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
}
