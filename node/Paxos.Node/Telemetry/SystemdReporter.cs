using System.Net.Sockets;
using Microsoft.Extensions.Hosting.Systemd;

namespace Paxos.Node.Telemetry;

/// <summary>Reports startup progress to systemd. Does nothing if the node is not a systemd service.</summary>
/// <remarks>The library's <c>AddSystemd</c> would report readiness without a quorum, and change the log's format.</remarks>
internal sealed partial class SystemdReporter(ILogger<SystemdReporter> logger)
{
    private static readonly TimeSpan TimeoutExtension = TimeSpan.FromSeconds(90);

    private SystemdNotifier? notifier = new();

    public void AnnounceReady() => Notify(ServiceState.Ready);

    /// <summary>Extends the unit's start timeout, so that systemd does not kill a slow startup that is making progress.</summary>
    public void ExtendTimeout(string progress) =>
        Notify(new ServiceState($"EXTEND_TIMEOUT_USEC={(long)TimeoutExtension.TotalMicroseconds}\nSTATUS={progress}"));

    private void Notify(ServiceState state)
    {
        try
        {
            notifier?.Notify(state);
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException)
        {
            LogNotifyFailed(Environment.GetEnvironmentVariable("NOTIFY_SOCKET"), failure.Message);
            notifier = null;
        }
    }

    [LoggerMessage(3212, LogLevel.Warning, "systemd cannot be notified that the node is ready. NOTIFY_SOCKET is {Path}: {Reason}")]
    private partial void LogNotifyFailed(string? path, string reason);
}
