using Microsoft.Extensions.Logging.Console;
using Paxos.Node.Settings;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>Configures logging to the console, in the chosen format, and to the in-memory ring buffer that the web UI shows.</summary>
internal static class LoggingSetup
{
    /// <summary>RFC 3339 in UTC, to the millisecond: the same in text, in JSON and on the web UI.</summary>
    private const string TimestampFormat = "yyyy-MM-ddTHH:mm:ss.fffZ";

    /// <summary>Replaces the host's default providers by the console and <paramref name="ring"/>.</summary>
    public static ILoggingBuilder AddNodeLogging(this ILoggingBuilder logging, LogFormat format, LogLevel minimum, LogRing ring)
    {
        logging.ClearProviders();
        logging.SetMinimumLevel(minimum);

        // The web server logs every request at Information; the web UI's own polling would drown the node's lines.
        logging.AddFilter("Microsoft.AspNetCore", Higher(minimum, LogLevel.Warning));
        logging.AddFilter("Microsoft.Extensions", Higher(minimum, LogLevel.Warning));

        // The host's "listening on" lines mislead: they show http:// because TLS is terminated earlier, and they list internal ports.
        logging.AddFilter("Microsoft.Hosting.Lifetime", Higher(minimum, LogLevel.Warning));

        // The host would log a startup failure with a stack trace, ahead of the node's own message that says what to do.
        logging.AddFilter("Microsoft.Extensions.Hosting.Internal.Host", LogLevel.Critical);
        logging.AddFilter("Grpc", Higher(minimum, LogLevel.Warning));
        logging.AddFilter("System.Net.Http", Higher(minimum, LogLevel.Warning));

        // While this category logs anything at all, the web server creates an Activity for each request, which nothing reads.
        logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        logging.AddProvider(ring);
        AddConsole(logging, format);

        // ConsoleLog replaces the library's own provider, which queues critical lines as well.
        logging.Services.Remove(logging.Services.Single(service => service.ImplementationType == typeof(ConsoleLoggerProvider)));
        logging.Services.AddSingleton<ConsoleLog>();
        logging.Services.AddSingleton<ILoggerProvider>(provider => provider.GetRequiredService<ConsoleLog>());

        // A reader of standard output that stops reading must not stop the node; the ring still has the lines.
        logging.Services.Configure<ConsoleLoggerOptions>(
            console => console.QueueFullMode = ConsoleLoggerQueueFullMode.DropWrite);
        return logging;
    }

    private static void AddConsole(ILoggingBuilder logging, LogFormat format)
    {
        switch (format)
        {
            case LogFormat.Text:
                logging.AddSimpleConsole(console =>
                {
                    console.SingleLine = true;
                    console.UseUtcTimestamp = true;
                    console.TimestampFormat = $"{TimestampFormat} ";
                });
                break;
            case LogFormat.Json:
                logging.AddJsonConsole(console =>
                {
                    console.UseUtcTimestamp = true;
                    console.TimestampFormat = TimestampFormat;
                });
                break;
            case LogFormat.Zap:
                logging.AddConsole(console => console.FormatterName = ZapFormatter.FormatterName);
                logging.Services.AddSingleton<ConsoleFormatter>(new ZapFormatter(TimeProvider.System));
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(format), format, "The log format must be Text, Json or Zap.");
        }
    }

    private static LogLevel Higher(LogLevel left, LogLevel right) => left > right ? left : right;
}
