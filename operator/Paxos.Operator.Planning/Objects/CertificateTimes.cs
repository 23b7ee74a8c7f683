using System.Globalization;
using Paxos.Operator.Api.Resource;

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

    private const int DefaultDays = 90;

    public static TimeSpan LifetimeOf(PaxosCluster cluster) => TimeSpan.FromDays(cluster.Spec.Tls.ValidityDays ?? DefaultDays);

    /// <summary>Returns how long applications have to load a new CA before the client port presents a certificate from it.</summary>
    public static TimeSpan GracePeriodOf(PaxosCluster cluster) => LifetimeOf(cluster) / 3;

    public static string Format(DateTimeOffset time) => time.ToString("u", CultureInfo.InvariantCulture);
}
