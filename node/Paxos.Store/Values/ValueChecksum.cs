using System.Numerics;
using System.Runtime.InteropServices;

namespace Paxos.Store.Values;

/// <summary>
/// CRC-32C without the initial and final inversion. It is linear, so checksums of parts can be combined, and hashing a store needs no value
/// from disk.
/// </summary>
internal static class ValueChecksum
{
    // The polynomial, and the number 1, with the lowest power in the highest bit.
    private const uint Polynomial = 0x82F6_3B78;
    private const uint One = 1u << 31;

    // Entry i is the factor by which appending 2^i zero bytes multiplies a checksum.
    private static readonly uint[] Shifts = CreateShifts();

    /// <summary>Extends a checksum with more bytes.</summary>
    public static uint Append(uint checksum, ReadOnlySpan<byte> bytes)
    {
        var words = MemoryMarshal.Cast<byte, ulong>(bytes);
        foreach (var word in words)
        {
            checksum = BitOperations.Crc32C(checksum, word);
        }

        foreach (var tailByte in bytes[(words.Length * sizeof(ulong))..])
        {
            checksum = BitOperations.Crc32C(checksum, tailByte);
        }

        return checksum;
    }

    /// <summary>Extends a checksum with a value on disk, using only that value's length and checksum.</summary>
    public static uint Append(uint checksum, ValuePlace value)
    {
        for (var bits = value.Length; bits != 0; bits &= bits - 1)
        {
            checksum = Multiply(checksum, Shifts[BitOperations.TrailingZeroCount(bits)]);
        }

        return checksum ^ value.Checksum;
    }

    // Multiplies two polynomials over GF(2), modulo the CRC polynomial.
    private static uint Multiply(uint left, uint right)
    {
        var product = 0u;
        for (; left != 0; left <<= 1)
        {
            product ^= right * (left >> 31);
            right = (right >> 1) ^ (Polynomial * (right & 1));
        }

        return product;
    }

    private static uint[] CreateShifts()
    {
        var shifts = new uint[31];
        shifts[0] = One >> 8;
        for (var index = 1; index < shifts.Length; index++)
        {
            shifts[index] = Multiply(shifts[index - 1], shifts[index - 1]);
        }

        return shifts;
    }
}
