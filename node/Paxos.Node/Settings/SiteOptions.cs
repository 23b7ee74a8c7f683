namespace Paxos.Node.Settings;

/// <summary>Which web pages may call the node from a browser, and by which names.</summary>
/// <param name="Origins">The sites that may call the client ports, or <see cref="Any"/>.</param>
/// <param name="Hosts">Names that are the node's, or <see cref="Any"/>.</param>
internal sealed record SiteOptions(IReadOnlyList<string> Origins, IReadOnlyList<string> Hosts)
{
    public const string Any = "*";

    /// <summary>Whether plain HTTP on the client ports serves no other names, not even addresses, as etcd's whitelist has it.</summary>
    public bool RefusesOtherHosts { get; init; }
}
