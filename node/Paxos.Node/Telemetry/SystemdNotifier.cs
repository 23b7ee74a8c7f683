using System.Net.Sockets;
using System.Text;

namespace Paxos.Node.Telemetry;

/// <summary>Reports startup progress to systemd by sd_notify(3). Does nothing if the node is not a systemd service.</summary>
internal sealed partial class SystemdNotifier(ILogger<SystemdNotifier> logger)
{
    private static readonly TimeSpan TimeoutExtension = TimeSpan.FromSeconds(90);

    private string? path = Environment.GetEnvironmentVariable("NOTIFY_SOCKET");

    public Task AnnounceReadyAsync(CancellationToken cancellationToken) => SendAsync("READY=1", cancellationToken);

    /// <summary>Extends the unit's start timeout, so that systemd does not kill a slow startup that is making progress.</summary>
    public Task ExtendTimeoutAsync(string progress, CancellationToken cancellationToken) =>
        SendAsync($"EXTEND_TIMEOUT_USEC={(long)TimeoutExtension.TotalMicroseconds}\nSTATUS={progress}", cancellationToken);

    private async Task SendAsync(string message, CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(path))
        {
            return;
        }

        try
        {
            using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
            var target = new UnixDomainSocketEndPoint(path is ['@', .. var abstractName] ? $"\0{abstractName}" : path);
            await socket.SendToAsync(Encoding.ASCII.GetBytes(message), target, cancellationToken);
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException)
        {
            LogNotifyFailed(path, failure.Message);
            path = null;
        }
    }

    [LoggerMessage(3212, LogLevel.Warning, "systemd cannot be notified that the node is ready. NOTIFY_SOCKET is {Path}: {Reason}")]
    private partial void LogNotifyFailed(string path, string reason);
}
