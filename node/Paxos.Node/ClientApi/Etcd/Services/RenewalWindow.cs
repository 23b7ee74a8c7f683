using Paxos.Node.Network.Connections;
using Paxos.Protocol.FlowControl;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// Limits the renewals in flight on one stream. etcd's clients renew all their leases on a single stream, and each renewal takes a commit,
/// so across regions a small window would let leases expire. It grows on demand, as far as the caller's memory budget allows.
/// </summary>
internal sealed class RenewalWindow(CallerLimits limits, CallerAccount? account) : IDisposable
{
    private const int Step = 100;
    private const int SizeMax = 1_000;

    private int size = Step;

    /// <summary>Whether one more renewal may start. Each step of growth is charged like another stream, until this one ends.</summary>
    public bool TryAdmit(int inFlight)
    {
        if (inFlight == size && size < SizeMax && limits.TryCharge(account, CallerLimits.StreamBytes))
        {
            size += Step;
        }

        return inFlight < size;
    }

    public void Dispose()
    {
        if (size > Step)
        {
            limits.Release(account, ((size / Step) - 1) * CallerLimits.StreamBytes);
        }
    }
}
