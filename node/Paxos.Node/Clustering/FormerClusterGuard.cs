using Paxos.Node.Backup.Restore;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Primitives;

namespace Paxos.Node.Clustering;

/// <summary>
/// Prevents split brain when this node starts a new cluster while its previous one (<see cref="FormerCluster"/>) still runs, which shows
/// when the old members connect to the peer port.
/// </summary>
/// <remarks>
/// There are two cases. A node started on a folder restored from a snapshot waits until the old members stop; this class only reports them.
/// A node that formed a one-member cluster from an empty folder may be the first member of a cluster that has since grown, restarted with
/// its original flags after losing its data. It refuses client requests while old members connect and, if it expects peers, for the first
/// seconds too, to give them time to connect.
/// </remarks>
internal sealed partial class FormerClusterGuard(
    NodeOptions options, FormerCluster former, NodeGate node, TimeProvider timeProvider, ILogger<FormerClusterGuard> logger)
{
    /// <summary>While this file exists, a restart repeats the check before the new cluster serves.</summary>
    private const string MarkerName = "unconfirmed";
    private const string HoldReason = "this node may belong to another cluster";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>The assumed worst round trip, 600 ms plus a margin. A node that knows no member cannot measure it.</summary>
    private static readonly TimeSpan RoundTripMax = TimeSpan.FromMilliseconds(700);

    /// <summary>The longest time until a former member connects: its last refused attempt, its backoff, and the TCP handshake.</summary>
    private static readonly TimeSpan ReconnectTimeMax = PeerTimes.BackoffMaximum + (2 * RoundTripMax);

    /// <summary>
    /// The longest time until a former member's first frame arrives: two more round trips for TLS 1.2, and one for the stream.
    /// </summary>
    private static readonly TimeSpan FirstFrameTimeMax = ReconnectTimeMax + (3 * RoundTripMax);

    private readonly TaskCompletionSource cleared = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool isNewSoleMember;
    private bool isHolding;

    /// <summary>Completes when a one-member cluster may serve.</summary>
    public Task Cleared => cleared.Task;

    private TimeSpan DetectionWindow => former.HasHadConnection ? FirstFrameTimeMax : ReconnectTimeMax;

    private string MarkerPath => $"{options.Data}/{MarkerName}";

    /// <summary>Called when the data folder is open, before the node runs.</summary>
    /// <param name="wasEmpty">Whether the data folder had never been used.</param>
    public void Prepare(bool wasEmpty)
    {
        isNewSoleMember = !former.IsRestoring && options.Acceptors is [var only] && only.Name == options.Name && !options.Protocol.JoinOnly
            && options.Roles.Contains(Role.Acceptor) && options.Roles.Contains(Role.Client) && (wasEmpty || File.Exists(MarkerPath));
        if (isNewSoleMember && (options.ExpectsPeers || !wasEmpty))
        {
            BlockRequests("it started with an empty folder, and waits briefly in case members of an existing cluster connect");
        }
        else
        {
            cleared.SetResult();
        }
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // former.Callers are the former members that still connect. former.Obstacle is the reported reason why this node does not serve, or
        // null.
        while (former.IsRestoring)
        {
            SetObstacle(former.Callers is [_, ..] oldMembers ? DescribeRestore(oldMembers) : null);
            await Task.Delay(Interval, timeProvider, cancellationToken);
        }

        former.Obstacle = isNewSoleMember ? former.Obstacle : null;
        var start = timeProvider.GetTimestamp();
        while (isNewSoleMember)
        {
            if (former.Callers is [_, ..] oldMembers)
            {
                BlockRequests(SetObstacle(DescribeLostData(oldMembers))!);
            }
            else if (isHolding && timeProvider.GetElapsedTime(start) >= DetectionWindow)
            {
                File.Delete(MarkerPath);
                former.Obstacle = null;
                isHolding = false;
                node.Release(HoldReason);
                cleared.TrySetResult();
            }

            await Task.Delay(isHolding ? Interval : PeerTimes.BackoffMaximum, timeProvider, cancellationToken);
        }
    }

    private static string NamesOf(IEnumerable<FormerMember> oldMembers) =>
        NameList.Join([.. oldMembers.Select(caller => caller.Name)], "and");

    private static string DescribeRestore(IReadOnlyList<FormerMember> oldMembers) =>
        $"this member has a restored folder, and the cluster from before the restore still runs at {NamesOf(oldMembers)}; stop each, and "
        + "start it on a new folder that is restored from the same snapshot";

    private string DescribeLostData(IReadOnlyList<FormerMember> oldMembers)
    {
        var scheme = options.Tls.Peer is null ? "http://" : "https://";
        var members = oldMembers.Select(caller => (caller.Name, caller.Address))
            .Append((Name: options.MemberName ?? options.Name, Address: options.PeerAddress));
        var list = string.Join(',', members.Select(member => $"{member.Name}={(options.IsEtcd ? scheme : "")}{member.Address}"));
        var settings = options.IsEtcd ? $"--initial-cluster-state=existing --initial-cluster={list}" : $"--join-only --acceptors {list}";
        return $"{options.Name} has formed a cluster of its own with an empty folder, "
            + $"but is a member of cluster {oldMembers[0].ClusterId:x16} according to {NamesOf(oldMembers)}; to rejoin it, "
            + $"move {options.Data} aside and start with {settings}; if a new cluster is intended, stop the former members";
    }

    private string? SetObstacle(string? obstacle)
    {
        if (obstacle is not null && obstacle != former.Obstacle)
        {
            LogObstacle(obstacle);
        }

        return former.Obstacle = obstacle;
    }

    private void BlockRequests(string obstacle)
    {
        if (!isHolding)
        {
            isHolding = true;
            node.Hold(HoldReason);
            MarkerFiles.Write(
                options.Data!,
                MarkerName,
                "The node started with this folder empty, and may belong to another cluster. It refuses client requests "
                + "until it has checked that no member of such a cluster connects, and then deletes this file.");
        }

        former.Obstacle = obstacle;
    }

    [LoggerMessage(3220, LogLevel.Error, "The node does not serve: {Obstacle}.")]
    private partial void LogObstacle(string obstacle);
}
