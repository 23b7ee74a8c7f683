namespace Paxos.Store;

/// <summary>Formats keys for messages and logs.</summary>
public static class KeyText
{
    /// <summary>Printable ASCII, with every other byte, backslashes and quotes as <c>\xff</c>.</summary>
    public static string Escape(ReadOnlySpan<byte> key) => string.Concat(
        key.ToArray().Select(value => (char)value is >= ' ' and <= '~' and not ('\\' or '"') ? $"{(char)value}" : $"\\x{value:x2}"));
}
