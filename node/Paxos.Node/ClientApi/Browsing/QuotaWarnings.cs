using Paxos.Store;

namespace Paxos.Node.ClientApi.Browsing;

/// <summary>The warnings to show before a prefix quota is changed.</summary>
internal static class QuotaWarnings
{
    private const int OverlapWarningsMax = 5;

    /// <param name="usedBytes">The size of the current keys under the prefix.</param>
    public static IEnumerable<string> For(PrefixQuota desired, long usedBytes, IReadOnlyList<PrefixQuota> current)
    {
        var existing = current.FirstOrDefault(other => other.Prefix.Span.SequenceEqual(desired.Prefix.Span));
        if (existing is { IsManaged: true } && !desired.IsManaged)
        {
            yield return $"The quota of {NameOf(existing)} comes from spec.quotas of a PaxosCluster, which will revert this change. "
                + "Change it there.";
        }

        if (desired.BytesMax > 0 && desired.BytesMax < usedBytes)
        {
            yield return $"{NameOf(desired)} uses {usedBytes} bytes, which is more than {desired.BytesMax}, its new quota. "
                + "Nothing is deleted, and writes that enlarge it are refused until it is below the quota.";
        }

        var overlapping = current.Where(
            other => existing is null && desired.BytesMax > 0 && (IsIn(other, desired) || IsIn(desired, other)));
        foreach (var other in overlapping.Take(OverlapWarningsMax))
        {
            yield return $"{NameOf(desired)} {(IsIn(other, desired) ? "contains" : "lies within")} {NameOf(other)}, whose quota is "
                + $"{other.BytesMax} bytes. Keys under both prefixes count for both, and a write must fit into both.";
        }
    }

    private static bool IsIn(PrefixQuota inner, PrefixQuota outer) => inner.Prefix.Span.StartsWith(outer.Prefix.Span);

    private static string NameOf(PrefixQuota quota) => $"\"{KeyText.Escape(quota.Prefix.Span)}\"";
}
