using Paxos.Protocol;
using Paxos.Protocol.Messages;

namespace Paxos.Node.EventLoop;

/// <summary>Adapts outgoing peer messages to the receiver's version, for rolling upgrades. Older releases lack two optimizations.</summary>
/// <remarks>
/// First, the leader sends each log entry (batch) to acceptors in an <see cref="Accept"/> and to learners in a <see cref="Learn"/>. A
/// process with both roles needs the bytes only once, so they are left out of its <c>Learn</c>. Second, a learner's <see
/// cref="ReadIndexRequest"/> may carry its local acceptor's confirmation of the leader's ballot, so that the leader need not ask that
/// acceptor. The confirmation is removed for an older receiver.
/// </remarks>
internal static class LinkFeatures
{
    /// <summary>The response header by which the receiver of a peer stream announces that it supports both.</summary>
    public const string Header = "paxos-features";

    /// <summary>Returns the message at <paramref name="index"/>, using only the optimizations that its receiver supports.</summary>
    public static Message Adapt(IReadOnlyList<Envelope> envelopes, int index, IPeerSender peers)
    {
        var envelope = envelopes[index];
        return envelope.Message switch
        {
            Learn { Batches.Count: > 0 } learn when FollowsItsAccept(envelopes, index, learn) && peers.HasFeatures(envelope.To.Name) =>
                learn with { Batches = [] },
            ReadIndexRequest { Confirmation: not null } request when !peers.HasFeatures(envelope.To.Name) =>
                request with { Confirmation = null },
            _ => envelope.Message,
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
