using System.Numerics;
using Paxos.Primitives.Encoding;

namespace Paxos.Consensus.Log;

/// <summary>The rules on the sizes of quorums.</summary>
public static class Quorum
{
    /// <summary>The smallest size for which any two groups of the <paramref name="acceptors"/> intersect.</summary>
    public static int Majority(int acceptors) => (acceptors / 2) + 1;

    /// <summary>
    /// Checks that every phase-1 quorum intersects every phase-2 quorum, and every other phase-1 quorum (rule L5 in protocol.md).
    /// </summary>
    /// <exception cref="EncodingException">They may be disjoint, or a size is out of range.</exception>
    public static void Validate(int acceptors, int phase1Quorum, int phase2Quorum)
    {
        if (phase1Quorum < 1 || phase1Quorum > acceptors || phase2Quorum < 1 || phase2Quorum > acceptors)
        {
            throw new EncodingException(
                $"Quorum sizes must be 1 to {acceptors}, the number of acceptors. "
                + $"They are {phase1Quorum} for elections (phase 1) and {phase2Quorum} for commits (phase 2).");
        }

        if (phase1Quorum + phase2Quorum <= acceptors)
        {
            throw new EncodingException(
                $"The quorum sizes for elections ({phase1Quorum}) and commits ({phase2Quorum}) must add up to more than "
                + $"the {acceptors} acceptors, so that the quorums overlap.");
        }

        if (phase1Quorum < Majority(acceptors))
        {
            throw new EncodingException($"A phase-1 quorum must be a majority of the {acceptors} acceptors. It is {phase1Quorum}.");
        }
    }
}

/// <summary>A set of acceptors, each by its index in a <see cref="Configuration"/>. All quorums are counted with it.</summary>
/// <param name="Bits">Bit i stands for the acceptor at index i.</param>
public readonly record struct AcceptorSet(ulong Bits)
{
    /// <summary>The number of acceptors.</summary>
    public int Count => BitOperations.PopCount(Bits);

    /// <summary>The set with the acceptor at <paramref name="index"/>.</summary>
    public AcceptorSet With(int index) => new(Bits | (1UL << index));

    /// <summary>The set without the acceptor at <paramref name="index"/>.</summary>
    public AcceptorSet Without(int index) => new(Bits & ~(1UL << index));

    /// <summary>Whether the set contains the acceptor at <paramref name="index"/>.</summary>
    public bool Contains(int index) => (Bits & (1UL << index)) != 0;
}
