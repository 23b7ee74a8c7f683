using Paxos.Primitives;
using Paxos.Serving.Health;

namespace Paxos.Node.Observability.Reporting;

/// <summary>Decides which changes of the health summary are logged.</summary>
/// <param name="write">Logs a summary, given the one that was logged before.</param>
internal sealed class HealthLog(Action<ClusterHealth, ClusterHealth> write)
{
    /// <summary>Rate limit for a cluster that stays slow, whose reported latencies may change constantly.</summary>
    private const int StillSlowIntervalMilliseconds = 60_000;

    private ClusterHealth lastObserved = ClusterHealth.Starting;
    private ClusterHealth lastLogged = ClusterHealth.Starting;
    private Instant loggedAt;

    /// <summary>Called once a second. A state is logged only if it is seen twice in a row, so a brief election is not.</summary>
    public void Observe(ClusterHealth health, Instant now)
    {
        // MayFail is the number of node failures that the cluster can tolerate.
        var isStillSlow = health.IsSlow && lastLogged.IsSlow && (health.State, health.MayFail) == (lastLogged.State, lastLogged.MayFail);
        if (health == lastObserved && health != lastLogged && (!isStillSlow || now.Since(loggedAt) >= StillSlowIntervalMilliseconds))
        {
            write(health, lastLogged);
            lastLogged = health;
            loggedAt = now;
        }

        lastObserved = health;
    }
}
