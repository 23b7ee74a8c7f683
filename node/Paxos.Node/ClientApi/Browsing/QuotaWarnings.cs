using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Browsing;

/// <summary>The warnings to show before a prefix quota is changed.</summary>
internal static class QuotaWarnings
{
    private const int OverlapsMax = 5;

    /// <param name="usedBytes">The size of the current keys under the prefix.</param>
    public static IEnumerable<string> For(PrefixQuota wanted, long usedBytes, IReadOnlyList<PrefixQuota> present)
    {
        var same = present.FirstOrDefault(other => other.Prefix.Span.SequenceEqual(wanted.Prefix.Span));
        if (same is { IsManaged: true } && !wanted.IsManaged)
        {
            yield return $"The quota of {NameOf(same)} comes from spec.quotas of a PaxosCluster, which will revert this change. "
                + "Change it there.";
        }

        if (wanted.BytesMax > 0 && wanted.BytesMax < usedBytes)
        {
            yield return $"{NameOf(wanted)} uses {usedBytes} bytes, which is more than {wanted.BytesMax}. Nothing is deleted, "
                + "and writes that enlarge it are refused until it is below the quota.";
        }

        var overlapping = present.Where(other => same is null && wanted.BytesMax > 0 && (Lies(other, wanted) || Lies(wanted, other)));
        foreach (var other in overlapping.Take(OverlapsMax))
        {
            yield return $"{NameOf(wanted)} {(Lies(other, wanted) ? "contains" : "lies within")} {NameOf(other)}, whose quota is "
                + $"{other.BytesMax} bytes. Keys under both prefixes count for both, and a write must fit into both.";
        }
    }

    private static bool Lies(PrefixQuota inner, PrefixQuota outer) => inner.Prefix.Span.StartsWith(outer.Prefix.Span);

    private static string NameOf(PrefixQuota quota) => $"\"{KeyText.Escape(quota.Prefix.Span)}\"";
}
