using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>JSON lines with the keys and levels of etcd's logger, zap, so that a collector's rules for etcd's log keep working.</summary>
internal sealed class ZapFormatter(TimeProvider timeProvider) : ConsoleFormatter(FormatterName)
{
    public const string FormatterName = "zap";

    /// <summary>The event whose line has etcd's field <c>"status":"SERVING"</c>, which Testcontainers waits for.</summary>
    public const int ServingEvent = 3211;

    public override void Write<TState>(in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        var level = logEntry.LogLevel switch
        {
            LogLevel.Critical => "fatal",
            LogLevel.Error => "error",
            LogLevel.Warning => "warn",
            LogLevel.Information => "info",
            _ => "debug",
        };
        var time = timeProvider.GetUtcNow().ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture);
        var message = Quote(logEntry.Formatter(logEntry.State, logEntry.Exception));
        var error = logEntry.Exception is { } thrown ? $",\"error\":{Quote(thrown.ToString())}" : "";
        var status = logEntry.EventId.Id == ServingEvent ? ",\"status\":\"SERVING\"" : "";
        textWriter.WriteLine(
            $$"""{"level":"{{level}}","ts":"{{time}}","caller":{{Quote(logEntry.Category)}},"msg":{{message}}{{status}}{{error}}}""");
    }

    // Converting to UTF-8 first replaces unpaired surrogates, on which the JSON encoder would throw.
    private static string Quote(string text) =>
        $"\"{JsonEncodedText.Encode(System.Text.Encoding.UTF8.GetBytes(text), JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"";
}
