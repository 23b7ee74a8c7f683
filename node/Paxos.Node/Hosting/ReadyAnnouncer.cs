using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;
using Paxos.Serving.Roles;

namespace Paxos.Node.Hosting;

/// <summary>Announces that the node is ready: to systemd by sd_notify(3), and to tools by the same log line as etcd.</summary>
internal sealed partial class ReadyAnnouncer(
    NodeOptions options,
    INodeStatusSource status,
    RoleReader roles,
    SystemdReporter systemd,
    TimeProvider timeProvider,
    ILogger<ReadyAnnouncer> logger)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Once the node can serve clients, how long the announcement waits for it to become a voter and to learn all acceptors' addresses. The
    /// wait is bounded because an etcd learner member does not vote, and a member that is down reports no address.
    /// </summary>
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(2);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        long? servingSince = null;
        while (!IsFullyReady(status.Current) && !(servingSince is { } since && timeProvider.GetElapsedTime(since) > SettleTimeout))
        {
            await Task.Delay(PollInterval, timeProvider, cancellationToken);
            var canServeClients = status.Current.Ready
                || await roles.ReadAsync(all => all.Any(role => role is Client { NotReadyReason: "" }), cancellationToken);
            servingSince = canServeClients ? servingSince ?? timeProvider.GetTimestamp() : null;
        }

        var clientPorts = options.Listeners.Where(listener => listener.Serves(PortServices.Grpc)).Select(listener => listener.EndPoint);
        if (string.Join(", ", clientPorts) is { Length: > 0 } addresses)
        {
            LogReady(options.Name, addresses);
        }

        systemd.AnnounceReady();
    }

    private static bool IsFullyReady(NodeStatus current) => current.Ready
        && current.Acceptors.All(acceptor => current.Members.Any(member => member.Name == acceptor.Name && member.PeerAddress.Length > 0));

    [LoggerMessage(ZapFormatter.ServingEvent, LogLevel.Information, "{Name} is ready to serve client requests on {Addresses}.")]
    private partial void LogReady(string name, string addresses);
}
