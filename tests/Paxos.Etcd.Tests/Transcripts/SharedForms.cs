using System.Text.RegularExpressions;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>
/// Takes out of a program's output what etcdctl has changed since an older version, so that paxosctl, which prints as 3.7 does, can be
/// compared with that version in all the rest. <see cref="FormTests"/> checks the parts that are taken out.
/// </summary>
internal sealed partial class SharedForms(IProgram program, Version older) : IProgram
{
    // Storage version; in use, percentage and quota; the downgrade.
    private static readonly int[] NewStatusColumns = [3, 5, 6, 7, 14, 15];

    /// <inheritdoc/>
    public async Task<Outcome> RunAsync(IReadOnlyList<string> arguments, string input, int? lines)
    {
        var outcome = await program.RunAsync(arguments, input, lines);

        // The frames of tables depend on the version of a library that etcdctl was built with. Ours stay ASCII.
        var text = Corner().Replace(outcome.Output, "+").Replace('─', '-').Replace('│', '|');
        if (older < new Version(3, 7))
        {
            text = NewJsonField().Replace(text, "");
            text = text.Replace("clientURLS", "clientURLs", StringComparison.Ordinal);
            text = OldResponseName().Replace(text, match =>
                $"\"response{Capital().Replace(match.Groups[1].Value, "_$0")}\"".ToLowerInvariant());
        }

        if (older < new Version(3, 6))
        {
            text = ChangedLine().Replace(text, "").Replace(" added as learner to ", " added to ", StringComparison.Ordinal);
            text = arguments.Contains("status") ? WithoutColumns(text, 16, NewStatusColumns) : text;
            text = arguments.Contains("hashkv") ? WithoutColumns(text, 3, [2]) : text;
        }

        return outcome with { Output = text };
    }

    // The width of a table's frame goes with its columns.
    private static string WithoutColumns(string text, int columns, int[] dropped) => string.Join('\n', text.Split('\n').Select(line =>
    {
        var (separator, edge) = line switch
        {
            ['|', ..] => ("|", "|"),
            ['+', ..] => ("+", "+"),
            _ => (", ", ""),
        };
        var cells = line[edge.Length..^edge.Length].Split(separator);
        return cells.Length == columns ? edge + string.Join(separator, cells.Where((_, index) => !dropped.Contains(index))) + edge : line;
    }));

    [GeneratedRegex("[┌┬┐├┼┤└┴┘]")]
    private static partial Regex Corner();

    [GeneratedRegex(@",""CancelReason"":""[^""]*""|,""hash_revision"":\d+")]
    private static partial Regex NewJsonField();

    [GeneratedRegex(@"""Response(Range|Put|DeleteRange)""")]
    private static partial Regex OldResponseName();

    [GeneratedRegex("[A-Z]")]
    private static partial Regex Capital();

    [GeneratedRegex(
        @"^(""(StorageVersion|DBSizeInUse|DBSizeQuota|Downgrade\w+|HashRevision)"" : .*|""Revision"" : 0|Server version .*)\n",
        RegexOptions.Multiline)]
    private static partial Regex ChangedLine();
}
