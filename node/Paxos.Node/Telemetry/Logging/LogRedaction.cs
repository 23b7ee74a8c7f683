namespace Paxos.Node.Telemetry.Logging;

/// <summary>Removes the user and the key prefix from slow-call log lines, for readers who may not see them.</summary>
internal static class LogRedaction
{
    public const int SlowCallEventId = 3215;

    /// <summary>Starts the private part of the line. No caller-supplied text precedes it.</summary>
    public const string FirstPrivateField = " user=";

    /// <summary>A line for a reader who may not see users and keys.</summary>
    public static LogLine Redact(LogLine line) =>
        line.EventId == SlowCallEventId && line.Message.IndexOf(FirstPrivateField, StringComparison.Ordinal) is >= 0 and var end
            ? line with { Message = line.Message[..end] }
            : line;
}
