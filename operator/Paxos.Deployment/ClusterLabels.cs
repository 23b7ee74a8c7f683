namespace Paxos.Deployment;

/// <summary>The labels of a cluster's objects, which are the same on every platform.</summary>
public static class ClusterLabels
{
    /// <summary>The prefix of these labels, which users must not use.</summary>
    public const string Prefix = "paxos.dev/";

    public const string Cluster = $"{Prefix}cluster";

    public const string Role = $"{Prefix}role";

    public const string Node = $"{Prefix}node";

    public const string Version = $"{Prefix}version";

    /// <summary>On nodes with certificates: <c>moving</c> while all their ports also accept plaintext, and <c>enabled</c> after.</summary>
    public const string Tls = $"{Prefix}tls";

    /// <summary>Merges labels or annotations, in their order. The second overrides the first.</summary>
    public static OrderedDictionary<string, string> Merge(
        IEnumerable<KeyValuePair<string, string>> first, IEnumerable<KeyValuePair<string, string>> second)
    {
        var merged = new OrderedDictionary<string, string>(first);
        foreach (var (key, value) in second)
        {
            merged[key] = value;
        }

        return merged;
    }

    /// <summary>Merges the entries for all nodes with a role's own, which replace those of the same key, and sorts them.</summary>
    public static SortedDictionary<string, string> MergeSorted(
        IReadOnlyDictionary<string, string> all, IReadOnlyDictionary<string, string> own) => new(Merge(all, own), StringComparer.Ordinal);
}
