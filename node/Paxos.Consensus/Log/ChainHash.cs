using System.Numerics;

namespace Paxos.Consensus.Log;

/// <summary>
/// A hash over the batches of consecutive slots that can be split: the hash of (a, c] less the hash of (a, b] is the hash of
/// (b, c]. It is the sum of 64 mixed bits for each slot's batch. It finds differences that bugs and damaged memory cause between
/// learners, and between a leader and a learner; it does not protect against forged batches.
/// </summary>
/// <param name="Value">The sum, modulo 2^64.</param>
public readonly record struct ChainHash(ulong Value)
{
    /// <summary>The hash of no slots.</summary>
    public static ChainHash Empty => default;

    /// <summary>The hash with one more slot.</summary>
    public ChainHash With(Slot slot, Batch batch) =>
        new(unchecked(Value + (BitOperations.RotateLeft(batch.Digest, (int)(slot.Number % 63)) * ((2 * slot.Number) + 1))));

    /// <summary>The hash of the slots after those of <paramref name="earlier"/>, which must be the first slots of this one.</summary>
    public ChainHash Without(ChainHash earlier) => new(unchecked(Value - earlier.Value));

    /// <summary>16 hexadecimal digits.</summary>
    public override string ToString() => $"{Value:x16}";
}
