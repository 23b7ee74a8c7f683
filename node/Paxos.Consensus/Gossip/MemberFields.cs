using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Gossip;

/// <summary>Encodes and decodes a <see cref="Paxos.Consensus.Gossip.Member"/>; every gossip message contains at least one.</summary>
internal static class MemberFields
{
    public static ByteWriter Member(this ByteWriter writer, Member member)
    {
        var details = member.Details;
        var hints = member.Hints;
        return writer.Text(member.Name).Byte((byte)member.State).Varint(member.IncarnationNumber)
            .Varint((ulong)member.AgeMilliseconds).Varint((ulong)member.StateMilliseconds)
            .Byte(details.Roles.Bits).Text(details.PeerAddress).Text(details.WebAddress).Text(details.ClientAddress)
            .Text(details.Version).Fixed64(details.IncarnationId)
            .Varint(member.HintsVersion).Fixed64(hints.ClusterId).Fixed32(hints.Epoch)
            .Fixed32(hints.Ballot.Epoch).Varint(hints.Ballot.Round).Fixed64(hints.Ballot.Owner)
            .Slot(hints.Applied).Boolean(true).Health(hints.Health).Text(hints.Leader);
    }

    public static Member Member(this ref ByteReader reader, bool hasFields)
    {
        var name = reader.MemberName();
        var state = reader.Byte();
        if (state is < (byte)MemberState.Alive or > (byte)MemberState.Left)
        {
            throw new EncodingException($"A member's state must be from 1 to 4. It is {state}.");
        }

        var incarnation = reader.LimitedNumber(GossipLimits.IncarnationNumberMax, "An incarnation");
        var uptime = (long)reader.LimitedNumber(GossipLimits.MillisecondsMax, "An age");
        var timeInState = (long)reader.LimitedNumber(GossipLimits.MillisecondsMax, "A state's age");
        var details = ReadDetails(ref reader);
        var (hintsVersion, hints) = ReadHints(ref reader, hasFields);
        return new(name, details, incarnation, (MemberState)state, uptime, timeInState, hintsVersion, hints);
    }

    /// <summary>Reads the name of a process, which must not be empty.</summary>
    public static string MemberName(this ref ByteReader reader)
    {
        var name = reader.LimitedText(GossipLimits.NameMax, "A member's name");
        return name.Length > 0 ? name : throw new EncodingException("A member's name must not be empty.");
    }

    /// <summary>Reads text of at most <paramref name="lengthMax"/> characters, none of them a control character.</summary>
    public static string LimitedText(this ref ByteReader reader, int lengthMax, string fieldName)
    {
        var text = reader.Text();
        return TextLimit.Allows(text, lengthMax)
            ? text
            : throw new EncodingException(
                $"{fieldName} must have at most {lengthMax} characters and no control characters. It has {text.Length}.");
    }

    private static ulong LimitedNumber(this ref ByteReader reader, ulong maximum, string fieldName)
    {
        var number = reader.Varint();
        return number <= maximum ? number : throw new EncodingException($"{fieldName} must be at most {maximum}. It is {number}.");
    }

    private static MemberDetails ReadDetails(ref ByteReader reader)
    {
        var roles = reader.Byte();
        if ((roles & ~RoleSet.All.Bits) != 0)
        {
            throw new EncodingException($"A member's role mask must be at most {RoleSet.All.Bits}. It is {roles}.");
        }

        return new MemberDetails(
            new RoleSet(roles),
            reader.LimitedText(GossipLimits.AddressMax, "A peer address"),
            reader.LimitedText(GossipLimits.AddressMax, "A web address"),
            reader.LimitedText(GossipLimits.AddressMax, "A client address"),
            reader.LimitedText(GossipLimits.VersionMax, "A version"),
            reader.Fixed64());
    }

    private static (ulong Version, MemberHints Hints) ReadHints(ref ByteReader reader, bool hasFields)
    {
        var version = reader.Varint();
        var (clusterId, epoch) = (reader.Fixed64(), reader.Fixed32());
        var (ballot, applied) = (new Ballot(reader.Fixed32(), reader.Varint(), reader.Fixed64()), reader.Slot());
        if (hasFields && reader.Boolean())
        {
            var health = reader.Health();
            return (version, new(clusterId, epoch, ballot, applied, reader.LimitedText(GossipLimits.NameMax, "A leader's name"))
            {
                Health = health,
            });
        }

        // The greeting of version 0.8 has health and leader as text. The member counts as one that has not reported yet, so that the
        // same hints are adopted when they arrive with a report.
        reader.Text();
        reader.Text();
        return (0, MemberHints.None);
    }
}
