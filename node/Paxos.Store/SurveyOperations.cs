namespace Paxos.Store;

/// <summary>The kinds of survey: a paged scan of the keys under a prefix. The numeric values are serialized, and must not change.</summary>
public enum SurveyKind
{
    /// <summary>Lists one level of the slash-separated hierarchy, like a directory: keys, and prefixes with their key counts.</summary>
    Level = 1,

    /// <summary>The next keys that contain a text.</summary>
    Search = 2,

    /// <summary>The largest keys and prefixes, with their bytes.</summary>
    Usage = 3,
}

/// <summary>
/// Reads one page of a key listing, search or usage report under a prefix, called a survey. It visits a bounded number of keys in an
/// immutable copy of the store, and only keys that the caller may read.
/// </summary>
/// <param name="Prefix">At most <see cref="NameBytesMax"/> bytes.</param>
/// <param name="Limit">The maximum number of rows, 1 to <see cref="RowsMax"/>. A usage report may add two partial rows.</param>
public sealed record SurveyOperation(SurveyKind Kind, ReadOnlyMemory<byte> Prefix, int Limit) : ViewOperation
{
    /// <summary>Longer names are truncated, so that a list of long keys stays small.</summary>
    public const int NameBytesMax = 1_024;

    /// <summary>The maximum number of rows: a quarter of a megabyte with the longest names.</summary>
    public const int RowsMax = 250;

    /// <summary>The maximum number of keys visited for one page: a few milliseconds, during which other large reads wait.</summary>
    public const int VisitsMax = 32_768;

    /// <summary>The first key to visit; empty for the first of the prefix.</summary>
    public ReadOnlyMemory<byte> From { get; init; }

    /// <summary>For usage: how many slash-separated levels below the prefix keys are grouped by.</summary>
    public int Depth { get; init; } = 1;

    /// <summary>For a search: the bytes that a key has somewhere after the prefix.</summary>
    public ReadOnlyMemory<byte> Text { get; init; }

    /// <summary>For a search: whether capital and small letters are equal. It is encoded as a depth, which a search lacks.</summary>
    public bool IgnoresCase
    {
        get => Kind == SurveyKind.Search && Depth == 2;
        init => Depth = value && Kind == SurveyKind.Search ? 2 : Depth;
    }
}

/// <summary>What a row's name stands for. The numeric values are serialized, and must not change.</summary>
public enum RowKind
{
    /// <summary>One key.</summary>
    Key = 1,

    /// <summary>All keys that start with the name, which ends with a slash.</summary>
    Prefix = 2,

    /// <summary>The name is truncated: the row stands for all longer keys that start with it.</summary>
    Cut = 3,
}

/// <summary>A key or a group of keys.</summary>
/// <param name="Keys">The number of live keys.</param>
/// <param name="Bytes">Their size, as quotas count it. Only for usage.</param>
/// <param name="HistoryBytes">The size of older versions and deleted keys, which a compaction frees. Only for usage.</param>
public sealed record SurveyRow(ReadOnlyMemory<byte> Name, RowKind Kind, long Keys, long Bytes = 0, long HistoryBytes = 0)
{
    /// <summary>The total size, by which usage rows are sorted.</summary>
    public long AllBytes => Bytes + HistoryBytes;

    /// <summary>The first key after those of this row; empty if there can be none.</summary>
    public ReadOnlyMemory<byte> End
    {
        get
        {
            if (Kind == RowKind.Key)
            {
                return (byte[])[.. Name.Span, 0];
            }

            if (KeyRange.OfPrefix(Name) is { IsUnbounded: false } range)
            {
                return range.RangeEnd;
            }

            return default;
        }
    }

    /// <summary>This row with the numbers of another added.</summary>
    public SurveyRow Plus(SurveyRow other) =>
        this with { Keys = Keys + other.Keys, Bytes = Bytes + other.Bytes, HistoryBytes = HistoryBytes + other.HistoryBytes };
}

/// <summary>The rows of one page, in the order of their names.</summary>
/// <param name="Total">For usage: the sum over all keys visited for this page.</param>
/// <param name="Next">The <see cref="SurveyOperation.From"/> of the next page; empty after the last.</param>
public sealed record SurveyResult(long Revision, IReadOnlyList<SurveyRow> Rows, SurveyRow Total, ReadOnlyMemory<byte> Next)
    : OperationResult;

/// <summary>Reads the newest versions of one key between two revisions. The result is empty if the caller may not read the key.</summary>
/// <param name="IsCut">Whether the key is truncated. The first existing key with this prefix is read then.</param>
/// <param name="After">Only versions above this revision.</param>
/// <param name="Before">Only versions below this revision; 0 for no bound.</param>
public sealed record VersionsOperation(ReadOnlyMemory<byte> Key, bool IsCut, long After, long Before) : ViewOperation
{
    /// <summary>The maximum number of versions in a result.</summary>
    public const int CountMax = 10;

    /// <summary>Longer values are truncated.</summary>
    public const int ValueBytesMax = 32 << 10;
}

/// <summary>A version without its key.</summary>
/// <param name="ValueBytes">The length of the value before truncation.</param>
public sealed record ShownVersion(KeyValue Version, long ValueBytes);

/// <summary>Versions of a key, the newest first.</summary>
/// <param name="More">Whether there are older ones within the bounds.</param>
public sealed record VersionsResult(long Revision, IReadOnlyList<ShownVersion> Versions, bool More) : OperationResult;
