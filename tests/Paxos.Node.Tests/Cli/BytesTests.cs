using Paxos.Cli.CommandLine;
using Paxos.Cli.Etcdctl;
using Paxos.Cli.Streams;

namespace Paxos.Node.Tests.Cli;

/// <summary>Keys and values are bytes on their whole way, and a terminal is shown none that it would obey.</summary>
public sealed class BytesTests
{
    [Theory]
    [InlineData("")]
    [InlineData("6f6cc3a1")]
    [InlineData("61fe")]
    [InlineData("61ff62f09f988063")]
    [InlineData("eda080")]
    [InlineData("f09f98")]
    [InlineData("c3")]
    public void Any_bytes_are_carried_through_a_string(string hexadecimal)
    {
        var bytes = Convert.FromHexString(hexadecimal);

        Assert.Equal(bytes, ByteText.Encode(ByteText.Decode(bytes)).ToByteArray());
    }

    [Fact]
    public void The_systems_list_of_arguments_is_taken_as_it_is()
    {
        var start = ProcessArguments.FromCommandLine([.. "dotnet\0paxosctl.dll\0put\0a"u8, 0xFE, 0, 0], 3);

        Assert.Equal("dotnet", start.ProgramPath);
        Assert.Equal("61fe", Convert.ToHexStringLower(ByteText.Encode(start.Arguments[1]).Span));
        Assert.Equal(["put", ""], [start.Arguments[0], start.Arguments[2]]);
    }

    [Theory]
    [InlineData(@"b\xff", "62ff")]
    [InlineData(@"b\377", "62ff")]
    [InlineData(@"\u00e9\U0001F600", "c3a9f09f9880")]
    [InlineData(@"\a\b\f\n\r\t\v\\\""", "07080c0a0d090b5c22")]
    [InlineData("é", "c3a9")]
    public void Escapes_mean_what_they_mean_in_go(string text, string hexadecimal) =>
        Assert.Equal(hexadecimal, Convert.ToHexStringLower(QuotedText.Parse(text).Span));

    // etcdctl refuses each of them, too.
    [Theory]
    [InlineData(@"\q")]
    [InlineData(@"\xf")]
    [InlineData(@"\xgg")]
    [InlineData(@"\400")]
    [InlineData(@"\08")]
    [InlineData(@"\ud800")]
    [InlineData(@"\U00110000")]
    [InlineData(@"\'")]
    public async Task Unknown_escapes_are_rejected(string escape)
    {
        await using var node = await FakeClientNode.StartAsync();
        var input = System.Text.Encoding.UTF8.GetBytes($"\nput \"k{escape}\" v\n\n\n");

        var outcome = await CommandLine.RunAsync(["--endpoints", node.Endpoint, "txn"], new MemoryStream(input), []);

        Assert.Equal(3, outcome.ExitCode);
        Assert.Empty(node.Store.Requests);
    }

    [Fact]
    public async Task A_transaction_is_not_read_without_end()
    {
        await using var node = await FakeClientNode.StartAsync();
        using var input = new MemoryStream(new byte[40 << 20]);

        var outcome = await CommandLine.RunAsync(["--endpoints", node.Endpoint, "txn"], input, []);

        Assert.Equal((3, true), (outcome.ExitCode, outcome.Error.Contains("at most 16 MiB", StringComparison.Ordinal)));
        Assert.InRange(input.Position, 16 << 20, 17 << 20);
    }

    [Fact]
    public async Task A_transaction_may_hold_any_bytes()
    {
        await using var node = await FakeClientNode.StartAsync();

        await CommandLine.RunAsync(["--endpoints", node.Endpoint, "txn"], new MemoryStream([.. "\nput k\xE9 "u8, 0xFF, .. "\n\n\n"u8]), []);

        Assert.Equal("ff", Convert.ToHexStringLower(node.Store.Find("k\xC3\xA9")!.Value.Span));
    }

    [Theory]
    [InlineData("plain\ttext\n", "plain\ttext\n")]
    [InlineData("olá 日本 \U0001F600\n", "olá 日本 \U0001F600\n")]
    [InlineData("\u001b[31mred\u001b]0;title\a", @"\x1b[31mred\x1b]0;title\x07")]
    [InlineData("one\rtwo\b\u007f", @"one\x0dtwo\x08\x7f")]
    [InlineData("\u009b31m", @"\u009b31m")]
    [InlineData("a\u202eb\u2066c", @"a\u202eb\u2066c")]
    public void A_terminal_is_shown_the_numbers_of_what_it_would_obey(string text, string expected)
    {
        using var terminal = new MemoryStream();
        using var stream = new TerminalStream(terminal, overwritesLines: false);

        stream.Write(System.Text.Encoding.UTF8.GetBytes(text));

        Assert.Equal(expected, System.Text.Encoding.UTF8.GetString(terminal.ToArray()));
    }

    [Fact]
    public void Only_a_progress_line_may_begin_anew()
    {
        using var terminal = new MemoryStream();
        using var stream = new TerminalStream(terminal, overwritesLines: true);

        stream.Write([.. "\r3 of 10\r"u8, 0xFF]);

        Assert.Equal("\r3 of 10\\x0d\\xff", System.Text.Encoding.UTF8.GetString(terminal.ToArray()));
    }
}
