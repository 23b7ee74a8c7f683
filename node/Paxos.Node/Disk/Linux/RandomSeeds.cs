using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Paxos.Node.Disk.Linux;

/// <summary>Secure random numbers, for PRNG seeds and the ids that are generated at startup.</summary>
internal static class RandomSeeds
{
    public static ulong Next()
    {
        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        RandomNumberGenerator.Fill(bytes);
        return BinaryPrimitives.ReadUInt64LittleEndian(bytes);
    }
}
