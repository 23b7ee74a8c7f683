namespace Paxos.Node.Telemetry.Logging;

/// <summary>The line of a slow call is for every reader of the log, but its user and its prefix are not.</summary>
internal static class LogRedaction
{
    public const int SlowCallEventId = 3215;

    /// <summary>Begins the private end of that line. Nothing before it is a caller's free text.</summary>
    public const string FirstPrivateField = " user=";

    /// <summary>A line for a reader who may not see users and keys.</summary>
    public static LogLine Redact(LogLine line) =>
        line.EventId == SlowCallEventId && line.Message.IndexOf(FirstPrivateField, StringComparison.Ordinal) is >= 0 and var end
            ? line with { Message = line.Message[..end] }
            : line;
}
