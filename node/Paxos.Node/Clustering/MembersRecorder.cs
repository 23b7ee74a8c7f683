using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.EventLoop;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Etcd;
using Paxos.Node.Telemetry;
using Paxos.Primitives;
using Paxos.Serving.Roles;

namespace Paxos.Node.Clustering;

/// <summary>
/// Keeps a client node's <see cref="MemberAddresses"/> up to date. If it has a data folder, it saves those and the
/// <see cref="MemberAttributes"/>, for a restart while the other members are down.
/// </summary>
internal sealed class MembersRecorder(
    NodeOptions options,
    RoleReader reader,
    HostedRoles roles,
    MemberAddresses addresses,
    EtcdStore store,
    INodeStatusSource status,
    MemberAttributes attributes,
    TimeProvider timeProvider)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private string savedFingerprint = "";

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (options.Roles.Contains(Role.Client))
        {
            await Task.Delay(Interval, timeProvider, cancellationToken);
            addresses.Follow();
            await (options.Data is null ? Task.CompletedTask : SaveAsync(cancellationToken));
        }
    }

    private async Task SaveAsync(CancellationToken cancellationToken)
    {
        var (configuration, gossipDetails) = await reader.ReadAsync(
            localRoles => (localRoles.FirstOrDefault(role => role is Client { NotReadyReason: "" })?.Configuration,
                string.Concat(roles.Membership.Members.Select(member => member.Details))),
            cancellationToken);
        if (configuration is null)
        {
            return;
        }

        string[] names = [.. configuration.Acceptors.Select(acceptor => acceptor.Name)];
        await addresses.SaveAsync(names);
        var fingerprint = string.Join(',', names) + gossipDetails;
        if (fingerprint == savedFingerprint)
        {
            return;
        }

        await status.ReadFreshAsync(cancellationToken);

        // Called for its side effect: it refreshes the cached member names and URLs that are saved next.
        await attributes.DescribeAsync(store.Cluster.Members);
        var path = Path.Combine(options.Data!, MemberAttributes.FileName);
        if (await addresses.WriteAsync(() => MembersFile.Replace(path, attributes.Serialize())))
        {
            savedFingerprint = fingerprint;
        }
    }
}
