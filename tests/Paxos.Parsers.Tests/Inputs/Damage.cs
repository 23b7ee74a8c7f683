using CsCheck;

namespace Paxos.Parsers.Tests.Inputs;

/// <summary>Makes inputs that are nearly right, because a parser refuses random bytes at the first of them.</summary>
internal static class Damage
{
    // The limits of fixed and variable-length numbers, and what is special to UTF-8 and JSON.
    private static readonly byte[][] Patterns =
    [
        [0], [1], [0x7F], [0x80], [0xFF], [0, 0, 0, 0], [0xFF, 0xFF, 0xFF, 0xFF], [0xFF, 0xFF, 0xFF, 0x7F], [0, 0, 0, 0x80], [0, 0, 0, 4],
        [0x80, 0x80, 0x80, 0x20], [0xFF, 0xFF, 0xFF, 0xFF, 0x07], [.. Enumerable.Repeat<byte>(0xFF, 9), 1],
        [0xFE, .. Enumerable.Repeat<byte>(0xFF, 8), 1], [.. "null"u8], [.. "1e999"u8], [.. "\\ud800"u8], [.. "99999999999999999999"u8],
        [.. "[["u8], [.. "\":{"u8], [.. "-"u8],
    ];

    private static readonly Gen<Edit> Edits = Gen.Select(
        Gen.Int[0, 9], Gen.Int[0, ushort.MaxValue], Gen.OneOf(Gen.Byte.Array[1], Gen.Byte.Array[1, 8], Gen.OneOf(Patterns)),
        (kind, place, bytes) => new Edit(kind, place, bytes));

    /// <summary>Samples with a few edits, and now and then any bytes.</summary>
    public static Gen<byte[]> To(IReadOnlyList<byte[]> samples) => Gen.Frequency(
        (1, Gen.Byte.Array[0, 64]),
        (10, Edited(samples, editsMax: 1)),
        (9, Edited(samples, editsMax: 4)));

    private static Gen<byte[]> Edited(IReadOnlyList<byte[]> samples, int editsMax) => Gen.Select(
        Gen.Int[0, samples.Count - 1], Edits.Array[1, editsMax], (index, edits) => edits.Aggregate(samples[index], Apply));

    // Most edits keep the length, or every later field would be out of place.
    private static byte[] Apply(byte[] input, Edit edit)
    {
        var start = edit.Place % (input.Length + 1);
        var end = Math.Min(input.Length, start + edit.Bytes.Length);
        return edit.Kind switch
        {
            < 5 => [.. input[..start], .. edit.Bytes, .. input[end..]],
            5 => [.. input[..start], .. edit.Bytes, .. input[Math.Min(input.Length, start + 1)..]],
            6 => [.. input[..start], .. edit.Bytes, .. input[start..]],
            7 => [.. input[..start], .. input[end..]],
            8 => [.. input[..Math.Min(input.Length, start + edit.Bytes[0])], .. input[start..]],
            _ => input[..start],
        };
    }

    private sealed record Edit(int Kind, int Place, byte[] Bytes);
}
