using System.Text;

namespace Paxos.Node.ClientApi;

/// <summary>
/// A request's method and key, without its value. It is formatted only when displayed, because a node handles thousands of requests a
/// second.
/// </summary>
/// <param name="Key">The key, or the first of a range; empty where there is none.</param>
internal readonly record struct RequestSummary(string Verb, ReadOnlyMemory<byte> Key = default)
{
    private const int ShownKeyBytesMax = 128;

    public static implicit operator RequestSummary(string verb) => new(verb);

    public override string ToString()
    {
        if (Key.IsEmpty)
        {
            return Verb;
        }

        if (Key.Span is [0])
        {
            return $"{Verb} all";
        }

        var key = Encoding.UTF8.GetString(Key.Span[..Math.Min(Key.Length, ShownKeyBytesMax)]);
        return $"{Verb} {string.Concat(key.Select(character => char.IsControl(character) ? '?' : character))}";
    }
}

/// <summary>A request that was served.</summary>
/// <param name="Revision">The revision of the response; 0 where it has none.</param>
/// <param name="At">When, in UTC.</param>
internal readonly record struct LoggedResponse(RequestSummary Request, string Outcome, long Revision, DateTimeOffset At, TimeSpan Duration);

/// <summary>The newest responses of this client node, in memory and without values. Thread-safe.</summary>
internal sealed class ResponseLog
{
    public const int RecordsMax = 1_000;

    private readonly Lock gate = new();
    private readonly Queue<LoggedResponse> records = new(RecordsMax);

    /// <summary>Adds a response, and drops the oldest when there are too many.</summary>
    public void Add(LoggedResponse record)
    {
        lock (gate)
        {
            if (records.Count == RecordsMax)
            {
                records.Dequeue();
            }

            records.Enqueue(record);
        }
    }

    /// <summary>All responses kept, newest last.</summary>
    public IReadOnlyList<LoggedResponse> Read()
    {
        lock (gate)
        {
            return [.. records];
        }
    }
}
