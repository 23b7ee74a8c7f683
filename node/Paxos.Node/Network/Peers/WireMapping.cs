using Google.Protobuf;
using Grpc.Core;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Links;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;

namespace Paxos.Node.Network.Peers;

/// <summary>A frame that breaks a rule. The call that carried it ends with this status; the message names the rule and the value.</summary>
internal sealed class FrameException(StatusCode status, string message) : Exception(message)
{
    /// <summary>
    /// FAILED_PRECONDITION for an impossible version, cluster or name; INVALID_ARGUMENT for a malformed frame; PERMISSION_DENIED for a
    /// sender that the certificate does not name.
    /// </summary>
    public StatusCode Status { get; } = status;

    /// <summary>The address of another process with the sender's name, if that is why the frame was rejected.</summary>
    public string? DuplicateNameAddress { get; init; }
}

/// <summary>
/// Converts received frames of peer.proto to envelopes. Every field of a frame is checked here and nowhere else. A frame is a batch of
/// parcels, each of which is an encoded message or a fragment of one.
/// </summary>
internal static class WireMapping
{
    /// <summary>Bytes of one message: ten times the largest value, and far more than the 1 MiB chunks of promises and responses.</summary>
    public const int MessageBytesMax = 16 << 20;

    /// <summary>Bytes of one frame: one message and the frame's own fields.</summary>
    public const int FrameBytesMax = MessageBytesMax + (64 << 10);

    /// <summary>Messages in one frame.</summary>
    public const int ParcelsMax = LinkFrame.FragmentsMax;

    /// <summary>Leaves only whole messages in a frame: those that it had, and those whose last fragment it had.</summary>
    /// <exception cref="FrameException">A rule is broken.</exception>
    public static void JoinFragments(Frame frame, Reassembly fragments)
    {
        for (var index = 0; index < frame.Parcels.Count; index++)
        {
            if (frame.Parcels[index] is not { Lane: 0, HasMore: false } && !TryComplete(frame.Parcels[index], fragments))
            {
                frame.Parcels.RemoveAt(index--);
            }
        }
    }

    /// <summary>Checks the fields of a frame that belong to no message.</summary>
    /// <exception cref="FrameException">A rule is broken.</exception>
    /// <param name="checkedFrame">An earlier frame of the stream. Its names are nearly always the same, and need no second check.</param>
    public static void CheckHead(Frame frame, Frame? checkedFrame = null)
    {
        if (frame.Version is not (MessageCodec.Version or MessageCodec.ReconfiguredVersion))
        {
            throw new FrameException(
                StatusCode.FailedPrecondition,
                $"A frame's version must be {MessageCodec.Version} or {MessageCodec.ReconfiguredVersion}. It is {frame.Version}.");
        }

        if (frame.Sender != checkedFrame?.Sender && !SettingRule.Name.IsValid(frame.Sender))
        {
            throw Malformed($"A frame's sender must be {SettingRule.Name.Requirement}. "
                + $"The invalid name has {frame.Sender.Length} characters.");
        }

        if (frame.SenderAddress != checkedFrame?.SenderAddress && !NamedEndpoint.IsAddress(frame.SenderAddress))
        {
            throw Malformed("A frame's sender address must be host:port. "
                + $"The invalid address has {frame.SenderAddress.Length} characters.");
        }

        if (frame.AssignedAddress.Length > 0 && !NamedEndpoint.IsAddress(frame.AssignedAddress))
        {
            throw Malformed("A frame's assigned address must be host:port. "
                + $"The invalid address has {frame.AssignedAddress.Length} characters.");
        }

        if (frame.Parcels.Count > ParcelsMax)
        {
            throw Malformed($"A frame must hold at most {ParcelsMax} messages. It holds {frame.Parcels.Count}.");
        }
    }

    /// <summary>Reads one message of a frame whose head was checked.</summary>
    /// <param name="receiver">The name of this process.</param>
    /// <exception cref="FrameException">A rule is broken.</exception>
    public static Envelope ToEnvelope(Frame frame, Parcel parcel, string receiver)
    {
        if (parcel.Message.Length > MessageBytesMax)
        {
            throw Malformed($"A message must have at most {MessageBytesMax} bytes. It has {parcel.Message.Length}.");
        }

        var message = Decode(parcel.Message.Memory);
        var isGossip = message is GossipMessage;
        var from = ToRole(parcel.FromRole, allowNone: isGossip);
        var to = ToRole(parcel.ToRole, allowNone: isGossip);
        return new Envelope(
            new NodeId(frame.Sender, from), new NodeId(receiver, to), frame.ClusterId, frame.Epoch, message);
    }

    private static bool TryComplete(Parcel parcel, Reassembly fragments)
    {
        try
        {
            var isWhole = fragments.TryComplete(unchecked((Lane)parcel.Lane), parcel.HasMore, parcel.Message.Memory, out var message);
            parcel.Message = UnsafeByteOperations.UnsafeWrap(message);
            return isWhole;
        }
        catch (EncodingException failure)
        {
            throw Malformed(failure.Message);
        }
    }

    private static Message Decode(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            return MessageCodec.Decode(bytes);
        }
        catch (EncodingException failure)
        {
            throw Malformed($"A message cannot be read: {failure.Message}");
        }
    }

    private static Role ToRole(uint number, bool allowNone) =>
        number is >= (uint)Role.Proposer and <= (uint)Role.Client || (number == 0 && allowNone)
            ? (Role)number
            : throw Malformed($"A role must be 1 to 4, or 0 in a gossip message. It is {number}.");

    private static FrameException Malformed(string message) => new(StatusCode.InvalidArgument, message);
}
