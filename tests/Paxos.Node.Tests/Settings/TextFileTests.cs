using System.Text;
using Paxos.Api.Text;

namespace Paxos.Node.Tests.Settings;

/// <summary>Files as editors, shells and spreadsheets save them.</summary>
public sealed class TextFileTests
{
    private const string Text = "name: Ação 𝄞\nport: 1\n";

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    [InlineData("utf-32")]
    [InlineData("utf-32BE")]
    public void Text_is_read_in_each_encoding_with_and_without_its_mark(string name)
    {
        var encoding = Encoding.GetEncoding(name);

        Assert.Equal(Text, Read(encoding.GetBytes(Text)));
        Assert.Equal(Text, Read([.. encoding.Preamble, .. encoding.GetBytes(Text)]));
    }

    [Theory]
    [InlineData("a\r\nb\r\n", "a\nb\n")]
    [InlineData("a\rb\r", "a\nb\n")]
    [InlineData("a\n\r\nb", "a\n\nb")]
    [InlineData("\uFEFFa\n\uFEFFb", "a\nb")]
    [InlineData("a \uFEFFb", "a \uFEFFb")]
    [InlineData("", "")]
    public void Lines_end_in_one_way_and_marks_of_joined_files_are_no_text(string written, string read) =>
        Assert.Equal(read, Read(Encoding.UTF8.GetBytes(written)));

    [Theory]
    [InlineData("a: 1\r\nb: Divis\u00E3o", 2, 9, "The byte 0xE3 is not valid UTF-8 text. Save the file as UTF-8.", "Windows-1252")]
    [InlineData("\u0093a\u0094", 1, 1, "The byte 0x93 is not valid UTF-8 text.", "Windows-1252")]
    [InlineData("last\u00E7", 1, 5, "The byte 0xE7 is not valid UTF-8 text.", "Windows-1252")]
    [InlineData("abc\0def", 1, 4, "The byte 0x00 is not valid UTF-8 text. Save the file as UTF-8.", "")]
    [InlineData("\u00FF\u00FEa\0\n\0\0\u00D8b\0", 2, 1, "The byte 0x00 is not valid UTF-16 text. Save the file as UTF-8.", "")]
    [InlineData("a\0b\0c", 1, 3, "The byte 0x63 is not valid UTF-16 text.", "")]
    public void Bytes_that_are_no_text_are_rejected_with_their_place(string bytes, int line, int column, string text, string hint)
    {
        var isText = TextFile.TryRead(Encoding.Latin1.GetBytes(bytes), out var read, out var fault);

        Assert.False(isText);
        Assert.Empty(read);
        Assert.Equal((line, column), (fault.Line, fault.Column));
        Assert.StartsWith(text, fault.Text, StringComparison.Ordinal);
        Assert.Contains(hint, fault.Text, StringComparison.Ordinal);
    }

    private static string Read(byte[] bytes)
    {
        Assert.True(TextFile.TryRead(bytes, out var text, out var fault), fault.Text);
        return text;
    }
}
