using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;
using Paxos.Node.Telemetry.Metering;
using Paxos.Node.Telemetry.Writes;

namespace Paxos.Node.Telemetry;

/// <summary>Registers the log, the metrics and the event history, which all other features write to.</summary>
internal static class TelemetryServices
{
    public static IServiceCollection AddTelemetry(this IServiceCollection services, NodeOptions options)
    {
        var ring = new LogRing(new LogRingOptions(), TimeProvider.System);
        services.AddSingleton(ring);
        services.AddLogging(logging => logging.AddNodeLogging(options.LogFormat, options.LogLevel, ring));
        services.AddSingleton<LogThrottle>();
        services.AddSingleton<AuditLog>();
        services.AddSingleton<SlowCallLog>();
        services.AddSingleton<NodeMeters>();
        services.AddSingleton<WriteRecorder>();
        services.AddSingleton<EventCounters>();
        services.AddSingleton(new EventHistory(options.Name, TimeProvider.System));
        services.AddSingleton<EventLog>();
        services.AddSingleton<SystemdReporter>();
        return services;
    }
}
