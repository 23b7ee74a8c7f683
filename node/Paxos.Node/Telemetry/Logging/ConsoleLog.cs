using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;

namespace Paxos.Node.Telemetry.Logging;

/// <summary>
/// Writes the log to the console. Lines go to standard output through a queue, so that a reader that stops reading does not block the
/// node. A critical line says why the process exits. In the queue it could be lost with the process, so it goes to standard error at
/// once, in the same format.
/// </summary>
internal sealed class ConsoleLog(IOptionsMonitor<ConsoleLoggerOptions> options, IEnumerable<ConsoleFormatter> formatters) : ILoggerProvider
{
    private readonly ConsoleLoggerProvider queuedProvider = new(options, formatters);
    private readonly ConsoleFormatter formatter = formatters.Single(candidate => candidate.Name == options.CurrentValue.FormatterName);

    public ILogger CreateLogger(string categoryName) => new CategoryLogger(this, categoryName, queuedProvider.CreateLogger(categoryName));

    /// <summary>Waits, for a bounded time, until the queue has been written.</summary>
    public void Dispose() => queuedProvider.Dispose();

    private sealed class CategoryLogger(ConsoleLog log, string name, ILogger queuedLogger) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => queuedLogger.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => queuedLogger.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (logLevel != LogLevel.Critical)
            {
                queuedLogger.Log(logLevel, eventId, state, exception, formatter);
                return;
            }

            using var line = new StringWriter();
            log.formatter.Write(new LogEntry<TState>(logLevel, name, eventId, state, exception, formatter), null, line);
            StandardError.Write(line.ToString());
        }
    }
}
