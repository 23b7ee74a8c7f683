namespace Paxos.Store.Views;

/// <summary>Merges the pages of a usage survey (a scan that sums keys and bytes by prefix), and keeps only the largest rows.</summary>
public sealed class UsageTally(ReadOnlyMemory<byte> prefix, int limit)
{
    private List<SurveyRow> rows = [];

    /// <summary>The sum of all keys so far.</summary>
    public SurveyRow Total { get; private set; } = new(prefix, RowKind.Prefix, 0);

    /// <summary>The largest first.</summary>
    public IEnumerable<SurveyRow> Largest => rows.OrderByDescending(row => row.AllBytes).Take(limit);

    /// <summary>Adds the next page. Its first row may continue the last row of the previous page.</summary>
    public void Add(SurveyResult step)
    {
        Total = Total.Plus(step.Total);
        foreach (var row in step.Rows)
        {
            if (rows is [.., var last] && last.Kind == row.Kind && last.Name.Span.SequenceEqual(row.Name.Span))
            {
                rows[^1] = last.Plus(row);
            }
            else
            {
                // Copy the name, or it would keep the whole page in memory.
                rows.Add(row with { Name = row.Name.ToArray() });
            }
        }

        rows = KeepLargest(rows, limit);
    }

    /// <summary>Keeps the largest rows in order, plus the first and the last, which may continue on adjacent pages.</summary>
    internal static List<SurveyRow> KeepLargest(List<SurveyRow> rows, int limit)
    {
        var largestIndexes = Enumerable.Range(0, rows.Count).OrderByDescending(index => rows[index].AllBytes).Take(limit);
        return rows.Count <= limit ? rows : [.. largestIndexes.Union([0, rows.Count - 1]).Order().Select(index => rows[index])];
    }

    internal static SurveyRow Sum(SurveyRow named, List<SurveyRow> rows) => named with
    {
        Keys = rows.Sum(row => row.Keys),
        Bytes = rows.Sum(row => row.Bytes),
        HistoryBytes = rows.Sum(row => row.HistoryBytes),
    };
}
