using System.Globalization;
using System.Net;
using System.Text;
using Paxos.Store;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>The category <c>audit</c> of the log: who tried what, from where, and how it ended. Thread-safe.</summary>
internal sealed partial class AuditLog(ILoggerFactory loggers, TimeProvider timeProvider)
{
    public const string Category = "audit";

    /// <summary>
    /// The maximum number of (caller, call) pairs whose refusals are rate-limited separately. Callers control the names, so all further
    /// pairs share one entry.
    /// </summary>
    public const int KindsMax = 1_000;

    public static readonly TimeSpan RefusalInterval = TimeSpan.FromMinutes(1);

    private const int ShownKeyBytesMax = 64;
    private const int TextCharactersMax = 600;

    private readonly ILogger logger = loggers.CreateLogger(Category);
    private readonly Lock gate = new();
    private readonly Dictionary<(string Who, string Call), (long LoggedAt, long Suppressed)> refusals = [];

    /// <summary>A key, or a range of keys, as printable text.</summary>
    public static string Range(ReadOnlySpan<byte> key, ReadOnlySpan<byte> end) => end.IsEmpty ? Key(key) : $"[{Key(key)}, {Key(end)})";

    /// <summary>The caller's address.</summary>
    public static string From(HttpContext context) => From(context.Connection.RemoteIpAddress);

    public static string From(IPAddress? address) =>
        (address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address)?.ToString() ?? "unix";

    /// <summary>Truncates caller-supplied text, and escapes line breaks, quotes and control characters to prevent log injection.</summary>
    public static string Escape(string text)
    {
        var escaped = new StringBuilder();
        foreach (var character in text.Take(TextCharactersMax))
        {
            var isUnprintable = char.GetUnicodeCategory(character)
                is UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator;
            escaped.Append(isUnprintable || character == '"' ? $"\\u{(int)character:x4}" : $"{character}");
        }

        return text.Length > TextCharactersMax ? $"{escaped}…" : escaped.ToString();
    }

    /// <summary>Writes an entry.</summary>
    /// <param name="who">A user, or the subject of a certificate.</param>
    /// <param name="range">From <see cref="Range"/>.</param>
    public void Write(string who, string from, string call, string outcome, string range = "")
    {
        who = Escape(who);
        from = Escape(from);
        call = Escape(call);
        range = Escape(range);
        outcome = Escape(outcome);
        LogEntry(logger, who, from, call, range, outcome);
    }

    /// <summary>
    /// Logs a refused call, at most once a minute per caller and call, with the number of refusals suppressed since the last entry.
    /// </summary>
    public void Refuse(string who, string from, string call, string outcome, string range = "")
    {
        who = Escape(who);
        call = Escape(call);
        if (ShouldLogRefusal((who, call), out var suppressed))
        {
            LogRefusal(logger, who, Escape(from), call, Escape(range), Escape(outcome), suppressed);
        }
    }

    private static string Key(ReadOnlySpan<byte> key) =>
        KeyText.Escape(key[..Math.Min(key.Length, ShownKeyBytesMax)]) + (key.Length > ShownKeyBytesMax ? "…" : "");

    private bool ShouldLogRefusal((string, string) callerAndCall, out long suppressed)
    {
        lock (gate)
        {
            if (refusals.Count >= KindsMax && !refusals.ContainsKey(callerAndCall))
            {
                // The table is full: evict the oldest entry if it has expired, or else use the shared overflow entry.
                var oldest = refusals.MinBy(refusal => refusal.Value.LoggedAt);
                callerAndCall = HasIntervalPassed(oldest.Value.LoggedAt) && refusals.Remove(oldest.Key) ? callerAndCall : ("", "");
            }

            var isDue = !refusals.TryGetValue(callerAndCall, out var last) || HasIntervalPassed(last.LoggedAt);
            refusals[callerAndCall] = isDue ? (timeProvider.GetTimestamp(), 0) : (last.LoggedAt, last.Suppressed + 1);
            suppressed = last.Suppressed;
            return isDue;
        }
    }

    private bool HasIntervalPassed(long loggedAt) => timeProvider.GetElapsedTime(loggedAt) >= RefusalInterval;

    [LoggerMessage(3601, LogLevel.Information, "who=\"{Who}\" from={From} call=\"{Call}\" range=\"{Range}\" outcome=\"{Outcome}\"")]
    private static partial void LogEntry(ILogger logger, string who, string from, string call, string range, string outcome);

    [LoggerMessage(
        3602, LogLevel.Warning, "who=\"{Who}\" from={From} call=\"{Call}\" range=\"{Range}\" outcome=\"{Outcome}\" others={Others}")]
    private static partial void LogRefusal(ILogger logger, string who, string from, string call, string range, string outcome, long others);
}
