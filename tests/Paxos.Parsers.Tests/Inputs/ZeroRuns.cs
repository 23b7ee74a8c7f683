namespace Paxos.Parsers.Tests.Inputs;

/// <summary>
/// A short form of files that are mostly padding, so that an edit at a random place hits a field. A mark and a number stand for that many
/// times 64 zeros; with the number 0, for the mark's own byte.
/// </summary>
internal static class ZeroRuns
{
    private const byte Mark = 0xF5;
    private const int UnitBytes = 64;

    public static byte[] Pack(byte[] file)
    {
        var packed = new List<byte>();
        for (var at = 0; at < file.Length;)
        {
            var zeros = file.AsSpan(at).IndexOfAnyExcept((byte)0) is >= 0 and var next ? next : file.Length - at;
            var units = at % UnitBytes == 0 ? Math.Min(zeros / UnitBytes, byte.MaxValue) : 0;
            packed.AddRange(units > 0 || file[at] == Mark ? [Mark, (byte)units] : [file[at]]);
            at += Math.Max(1, units * UnitBytes);
        }

        return [.. packed];
    }

    public static byte[] Unpack(byte[] packed, int bytesMax)
    {
        var file = new byte[bytesMax];
        var length = 0;
        for (var at = 0; at < packed.Length && length < bytesMax; at++)
        {
            var next = packed[at];
            if (next == Mark && ++at < packed.Length && packed[at] > 0)
            {
                length += packed[at] * UnitBytes;
            }
            else
            {
                file[length++] = next;
            }
        }

        return file[..Math.Min(length, bytesMax)];
    }
}
