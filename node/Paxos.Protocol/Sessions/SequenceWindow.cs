using System.Collections;

namespace Paxos.Protocol.Sessions;

/// <summary>
/// Values by sequence number, for numbers that arrive nearly in order and of which only a window is in use. Every call takes constant
/// time, and enumeration follows the numbers, never a hash.
/// </summary>
/// <typeparam name="T">The type of the values.</typeparam>
internal sealed class SequenceWindow<T> : IEnumerable<KeyValuePair<ulong, T>>
{
    private readonly Dictionary<ulong, T> values;
    private ulong end;

    public SequenceWindow()
    {
        values = [];
    }

    public SequenceWindow(SequenceWindow<T> other)
    {
        values = new Dictionary<ulong, T>(other.values);
        Lowest = other.Lowest;
        end = other.end;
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
        end = isFirst ? sequence + 1 : Math.Max(end, sequence + 1);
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
        var left = values.Count;
        for (var sequence = Lowest; left > 0 && sequence < end; sequence++)
        {
            if (values.TryGetValue(sequence, out var value))
            {
                left--;
                yield return KeyValuePair.Create(sequence, value);
            }
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
