using System.Globalization;
using Paxos.Api.Status;

namespace Paxos.Operator.Planning.Observing;

/// <summary>What planning concludes from the statuses of nodes.</summary>
public static class NodeReports
{
    /// <summary>Returns the leader's report. An old leader may not know yet that it was replaced, so the highest ballot counts.</summary>
    public static NodeReport? FindLeader(IEnumerable<NodeReport?> reports) =>
        reports.Where(report => report?.IsLeading == true).MaxBy(report => ReportedBallot.Parse(report!.Proposer!.Ballot));

    /// <summary>Whether a node considers the named node alive, according to gossip.</summary>
    internal static bool Hears(this NodeReport report, string node) =>
        report.Members.Any(member => member.Name == node && member.State is not ("Suspect" or "Dead" or "Left"));

    internal static CertificateStatus? Find(this TlsStatus tls, bool isForPeers) =>
        tls.Certificates.FirstOrDefault(one => one.Pair == (isForPeers ? "peer" : "server"));
}

/// <summary>A ballot as nodes report it: <c>epoch.round.owner</c>. Ballots are compared in this order.</summary>
internal readonly record struct ReportedBallot(ulong Epoch, ulong Round, string Owner) : IComparable<ReportedBallot>
{
    /// <summary>Parses a ballot. A string that is not one gives the lowest ballot.</summary>
    public static ReportedBallot Parse(string text)
    {
        var parts = text.Split('.', 3);
        return parts.Length == 3
            && ulong.TryParse(parts[0], NumberStyles.None, CultureInfo.InvariantCulture, out var epoch)
            && ulong.TryParse(parts[1], NumberStyles.None, CultureInfo.InvariantCulture, out var round)
                ? new ReportedBallot(epoch, round, parts[2])
                : default;
    }

    public int CompareTo(ReportedBallot other) => (Epoch, Round).CompareTo((other.Epoch, other.Round)) is not 0 and var order
        ? order
        : string.CompareOrdinal(Owner, other.Owner);
}
