using System.Collections;

namespace Paxos.Serving.Sessions;

/// <summary>
/// A map from sequence numbers to values, for numbers that arrive nearly in order and lie within a sliding window. Every call takes
/// constant time. Enumeration is in sequence order, so it is deterministic.
/// </summary>
/// <typeparam name="T">The type of the values.</typeparam>
internal sealed class SequenceWindow<T> : IEnumerable<KeyValuePair<ulong, T>>
{
    private readonly Dictionary<ulong, T> values;
    private ulong endExclusive;

    public SequenceWindow()
    {
        values = [];
    }

    public SequenceWindow(SequenceWindow<T> other)
    {
        values = new Dictionary<ulong, T>(other.values);
        Lowest = other.Lowest;
        endExclusive = other.endExclusive;
    }

    public int Count => values.Count;

    /// <summary>The lowest number with a value; undefined while there is none.</summary>
    public ulong Lowest { get; private set; }

    public bool Contains(ulong sequence) => values.ContainsKey(sequence);

    public bool TryGetValue(ulong sequence, [System.Diagnostics.CodeAnalysis.MaybeNullWhen(false)] out T value) =>
        values.TryGetValue(sequence, out value);

    /// <summary>Adds a value, unless the number has one already.</summary>
    public bool TryAdd(ulong sequence, T value)
    {
        var isFirst = values.Count == 0;
        if (!values.TryAdd(sequence, value))
        {
            return false;
        }

        Lowest = isFirst ? sequence : Math.Min(Lowest, sequence);
        endExclusive = isFirst ? sequence + 1 : Math.Max(endExclusive, sequence + 1);
        return true;
    }

    public bool Remove(ulong sequence, [System.Diagnostics.CodeAnalysis.MaybeNullWhen(false)] out T value)
    {
        if (!values.Remove(sequence, out value))
        {
            return false;
        }

        while (values.Count > 0 && !values.ContainsKey(Lowest))
        {
            Lowest++;
        }

        return true;
    }

    public IEnumerator<KeyValuePair<ulong, T>> GetEnumerator()
    {
        var remaining = values.Count;
        for (var sequence = Lowest; remaining > 0 && sequence < endExclusive; sequence++)
        {
            if (values.TryGetValue(sequence, out var value))
            {
                remaining--;
                yield return KeyValuePair.Create(sequence, value);
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
