using Paxos.Primitives;
using Paxos.Simulator.Features;

namespace Paxos.Simulator.Lifecycle.Owning;

/// <summary>The features that an owner uses, and the owner's random choices.</summary>
internal sealed class Habits(Feature features, Prng random)
{
    private int lastKey;

    public Feature Features => features;

    public Feature Exercised { get; set; }

    public bool TriesKnownLimits { get; set; }

    /// <summary>Every key that was ever made, as the manual's copy elsewhere has them, and <c>none</c>.</summary>
    public IReadOnlyList<int> AllKeys => [.. Enumerable.Range(0, lastKey + 1).Reverse()];

    public bool Has(Feature all) => features.HasFlag(all);

    public bool Chance(double probability) => random.Chance(probability);

    public T Pick<T>(IReadOnlyList<T> choices) => choices[(int)random.Next(0, choices.Count - 1)];

    /// <summary>The episodes to pick from. One with a feature that has had no effect yet is there three times.</summary>
    public IEnumerable<Action> Select(params (Action Episode, Feature Needs, bool IsPossible)[] episodes) => episodes
        .Where(it => Has(it.Needs) && it.IsPossible)
        .SelectMany(it => Enumerable.Repeat(it.Episode, Exercised.HasFlag(it.Needs) ? 1 : 3));

    public int MakeKey() => ++lastKey;

    /// <summary>A site's first settings: often those for automatic disaster recovery, whether it is a standby or not.</summary>
    public Manifest WriteManifest(string site) => new()
    {
        Archive = Has(Feature.Archive) ? site : null,
        Keys = [Has(Feature.Encryption) ? MakeKey() : 0],
        Restore = Has(Feature.Restore) && Chance(0.7) ? new RestoreSource(site, AllowsEmpty: true) : null,
        HasSourceLogin = Chance(0.6),
    };
}
