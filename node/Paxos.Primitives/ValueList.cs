using System.Collections;

namespace Paxos.Primitives;

/// <summary>An immutable list that is compared by its items, as the records that hold it are by their fields.</summary>
public readonly record struct ValueList<T> : IReadOnlyList<T>
{
    private readonly T[]? items;

    public ValueList(IEnumerable<T> items) => this.items = [.. items];

    public int Count => Items.Length;

    private T[] Items => items ?? [];

    public T this[int index] => Items[index];

    public bool Equals(ValueList<T> other) => Items.SequenceEqual(other.Items);

    public override int GetHashCode() => Count;

    public IEnumerator<T> GetEnumerator() => Items.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
