namespace Paxos.Operator.Runtime;

/// <summary>
/// Whether this replica of the operator holds the Kubernetes Lease, and so may write to the API server. <c>LeaseElection</c> sets it, and
/// every write checks it. It is unrelated to the leader of a Paxos cluster.
/// </summary>
public sealed class Leadership(OperatorSettings settings, TimeProvider time)
{
    private long renewedAt;
    private volatile bool isLeading;

    public bool IsLeading => isLeading && !IsExpired;

    /// <summary>Whether the last renewal is too long ago.</summary>
    public bool IsExpired => settings.LeaderElection && time.GetElapsedTime(Volatile.Read(ref renewedAt)) > settings.RenewDeadline;

    /// <summary>
    /// Throws without leadership. It also checks the clock, because a process that was suspended does not know yet that its lease expired.
    /// </summary>
    /// <exception cref="LeadershipLostException">This instance does not lead.</exception>
    public void ThrowIfNotLeading()
    {
        if (!isLeading)
        {
            throw new LeadershipLostException($"{settings.Identity} is not the leading operator instance.");
        }

        if (IsExpired)
        {
            throw new LeadershipLostException(
                $"{settings.Identity} has not renewed its lease for more than {settings.RenewDeadline.TotalSeconds} s.");
        }
    }

    /// <summary>Begins or extends the leadership.</summary>
    /// <param name="timestamp">When the request was sent that acquired or renewed the lease.</param>
    public void RecordRenewal(long timestamp)
    {
        Volatile.Write(ref renewedAt, timestamp);
        isLeading = true;
    }

    /// <summary>Ends the leadership, because the lease is lost or about to be released.</summary>
    public void End() => isLeading = false;
}

/// <summary>This instance must not write, because another one leads or may lead by now.</summary>
internal sealed class LeadershipLostException(string message) : Exception(message);
