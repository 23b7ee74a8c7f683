using Paxos.Primitives;

namespace Paxos.Consensus.Reports;

/// <summary>The living peers that a member reaches only through others, as hashes of their names, so that every ping stays short.</summary>
public readonly record struct UnreachedPeers
{
    public const int CountMax = 5;

    public UnreachedPeers(IEnumerable<ushort> hashes) => Hashes = new(hashes.Take(CountMax));

    public ValueList<ushort> Hashes { get; }

    public static UnreachedPeers Of(IEnumerable<string> names) => new(names.Select(Hash));

    public bool Contains(string name) => Hashes.Count > 0 && Hashes.Contains(Hash(name));

    // FNV-1a. Names that differ in one character never have the same low bits.
    private static ushort Hash(string name) =>
        (ushort)(name.Aggregate(2_166_136_261, (hash, letter) => unchecked((hash ^ letter) * 16_777_619)) & 0xFFFF);
}
