using System.Text;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Decodes the host that a request names. Some of etcd's clients up to 3.5.0 send a URL or a list there. etcd ignores the host, and so does
/// this node, but Kestrel rejects an invalid one and has no switch for that check. So an invalid host is decoded as a valid placeholder.
/// </summary>
internal sealed class HostHeaderEncoding : Encoding
{
    private static readonly HostHeaderEncoding Instance = new();

    /// <summary>The encoding of a header for Kestrel; null for its default.</summary>
    public static Encoding? ForHeader(string header) => header == ":authority" ? Instance : null;

    public override int GetCharCount(byte[] bytes, int index, int count) => count;

    public override int GetChars(byte[] bytes, int byteIndex, int byteCount, char[] chars, int charIndex)
    {
        var host = bytes.AsSpan(byteIndex, byteCount);
        var target = chars.AsSpan(charIndex, byteCount);
        if (host.ContainsAny((byte)'/', (byte)'#', (byte)'%'))
        {
            target.Fill('x');
            return byteCount;
        }

        return Latin1.GetChars(host, target);
    }

    public override int GetByteCount(char[] chars, int index, int count) => count;

    public override int GetBytes(char[] chars, int charIndex, int charCount, byte[] bytes, int byteIndex) =>
        Latin1.GetBytes(chars, charIndex, charCount, bytes, byteIndex);

    public override int GetMaxByteCount(int charCount) => charCount;

    public override int GetMaxCharCount(int byteCount) => byteCount;
}
