using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Hosting;

/// <summary>Announces that the node is ready: to systemd by sd_notify(3), and to tools by the same log line as etcd.</summary>
internal sealed partial class ReadyAnnouncer(
    NodeOptions options,
    INodeStatusSource status,
    RoleReader roles,
    SystemdNotifier systemd,
    TimeProvider timeProvider,
    ILogger<ReadyAnnouncer> logger)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// How long a node that serves clients waits for its vote and for the other members' addresses. A member that was added as a learner
    /// gets no vote, and one that is down gives no address.
    /// </summary>
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(2);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        long? servesSince = null;
        while (!IsSettled(status.Current) && !(servesSince is { } since && timeProvider.GetElapsedTime(since) > SettleTimeout))
        {
            await Task.Delay(PollInterval, timeProvider, cancellationToken);
            var serves = status.Current.Ready
                || await roles.ReadAsync(all => all.Any(role => role is Client { NotReadyReason: "" }), cancellationToken);
            servesSince = serves ? servesSince ?? timeProvider.GetTimestamp() : null;
        }

        var clientPorts = options.Listeners.Where(listener => listener.Serves(PortServices.Grpc)).Select(listener => listener.EndPoint);
        if (string.Join(", ", clientPorts) is { Length: > 0 } addresses)
        {
            LogReady(options.Name, addresses);
        }

        await systemd.AnnounceReadyAsync(cancellationToken);
    }

    private static bool IsSettled(NodeStatus current) => current.Ready
        && current.Acceptors.All(acceptor => current.Members.Any(member => member.Name == acceptor.Name && member.PeerAddress.Length > 0));

    [LoggerMessage(3211, LogLevel.Information, "{Name} is ready to serve client requests on {Addresses}.")]
    private partial void LogReady(string name, string addresses);
}
