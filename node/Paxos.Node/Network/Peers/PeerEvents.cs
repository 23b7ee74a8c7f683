using Paxos.Consensus.Gossip;
using Paxos.Consensus.Messages;
using Paxos.Node.EventLoop;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;

namespace Paxos.Node.Network.Peers;

/// <summary>Handles what the links notice about other processes: one is gone, or two have the same name.</summary>
internal sealed partial class PeerEvents(
    NodeIdentity self,
    IReadOnlyList<NodeId> roles,
    Inbox inbox,
    ClusterIdFilter clusterIdFilter,
    LogThrottle throttle,
    TimeProvider timeProvider,
    ILogger<PeerEvents> logger) : IRoleEventObserver
{
    /// <summary>A duplicate of this node's name is forgotten after this long without contact; gossip uses the same timeout.</summary>
    private static readonly TimeSpan DuplicateNameTimeout = TimeSpan.FromMinutes(1);

    private DuplicateName? duplicateName;

    /// <summary>The address of another running process with this one's name; null when there was none within the timeout.</summary>
    public string? DuplicateNameAddress => Volatile.Read(ref duplicateName) is { } other
        && timeProvider.GetElapsedTime(other.LastContactAt) < DuplicateNameTimeout
        && !clusterIdFilter.IsForeign(other.ClusterId)
            ? other.Address
            : null;

    public void OnEvent(NodeId role, Event roleEvent)
    {
        if (roleEvent is NameConflict conflict && conflict.Name == self.Name)
        {
            var other = conflict.Older.PeerAddress == self.PeerAddress ? conflict.Newer : conflict.Older;
            OnDuplicateName(other.PeerAddress);
        }
    }

    /// <summary>A stream from or to the process <paramref name="name"/> broke.</summary>
    public void OnLost(string name)
    {
        foreach (var role in roles)
        {
            inbox.PostFromHost(role, new LinkLost(name));
        }
    }

    /// <summary>Another process at <paramref name="address"/> has this one's name.</summary>
    /// <param name="clusterId">Its cluster, or 0. The conflict is ignored if that turns out to be a different cluster.</param>
    public void OnDuplicateName(string address, ulong clusterId = 0)
    {
        Volatile.Write(ref duplicateName, new DuplicateName(address, clusterId, timeProvider.GetTimestamp()));
        if (throttle.TryEnter("DuplicateName", out _))
        {
            LogDuplicateName(self.Name, self.PeerAddress, address);
        }
    }

    /// <summary>Two other processes have the same name. The frames of the second one are rejected.</summary>
    public void OnDuplicatePeerName(string name, string firstAddress, string secondAddress)
    {
        if (throttle.TryEnter($"DuplicatePeerName {name}", out _))
        {
            LogDuplicatePeerName(name, firstAddress, secondAddress);
        }
    }

    [LoggerMessage(
        2202,
        LogLevel.Critical,
        "Two nodes are named {Name}: at {Elder} and at {Younger}. Stop or rename one of them; the second is refused.")]
    private partial void LogDuplicatePeerName(string name, string elder, string younger);

    [LoggerMessage(
        2201,
        LogLevel.Critical,
        "Two nodes are named {Name}: this one at {Own} and another at {Other}. Stop or rename one of them.")]
    private partial void LogDuplicateName(string name, string own, string other);

    private sealed record DuplicateName(string Address, ulong ClusterId, long LastContactAt);
}
