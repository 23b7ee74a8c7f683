using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.EventLoop;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Logging;
using Paxos.Protocol;
using Paxos.Protocol.Roles;

namespace Paxos.Node.Clustering;

/// <summary>
/// Saves the member list in the data folder, for a restart while the other members are down: the <see cref="MembersFile"/> of a node with
/// etcd's flags, and the <see cref="MemberAttributes"/> of any client node.
/// </summary>
internal sealed partial class MembersRecorder(
    NodeOptions options,
    RoleReader reader,
    HostedRoles roles,
    AddressBook addresses,
    EtcdStore store,
    INodeStatusSource status,
    MemberAttributes attributes,
    LogThrottle throttle,
    TimeProvider timeProvider,
    ILogger<MembersRecorder> logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private string savedFingerprint = "";

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (options.Data is not null && options.Roles.Contains(Role.Client))
        {
            await Task.Delay(Interval, timeProvider, cancellationToken);
            await SaveAsync(cancellationToken);
        }
    }

    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        var (configuration, gossipDetails) = await reader.ReadAsync(
            localRoles => (localRoles.FirstOrDefault(role => role is Client { NotReadyReason: "" })?.Configuration,
                string.Concat(roles.Membership.Members.Select(member => member.Details))),
            cancellationToken);
        string[] members = [.. (configuration?.Acceptors.Select(acceptor => acceptor.Name) ?? [])
            .Where(name => FindAddress(name) is not null)
            .Select(name => $"{name}={FindAddress(name)}")];
        var fingerprint = string.Join(',', members) + gossipDetails;
        if (members.Length == 0 || fingerprint == savedFingerprint)
        {
            return;
        }

        try
        {
            if (options.IsEtcd)
            {
                await WriteAsync(() => MembersFile.Write(options.Data!, members), cancellationToken);
            }

            await status.ReadFreshAsync(cancellationToken);

            // Called for its side effect: it refreshes the cached member names and URLs that are saved next.
            await attributes.DescribeAsync(store.Cluster.Members);
            var path = Path.Combine(options.Data!, MemberAttributes.FileName);
            await WriteAsync(() => MembersFile.Replace(path, attributes.Serialize()), cancellationToken);
            savedFingerprint = fingerprint;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (throttle.TryEnter(MembersFile.Name, out _))
            {
                LogNotSaved(failure.Message);
            }
        }
    }

    // Uses a dedicated thread, because the thread pool may have only one, which must not block on the disk.
    private static Task WriteAsync(Action write, CancellationToken cancellationToken) =>
        Task.Factory.StartNew(write, cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private string? FindAddress(string name) => name == options.Name ? options.PeerAddress : addresses.Find(name);

    [LoggerMessage(3213, LogLevel.Warning, "The list of members cannot be saved, so a restart may not find the newest ones: {Reason}")]
    private partial void LogNotSaved(string reason);
}
