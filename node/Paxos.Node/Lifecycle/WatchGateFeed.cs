using Paxos.Node.ClientApi.Etcd.Watching;
using Paxos.Node.EventLoop;
using Paxos.Node.Replication;
using Paxos.Primitives;

namespace Paxos.Node.Lifecycle;

/// <summary>Tells the <see cref="WatchGate"/> what this node has last read of its cluster's replication.</summary>
internal sealed class WatchGateFeed(SharedFeeder feeder, WatchGate gate) : ITickObserver
{
    public void AfterTick(HostedRoles roles, Instant now)
    {
        if (feeder.Use(it => it.Known) is { } known)
        {
            gate.Observe(known.State);
        }
    }
}
