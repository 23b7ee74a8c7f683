using System.Numerics;
using System.Runtime.InteropServices;
using Paxos.Protocol.Store.Versions;

namespace Paxos.Protocol.Store.Engine;

/// <summary>
/// The hash by which operators compare running learners: CRC-32C over every version that is not compacted. It only has to find damage,
/// not to withstand an attack, and is much faster than a cryptographic hash.
/// </summary>
internal struct StoreHash
{
    public uint Value { get; private set; }

    /// <summary>Adds one version of a key.</summary>
    public void Add(ReadOnlySpan<byte> key, in KeyVersion version)
    {
        Add(key);
        Add((ulong)version.CreateRevision);
        Add((ulong)version.ModRevision);
        Add((ulong)version.Version);
        Add((ulong)version.Lease);
        Add(version.Value.Span);
    }

    private void Add(ulong number) => Value = BitOperations.Crc32C(Value, number);

    // The length comes first, so that the boundary between two strings is part of the hash.
    private void Add(ReadOnlySpan<byte> bytes)
    {
        Add((ulong)bytes.Length);
        var numbers = MemoryMarshal.Cast<byte, ulong>(bytes);
        foreach (var number in numbers)
        {
            Add(number);
        }

        foreach (var rest in bytes[(numbers.Length * sizeof(ulong))..])
        {
            Value = BitOperations.Crc32C(Value, rest);
        }
    }
}
