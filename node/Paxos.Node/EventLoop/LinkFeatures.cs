using Paxos.Protocol;
using Paxos.Protocol.Messages;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Two optional optimizations of peer messages that older releases do not support: a <see cref="Learn"/> without the batches of the
/// preceding <see cref="Accept"/>, and a <see cref="ReadIndexRequest"/> with a confirmation. Receivers announce their support.
/// </summary>
internal static class LinkFeatures
{
    /// <summary>The response header by which the receiver of a peer stream announces that it supports both.</summary>
    public const string Header = "paxos-features";

    /// <summary>Returns the message at <paramref name="index"/>, using only the optimizations that its receiver supports.</summary>
    public static Envelope Adapt(IReadOnlyList<Envelope> envelopes, int index, IPeerSender peers)
    {
        var envelope = envelopes[index];
        return envelope.Message switch
        {
            Learn { Batches.Count: > 0 } learn when FollowsItsAccept(envelopes, index, learn) && peers.HasFeatures(envelope.To.Name) =>
                envelope with { Message = learn with { Batches = [] } },
            ReadIndexRequest { Confirmation: not null } request when !peers.HasFeatures(envelope.To.Name) =>
                envelope with { Message = request with { Confirmation = null } },
            _ => envelope,
        };
    }

    // Whether the last Accept to the same process has the same batches. The messages of one proposal are adjacent.
    private static bool FollowsItsAccept(IReadOnlyList<Envelope> envelopes, int index, Learn learn)
    {
        for (var earlierIndex = index - 1; earlierIndex >= 0; earlierIndex--)
        {
            switch (envelopes[earlierIndex].Message)
            {
                case Accept accept when ReferenceEquals(accept.Batches, learn.Batches):
                    if (string.Equals(envelopes[earlierIndex].To.Name, envelopes[index].To.Name, StringComparison.Ordinal))
                    {
                        return true;
                    }

                    break;
                case var other when !ReferenceEquals(other, learn):
                    return false;
            }
        }

        return false;
    }
}
