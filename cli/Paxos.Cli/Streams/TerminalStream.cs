using System.Buffers;
using System.Text;
using Paxos.Administration.Connections;
using Paxos.Administration.Reporting;

namespace Paxos.Cli.Streams;

/// <summary>
/// Output to a terminal. A terminal obeys control characters, so stored bytes could change its colours, hide lines or type for its user:
/// unprintable characters are therefore escaped. Output to a pipe or a file stays unchanged.
/// </summary>
/// <param name="overwritesLines">Whether a text may begin with a carriage return, as a progress line does.</param>
internal sealed class TerminalStream(Stream terminal, bool overwritesLines) : UnseekableStream
{
    private static readonly SearchValues<byte> PrintableBytes = SearchValues.Create(
        [(byte)'\t', (byte)'\n', .. Enumerable.Range(0x20, 0x7F - 0x20).Select(character => (byte)character)]);

    public override bool CanWrite => true;

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        if (overwritesLines && buffer is [(byte)'\r', ..])
        {
            terminal.Write(buffer[..1]);
            buffer = buffer[1..];
        }

        if (buffer.IndexOfAnyExcept(PrintableBytes) < 0)
        {
            terminal.Write(buffer);
            return;
        }

        terminal.Write(Encoding.UTF8.GetBytes(PrintableText.Escape(buffer, Escape)));
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Flush() => terminal.Flush();

    private static string Escape(Rune rune) =>
        rune.Value is '\n' or '\t' || PrintableText.IsPrintable(rune) ? rune.ToString() : PrintableText.EscapeCharacter(rune);
}
