using System.Globalization;

namespace Paxos.Swarm;

/// <summary>Names the volumes of one store, by the number of the recovery that began it. The first store has 0.</summary>
public static class RecoveryName
{
    private const string Original = "original";
    private const string Prefix = "recovery";

    public static string Of(long number) => number == 0 ? Original : $"{Prefix}{number}";

    /// <summary>Returns null for a text that is no such name.</summary>
    public static long? Parse(string name) => name == Original ? 0
        : long.TryParse(name.Replace(Prefix, ""), NumberStyles.None, CultureInfo.InvariantCulture, out var number) && Of(number) == name
            ? number
            : null;

    /// <summary>The number in a name such as <c>orders_acceptor1-recovery7-epoch2</c>.</summary>
    public static long OfVolume(string? volume) => volume?.Split('_')[^1].Split('-') is [_, var word, ..] ? Parse(word) ?? 0 : 0;
}
