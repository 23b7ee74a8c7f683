using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Maps key ranges to values, and finds the ranges that contain a key in logarithmic time for each. It is a treap in the order of the
/// ranges, in which each node knows the highest end below it. Ranges must have an end: none may be a single key.
/// </summary>
internal sealed class IntervalTree<T>
{
    private readonly Prng priorities = new(1);
    private Node? root;

    /// <summary>How many nodes the searches have visited so far.</summary>
    public long Visits { get; private set; }

    /// <summary>Adds a range that is not in the tree.</summary>
    public void Add(KeyRange range, T value)
    {
        var (below, above) = Split(root, range);
        root = Merge(Merge(below, new Node(range, value, priorities.NextBits()).With(null, null)), above);
    }

    public void Remove(KeyRange range)
    {
        var (below, above) = Split(root, range);
        root = Merge(below, above);
    }

    /// <summary>Appends the values of the ranges that contain a key.</summary>
    public void FindContaining(ReadOnlySpan<byte> key, List<T> found) => Find(root, key, found);

    // The node of the range itself is in neither part.
    private static (Node? Below, Node? Above) Split(Node? node, KeyRange range)
    {
        var order = node is null ? 0 : KeyRanges.Order.Compare(node.Range, range);
        if (node is null || order == 0)
        {
            return (node?.Left, node?.Right);
        }

        var (below, above) = Split(order < 0 ? node.Right : node.Left, range);
        return order < 0 ? (node.With(node.Left, below), above) : (below, node.With(above, node.Right));
    }

    private static Node? Merge(Node? below, Node? above)
    {
        if (below is null || above is null)
        {
            return below ?? above;
        }

        return below.Priority > above.Priority
            ? below.With(below.Left, Merge(below.Right, above))
            : above.With(Merge(below, above.Left), above.Right);
    }

    private void Find(Node? node, ReadOnlySpan<byte> key, List<T> found)
    {
        for (; node is not null && node.LastToEnd.Range.EndsAbove(key); node = node.Right)
        {
            Visits++;
            Find(node.Left, key, found);
            if (node.Range.From.Span.SequenceCompareTo(key) > 0)
            {
                return;
            }

            if (node.Range.EndsAbove(key))
            {
                found.Add(node.Value);
            }
        }
    }

    private sealed class Node(KeyRange range, T value, ulong priority)
    {
        public KeyRange Range => range;

        public T Value => value;

        public ulong Priority => priority;

        public Node? Left { get; private set; }

        public Node? Right { get; private set; }

        /// <summary>The node of this subtree whose range has the highest end.</summary>
        public Node LastToEnd { get; private set; } = null!;

        public Node With(Node? left, Node? right)
        {
            Left = left;
            Right = right;
            LastToEnd = Later(Later(this, left?.LastToEnd), right?.LastToEnd);
            return this;
        }

        private static Node Later(Node one, Node? other) => other is not null && one.Range.EndsBefore(other.Range) ? other : one;
    }
}
