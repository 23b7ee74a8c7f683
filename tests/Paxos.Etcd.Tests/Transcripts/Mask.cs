using System.Globalization;
using System.Text.RegularExpressions;

namespace Paxos.Etcd.Tests.Transcripts;

/// <summary>
/// Makes the output of two clusters comparable. Ids are replaced by numbers in the order in which they appear, so that equal ids stay
/// equal. Sizes, times, versions, terms, indexes and hashes are replaced by placeholders.
/// </summary>
internal sealed partial class Mask
{
    private const string Masked = "*";

    // Ids are printed in both bases without leading zeros, so one of few digits has two readings. The hexadecimal one is first.
    private readonly List<ulong[]> ids = [];

    /// <summary>A command with the ids that it means.</summary>
    public string Unmask(string argument) => NumberedId().Replace(argument, match =>
    {
        var number = int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture);
        return ids[number - 1][0].ToString("x16", CultureInfo.InvariantCulture);
    });

    /// <summary>An output without what may differ.</summary>
    public string Apply(string output)
    {
        var text = LogLine().Replace(output, string.Empty);
        text = Address().Replace(text, Masked);

        // etcd lists members in the order of their ids, which are random.
        text = InitialCluster().Replace(text, match => string.Join(',', match.Value.Split(',').Order(StringComparer.Ordinal)));
        text = Id().Replace(text, match => $"id{NumberOf(match.Value)}");
        text = TableRule().Replace(text, "---");
        text = Spaces().Replace(text, " ");
        text = Measure().Replace(text, Masked);
        text = Field().Replace(text, match => $"{match.Groups[1].Value}{Masked}");
        return StatusRow().Replace(text, match => $"{match.Groups[1].Value}{Masked}");
    }

    private static ulong[] Read(string id, NumberStyles style) =>
        ulong.TryParse(id, style, CultureInfo.InvariantCulture, out var value) ? [value] : [];

    private int NumberOf(string id)
    {
        ulong[] readings = [.. Read(id, NumberStyles.AllowHexSpecifier), .. Read(id, NumberStyles.None)];
        if (ids.FindIndex(known => known.Intersect(readings).Any()) is >= 0 and var index)
        {
            return index + 1;
        }

        ids.Add(readings);
        return ids.Count;
    }

    [GeneratedRegex(@"\bid(\d+)\b")]
    private static partial Regex NumberedId();

    // What etcdctl's libraries log on standard error.
    [GeneratedRegex(@"^\{""level"":.*\n", RegexOptions.Multiline)]
    private static partial Regex LogLine();

    [GeneratedRegex(@"127\.0\.0\.1:\d+")]
    private static partial Regex Address();

    [GeneratedRegex(@"\b([0-9a-f]{11,16}|\d{17,20})\b")]
    private static partial Regex Id();

    [GeneratedRegex(@"(?<=ETCD_INITIAL_CLUSTER="")[^""]*")]
    private static partial Regex InitialCluster();

    // The width of a table depends on its contents.
    [GeneratedRegex(@"^\+[-+]+\+$", RegexOptions.Multiline)]
    private static partial Regex TableRule();

    [GeneratedRegex(" {2,}")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"\b\d+(\.\d+)? [kMG]?B\b|\b\d+((\.\d+)?[µm]|\.\d+)s\b|\b3\.\d+\.\d+\b|(?<=remaining\()\d+")]
    private static partial Regex Measure();

    [GeneratedRegex(@"(""(?:raft_?[tT]erm|raft\w*Index|dbSize|dbSizeInUse|hash|ttl)"":|""(?:Raft\w+|DBSize|Hash|TTL)"" : )\d+")]
    private static partial Regex Field();

    // Term and indexes after "is leader" and "is learner", or a hash after its endpoint; with commas, or in a table.
    [GeneratedRegex(@"((?:(?:true|false),? (?:\| )?){2}|^(?:\| )?(?:http://)?\*,? (?:\| )?)\d+(?:,? (?:\| )?\d+)*", RegexOptions.Multiline)]
    private static partial Regex StatusRow();
}
