using Paxos.Protocol.Reports;

namespace Paxos.Protocol.Proposing;

public static partial class DiskShortage
{
    [Obsolete("The leader reads the member's health report.")]
    public static bool IsNearlyFull(string conditions) => LegacyHealth.Parse(conditions).IsDiskNearlyFull;
}
