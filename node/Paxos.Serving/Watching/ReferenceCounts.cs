using System.Runtime.InteropServices;

namespace Paxos.Serving.Watching;

/// <summary>
/// Reference counts by object identity. The first object is counted in a field: a watch stream whose caller keeps up holds only one at a
/// time, and a dictionary's cache misses would be a large part of the cost of a fan-out to thousands of streams.
/// </summary>
internal struct ReferenceCounts
{
    private object? first;
    private int firstCount;
    private Dictionary<object, int>? others;
    private int otherCount;

    public readonly bool Contains(object held) => ReferenceEquals(first, held) || (otherCount > 0 && others!.ContainsKey(held));

    /// <returns>Whether it is the first reference.</returns>
    public bool Add(object held)
    {
        if (first is null && otherCount == 0)
        {
            first = held;
        }

        if (ReferenceEquals(first, held))
        {
            return ++firstCount == 1;
        }

        otherCount++;
        others ??= new(ReferenceEqualityComparer.Instance);
        return ++CollectionsMarshal.GetValueRefOrAddDefault(others, held, out _) == 1;
    }

    /// <returns>Whether it was the last reference.</returns>
    public bool Remove(object held)
    {
        if (ReferenceEquals(first, held))
        {
            firstCount--;
            first = firstCount == 0 ? null : first;
            return first is null;
        }

        otherCount--;
        return --CollectionsMarshal.GetValueRefOrNullRef(others!, held) == 0 && others!.Remove(held);
    }
}
