using System.CommandLine;
using Paxos.Cli.Output;

namespace Paxos.Node.Tests.Cli;

/// <summary>The etcdctl-compatible commands, without a server; tests/Paxos.Etcd.Tests compares them with etcdctl itself.</summary>
public sealed class EtcdctlCommandTests
{
    [Theory]
    [InlineData("get")]
    [InlineData("put")]
    [InlineData("del")]
    [InlineData("txn")]
    [InlineData("watch")]
    [InlineData("compaction")]
    [InlineData("lease")]
    [InlineData("endpoint")]
    [InlineData("snapshot copy")]
    [InlineData("bench")]
    [InlineData("lock")]
    [InlineData("make-mirror")]
    [InlineData("check perf")]
    [InlineData("help")]
    public async Task Help_is_what_was_reviewed(string command)
    {
        var outcome = await CommandLine.RunAsync([.. command.Split(' '), "--help"]);

        Assert.Equal(0, outcome.ExitCode);
        Golden.Check(
            $"Paxos.Node.Tests/Cli/help-{command.Replace(' ', '-')}.txt",
            outcome.Output.Replace(RootCommand.ExecutableName, "paxosctl", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(128, "get command needs one argument as key", "get")]
    [InlineData(128, "Unknown option '--kyes-only'. Did you mean '--keys-only'?", "get", "a", "--kyes-only")]
    [InlineData(4, "wide not supported as output format", "get", "a", "-w", "wide")]
    [InlineData(4, "bad sort target COLOUR", "get", "a", "--sort-by", "COLOUR")]
    [InlineData(128, "A value must have at most 1572864 bytes", "put", "a")]
    [InlineData(1, "Nothing was written.", "put", "a", "b", "--endpoints", "127.0.0.1:1", "--timeout", "2s")]
    [InlineData(1, "'/' is a folder, but a file is required.", "snapshot", "status", "/")]
    [InlineData(1, "cannot be reached", "get", "a", "--endpoints", "http://127.0.0.1:1", "--timeout", "2s")]
    public async Task Failures_end_with_etcdctls_exit_codes(int exitCode, string expected, params string[] arguments)
    {
        var outcome = await CommandLine.RunAsync(arguments, new MemoryStream(new byte[1_572_865]), []);

        Assert.Equal(exitCode, outcome.ExitCode);
        Assert.Contains(expected, outcome.Error, StringComparison.Ordinal);
        Assert.Empty(outcome.Output);
    }

    [Theory]
    [InlineData(0, "0 B")]
    [InlineData(999, "999 B")]
    [InlineData(1_234, "1.2 kB")]
    [InlineData(20_480, "20 kB")]
    [InlineData(7_300_000, "7.3 MB")]
    public void Sizes_are_written_as_etcdctl_writes_them(long bytes, string expected) => Assert.Equal(expected, GoText.Size(bytes));

    [Theory]
    [InlineData("plain", "\"plain\"")]
    [InlineData("a\"b\\c\n\0", "\"a\\\"b\\\\c\\n\\x00\"")]
    [InlineData("olá\u202e", "\"olá\\u202e\"")]
    public void Texts_are_quoted_as_go_quotes_them(string text, string expected) =>
        Assert.Equal(expected, GoText.Quote(System.Text.Encoding.UTF8.GetBytes(text)));
}
