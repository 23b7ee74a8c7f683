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
    public void Text_is_read_in_the_encoding_that_its_mark_names(string name)
    {
        var encoding = Encoding.GetEncoding(name);

        Assert.Equal(Text, Read([.. encoding.Preamble, .. encoding.GetBytes(Text)]));
        Assert.Equal(name == "utf-8", TextFile.TryRead(encoding.GetBytes(Text), out _, out _));
    }

    [Theory]
    [InlineData("a\r\nb\r\n", "a\nb\n")]
    [InlineData("a\rb\r", "a\nb\n")]
    [InlineData("a\n\r\nb", "a\n\nb")]
    [InlineData("\uFEFFa\n\uFEFFb", "a\nb")]
    [InlineData("a \uFEFFb", "a \uFEFFb")]
    [InlineData("a\f\u0085\u2028\uFFFDb", "a\f\u0085\u2028\uFFFDb")]
    [InlineData("", "")]
    public void Lines_end_in_one_way_and_marks_of_joined_files_are_no_text(string written, string read) =>
        Assert.Equal(read, Read(Encoding.UTF8.GetBytes(written)));

    [Theory]
    [InlineData("a: 1\r\nb: Divis\u00E3o", 2, 9)]
    [InlineData("\u0093a\u0094", 1, 1)]
    [InlineData("last\u00E7", 1, 5)]
    [InlineData("\u00EF\u00BB\u00BFlast\u00E7", 1, 5)]
    [InlineData("abc\0def", 1, 4)]
    [InlineData("\u00FF\u00FEa\0\n\0\0\u00D8b\0", 2, 1)]
    [InlineData("\u00FF\u00FEa\0b\0c", 1, 3)]
    [InlineData("a\0b\0", 1, 2)]
    public void Bytes_that_are_no_text_are_rejected_with_their_place(string bytes, int line, int column)
    {
        var isText = TextFile.TryRead(Encoding.Latin1.GetBytes(bytes), out var read, out var fault);

        Assert.False(isText);
        Assert.Empty(read);
        Assert.Equal((line, column), (fault.Line, fault.Column));
    }

    private static string Read(byte[] bytes)
    {
        Assert.True(TextFile.TryRead(bytes, out var text, out var fault), $"{fault}");
        return text;
    }
}
