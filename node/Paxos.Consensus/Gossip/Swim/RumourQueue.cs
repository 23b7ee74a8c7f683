namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// The queue of rumours (membership updates to piggyback on messages), with how often each was sent (SWIM, section 4.1). Only member names
/// are queued, one entry each. A message contains the member's current state, so an older rumour never overtakes a newer one from the same
/// process.
/// </summary>
internal sealed class RumourQueue
{
    private readonly Dictionary<string, Entry> entries = new(StringComparer.Ordinal);
    private readonly SortedSet<Entry> sendOrder = new(Comparer<Entry>.Create(FewestTransmitsFirst));
    private ulong lastSequence;

    /// <summary>The number of members with a rumour.</summary>
    public int Count => entries.Count;

    /// <summary>Adds a rumour of a member, ahead of older rumours.</summary>
    public void Add(string name)
    {
        Remove(name);
        Insert(new Entry(name, 0, ++lastSequence));
    }

    /// <summary>Removes the rumour of a member.</summary>
    public void Remove(string name)
    {
        if (entries.Remove(name, out var entry))
        {
            sendOrder.Remove(entry);
        }
    }

    /// <summary>
    /// The names for one message, those sent least often first, then the newest. Each counts as sent once more, and is removed after
    /// <paramref name="transmitsMax"/> times.
    /// </summary>
    /// <param name="most">The maximum number of names.</param>
    /// <param name="except">The receiver, which needs no rumour of itself.</param>
    public IReadOnlyList<string> Take(int most, string except, int transmitsMax)
    {
        if (sendOrder.Count == 0)
        {
            return [];
        }

        var taken = sendOrder.Where(entry => entry.Name != except).Take(most).ToList();
        foreach (var entry in taken)
        {
            Remove(entry.Name);
            if (entry.Transmits + 1 < transmitsMax)
            {
                Insert(entry with { Transmits = entry.Transmits + 1 });
            }
        }

        return taken.ConvertAll(static entry => entry.Name);
    }

    /// <summary>
    /// How often one process passes a rumour on: <c>multiplier × ⌈log10(members + 1)⌉</c>, enough to reach all members
    /// with high probability (SWIM, section 5).
    /// </summary>
    public static int TransmitsMax(int multiplier, int members) =>
        multiplier * (int)Math.Ceiling(Math.Log10(members + 1));

    private static int FewestTransmitsFirst(Entry left, Entry right) =>
        left.Transmits != right.Transmits ? left.Transmits.CompareTo(right.Transmits) : right.Sequence.CompareTo(left.Sequence);

    private void Insert(Entry entry)
    {
        entries.Add(entry.Name, entry);
        sendOrder.Add(entry);
    }

    private sealed record Entry(string Name, int Transmits, ulong Sequence);
}
