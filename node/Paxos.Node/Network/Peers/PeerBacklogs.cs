using Paxos.Consensus.Links;

namespace Paxos.Node.Network.Peers;

/// <summary>The <see cref="RemoteBacklog"/> of each peer that has reported one. Thread-safe.</summary>
internal sealed class PeerBacklogs(LinkClock clock)
{
    private readonly Lock gate = new();
    private readonly Dictionary<string, RemoteBacklog> backlogs = new(StringComparer.Ordinal);

    public void OnFrame(string sender, long backlogMilliseconds)
    {
        lock (gate)
        {
            if (!backlogs.TryGetValue(sender, out var backlog) && backlogMilliseconds > 0 && backlogs.Count < SenderRegistry.NamesMax)
            {
                backlogs.Add(sender, backlog = new RemoteBacklog());
            }

            backlog?.OnFrame(backlogMilliseconds, clock.Now);
        }
    }

    /// <summary>A sender's stream has ended, so nothing is on its way.</summary>
    public void Forget(string sender)
    {
        lock (gate)
        {
            backlogs.Remove(sender);
        }
    }

    /// <inheritdoc cref="ILinkStatus.DelayFrom"/>
    public long DelayFrom(string sender)
    {
        lock (gate)
        {
            return backlogs.GetValueOrDefault(sender)?.ReadDelay(clock.Now) ?? 0;
        }
    }
}
