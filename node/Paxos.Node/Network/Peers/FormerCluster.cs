using Paxos.Node.Network.Connections;
using Paxos.Node.Protos;

namespace Paxos.Node.Network.Peers;

/// <summary>
/// Tracks the members of a previous cluster that still connect after this node has formed a new one, from a restored snapshot or an empty
/// folder. The peer service adds the senders of frames (message batches) with another cluster id, and <c>FormerClusterGuard</c> reads them
/// to prevent split brain. Thread-safe.
/// </summary>
internal sealed class FormerCluster(TimeProvider timeProvider) : IPeerPortObserver
{
    private const int CallersMax = 64;

    /// <summary>How long a member is remembered: several times a peer link's maximum reconnect delay.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (FormerMember Member, long SeenAt)> callers = new(StringComparer.Ordinal);
    private volatile bool isRestoring;
    private volatile bool hasHadConnection;
    private volatile string? unavailableReason;
    private ulong recordedClusterId;

    /// <summary>Whether the node has a restored folder to load, and so must not join a cluster that has data.</summary>
    public bool IsRestoring { get => isRestoring; set => isRestoring = value; }

    /// <summary>Why the previous cluster keeps this node unavailable, for the status; null if it does not.</summary>
    public string? Obstacle { get => unavailableReason; set => unavailableReason = value; }

    /// <summary>
    /// Whether anybody has connected to the peer port. The sender is identified only later, by its first frame (message batch).
    /// </summary>
    public bool HasHadConnection => hasHadConnection;

    /// <summary>The previous cluster's members that have recently contacted this node.</summary>
    public IReadOnlyList<FormerMember> Callers
    {
        get
        {
            lock (callers)
            {
                return [.. callers.Values.Where(IsRecent).Select(call => call.Member).OrderBy(it => it.Name, StringComparer.Ordinal)];
            }
        }
    }

    public void OnConnection() => hasHadConnection = true;

    /// <summary>
    /// Sets the cluster id on the disk of this node's acceptor; 0 for none yet. The new cluster cannot form before this disk has its id
    /// (rule F2 in protocol.md), so any other id in a frame belongs to a previous cluster.
    /// </summary>
    public void SetRecorded(ulong clusterId) => Volatile.Write(ref recordedClusterId, clusterId);

    /// <summary>
    /// Whether to drop a frame because this node is restoring and the frame is from another cluster. Processing it could make the node
    /// rejoin the cluster from before the restore.
    /// </summary>
    public bool Hides(Frame frame)
    {
        var isHidden = isRestoring && frame.ClusterId != 0 && frame.ClusterId != Volatile.Read(ref recordedClusterId);
        if (isHidden)
        {
            Add(frame);
        }

        return isHidden;
    }

    public void Add(Frame frame)
    {
        lock (callers)
        {
            if (callers.Count >= CallersMax)
            {
                callers.Clear();
            }

            callers[frame.Sender] = (new FormerMember(frame.Sender, frame.SenderAddress, frame.ClusterId), timeProvider.GetTimestamp());
        }
    }

    private bool IsRecent((FormerMember Member, long SeenAt) call) =>
        timeProvider.GetElapsedTime(call.SeenAt) < Retention && call.Member.ClusterId != Volatile.Read(ref recordedClusterId);
}

internal sealed record FormerMember(string Name, string Address, ulong ClusterId);
