using Paxos.Node.Network.Connections;
using Paxos.Serving.FlowControl;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// Limits the renewals in flight on one stream. etcd's clients renew all their leases on a single stream, and each renewal takes a commit,
/// so across regions a small window would let leases expire. It grows on demand, as far as the caller's memory budget allows.
/// </summary>
internal sealed class RenewalWindow(CallerLimits limits, CallerAccount? account) : IDisposable
{
    private const int SizeIncrement = 100;
    private const int SizeMax = 1_000;

    private int size = SizeIncrement;

    /// <summary>
    /// Whether one more renewal may start. Each increment of the window costs the caller's memory budget as much as one more stream, and is
    /// released on disposal.
    /// </summary>
    public bool TryAdmit(int inFlight)
    {
        if (inFlight == size && size < SizeMax && limits.TryCharge(account, CallerLimits.StreamBytes))
        {
            size += SizeIncrement;
        }

        return inFlight < size;
    }

    public void Dispose()
    {
        if (size > SizeIncrement)
        {
            limits.Release(account, ((size / SizeIncrement) - 1) * CallerLimits.StreamBytes);
        }
    }
}
