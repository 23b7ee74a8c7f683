namespace Paxos.Replication;

/// <summary>Follows etcd's member list, so that a replica outlives the members that its settings name.</summary>
public static class EtcdMembers
{
    // The list is replicated with every heartbeat.
    private const int UrlsMax = 16;

    public static string[] Split(string urls) => [.. urls.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(it => it.TrimEnd('/'))];

    /// <summary>
    /// The URLs to use in place of the present ones; null to keep those. A source that is reached through a proxy or a tunnel is not
    /// called past it, and one that is reached by TLS is not called without.
    /// </summary>
    public static string? Follow(string present, IReadOnlyList<SourceMember> members)
    {
        var known = Split(present);
        var needsTls = known.Any(HasTls);
        var advertised = members.SelectMany(it => it.Urls).Where(url => HasTls(url) == needsTls).Distinct().Take(UrlsMax).ToList();
        return advertised.Intersect(known).Any() && advertised.Except(known).Any() ? string.Join(',', advertised) : null;
    }

    private static bool HasTls(string url) => url.StartsWith("https:", StringComparison.Ordinal);
}
