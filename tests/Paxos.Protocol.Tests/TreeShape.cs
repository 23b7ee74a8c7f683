using Paxos.Primitives;
using Paxos.Store.Engine;
using Paxos.Store.Tree;
using Paxos.Store.Versions;

namespace Paxos.Protocol.Tests;

/// <summary>Checks the index: leaves at one depth, ascending keys, no node too full or too empty, correct counts.</summary>
internal static class TreeShape
{
    public static void CheckShape(this KeyValueStore store) => store.Current().Keys.CheckShape();

    /// <exception cref="InvariantException">A rule is broken.</exception>
    public static void CheckShape(this KeyTree tree)
    {
        var root = tree.Root;
        Invariant.Check(
            root is LeafNode || root.Count >= 2,
            $"the index's root is an inner node of {root.Count} entries");
        CheckNode(tree.Pages, root, low: [], high: null, isRoot: true, onRightEdge: true);
    }

    /// <summary>Checks a node, whose keys must be in [low, high), and all nodes below it.</summary>
    /// <returns>Its height; 0 for a leaf.</returns>
    private static int CheckNode(VersionPages pages, TreeNode node, byte[] low, byte[]? high, bool isRoot, bool onRightEdge)
    {
        var leastBelowRoot = onRightEdge ? 1 : TreeNode.CountMin;
        var least = isRoot ? 0 : leastBelowRoot;
        Invariant.Check(
            node.Count >= least && node.Count <= TreeNode.Capacity,
            $"a node of the index has {node.Count} entries; {least} to {TreeNode.Capacity} are allowed");
        CheckKeys(pages, node, low, high);
        var bytes = Enumerable.Range(0, node.Count).Sum(index => node.LiveBytesAt(index, pages));
        Invariant.Check(bytes == node.LiveBytes, $"a node of the index counts {node.LiveBytes} live bytes and has {bytes}");
        if (node is LeafNode leaf)
        {
            CheckUnused(leaf);
            var live = leaf.Items[..leaf.Count].ToArray().Count(ids => !pages.Read(ids.Newest).IsTombstone);
            Invariant.Check(live == leaf.LiveKeys, $"a leaf counts {leaf.LiveKeys} live keys and has {live}");
            return 0;
        }

        return CheckChildren(pages, (InnerNode)node, high, onRightEdge);
    }

    private static void CheckUnused<TItem>(EntryNode<TItem> node)
        where TItem : struct, IEquatable<TItem> => Invariant.Check(
            !node.Items[node.Count..].ContainsAnyExcept(default(TItem)), $"a node keeps an item alive behind its {node.Count} entries");

    private static void CheckKeys(VersionPages pages, TreeNode node, byte[] low, byte[]? high)
    {
        for (var i = 0; i < node.Count; i++)
        {
            var key = node.KeyAt(i, pages);
            var isAbove = i == 0 ? key.SequenceCompareTo(low) >= 0 : key.SequenceCompareTo(node.KeyAt(i - 1, pages)) > 0;
            Invariant.Check(isAbove, $"entry {i} of a node of the index is below its bound or the entry before it");
            Invariant.Check(
                high is null || key.SequenceCompareTo(high) < 0,
                $"entry {i} of a node of the index is not below the node's upper bound");
            Invariant.Check(node.Search(key, pages) == i, $"entry {i} of a node of the index is not found by its key");
        }
    }

    private static int CheckChildren(VersionPages pages, InnerNode node, byte[]? high, bool onRightEdge)
    {
        CheckUnused(node);
        var height = -1;
        var live = 0;
        for (var i = 0; i < node.Count; i++)
        {
            var isLast = i == node.Count - 1;
            var childHigh = isLast ? high : node.Items[i + 1].Key;
            var childHeight = CheckNode(pages, node.Items[i].Node, node.Items[i].Key, childHigh, isRoot: false, onRightEdge && isLast);
            Invariant.Check(
                height < 0 || height == childHeight,
                $"child {i} of a node of the index is {childHeight} levels high, those before it {height}");
            height = childHeight;
            live += node.Items[i].Node.LiveKeys;
        }

        Invariant.Check(live == node.LiveKeys, $"a node of the index counts {node.LiveKeys} live keys and has {live}");
        return height + 1;
    }
}
