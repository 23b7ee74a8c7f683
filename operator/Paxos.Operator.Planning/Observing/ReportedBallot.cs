using System.Globalization;

namespace Paxos.Operator.Planning.Observing;

/// <summary>A ballot as nodes report it: <c>epoch.round.owner</c>. Ballots are compared in this order.</summary>
internal readonly record struct ReportedBallot(ulong Epoch, ulong Round, string Owner) : IComparable<ReportedBallot>
{
    /// <summary>Parses a ballot. A text that is not one gives the lowest ballot.</summary>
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
