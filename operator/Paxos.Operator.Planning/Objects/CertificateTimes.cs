using System.Globalization;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>The renewal schedule of a certificate. The constants are fractions of its lifetime.</summary>
internal static class CertificateTimes
{
    /// <summary>
    /// When renewal starts. It is before <see cref="Warning"/>, so that a renewal that works is never reported as a problem.
    /// </summary>
    public const double Renewal = 3 / 5.0;

    /// <summary>When the operator and the nodes start to warn.</summary>
    public const double Warning = 2 / 3.0;

    /// <summary>When renewal stops waiting for other nodes, because expiry has become the greater risk.</summary>
    public const double Urgent = 5 / 6.0;

    /// <summary>When the rotation of a CA starts.</summary>
    public const double AuthorityRenewal = 4 / 5.0;

    /// <summary>
    /// When cert-manager is to renew a server's certificate. That may bring a new CA, and applications then have a whole grace period
    /// before <see cref="Renewal"/>.
    /// </summary>
    public const double EarlyRenewal = Renewal - Grace;

    /// <summary>A longer life would leave too little of a CA's last fifth for its rotation.</summary>
    public const int DaysMax = 365;

    private const double Grace = 1 / 3.0;
    private const int DefaultDays = 90;

    public static TimeSpan LifetimeOf(PaxosCluster cluster) =>
        TimeSpan.FromDays(Math.Min(cluster.Spec.Tls.ValidityDays ?? DefaultDays, DaysMax));

    /// <summary>Returns how long applications have to load a new CA before the client port presents a certificate from it.</summary>
    public static TimeSpan GracePeriodOf(PaxosCluster cluster) => LifetimeOf(cluster) * Grace;

    public static string Format(DateTimeOffset time) => time.ToString("u", CultureInfo.InvariantCulture);
}
