using System.Numerics;
using Paxos.Store.Values;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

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
        // A length comes first, so that the boundary between two strings is part of the hash.
        Add((ulong)key.Length);
        Value = ValueChecksum.Append(Value, key);
        Add((ulong)version.CreateRevision);
        Add((ulong)version.ModRevision);
        Add((ulong)version.Version);
        Add((ulong)version.Lease);
        Add((ulong)version.Value.Length);
        // A cold value is only on disk. Its location record (Place) holds its length and CRC, which are combined without reading it.
        Value = version.Value.Cold is { } cold
            ? ValueChecksum.Append(Value, cold.Place)
            : ValueChecksum.Append(Value, version.Value.Read().Span);
    }

    private void Add(ulong number) => Value = BitOperations.Crc32C(Value, number);
}
