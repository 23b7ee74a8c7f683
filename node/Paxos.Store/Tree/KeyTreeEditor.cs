using Paxos.Primitives;
using Paxos.Store.Versions;

namespace Paxos.Store.Tree;

/// <summary>
/// The single writer of the key index, a B+tree. After a <see cref="Freeze"/>, a node is copied at its first change and then changed in
/// place (path copying; Driscoll, Sarnak, Sleator and Tarjan, "Making Data Structures Persistent", 1989), so a batch of writes copies each
/// node at most once.
/// </summary>
internal sealed class KeyTreeEditor
{
    private readonly VersionArena arena;
    private readonly VersionPages pages;

    // A token that marks the nodes created since the last Freeze. Only those may be changed in place.
    private object owner = new();
    private TreeNode root;

    /// <summary>An empty tree.</summary>
    public KeyTreeEditor(VersionArena arena)
    {
        this.arena = arena;
        pages = arena.Pages;
        root = new LeafNode(owner);
        Current = new KeyTree(root, pages);
    }

    /// <summary>The current tree, for the writer's own reads; invalid after the next change.</summary>
    public KeyTree Current { get; private set; }

    /// <summary>How many nodes were copied so far, because a frozen tree had them.</summary>
    public long CopiedNodes { get; private set; }

    /// <summary>The current tree, as an immutable copy.</summary>
    public KeyTree Freeze() => new(FreezeIndex().Root, arena.Freeze());

    /// <summary>The current tree, for the writer's thread. It is unaffected by changes, and valid until a version is released.</summary>
    public KeyTree FreezeIndex()
    {
        // Existing nodes no longer have the owner of the next edit, which therefore copies them.
        owner = new object();
        return Current;
    }

    /// <summary>Adds a key's version history, or replaces the one with the same key.</summary>
    public void Set(KeyHistory history)
    {
        var newRoot = ToWritable(root);
        if (Set(newRoot, history.Key.Span, history.Ids, onRightEdge: true) is { } right)
        {
            var parent = new InnerNode(owner);
            parent.Insert(0, ToChild(newRoot), pages);
            parent.Insert(1, ToChild(right), pages);
            newRoot = parent;
        }

        SetRoot(newRoot);
    }

    /// <summary>Removes the history of an existing key.</summary>
    public void Remove(ReadOnlySpan<byte> key)
    {
        var newRoot = ToWritable(root);
        Remove(newRoot, key);
        while (newRoot is InnerNode { Count: 1 } inner)
        {
            newRoot = inner.Items[0].Node;
        }

        SetRoot(newRoot);
    }

    private TreeNode? SplitIfFull(TreeNode node, int insertAt, bool onRightEdge)
    {
        if (node.Count < TreeNode.Capacity)
        {
            return null;
        }

        // An insert after the tree's last key starts an empty node. Splitting in half for ascending keys would leave every node half empty.
        var isAppend = onRightEdge && insertAt == node.Count;
        var right = node.NewSibling();
        var movedCount = isAppend ? 0 : node.Count / 2;
        right.Take(node, node.Count - movedCount, 0, movedCount, pages);
        return right;
    }

    private (byte[] Key, TreeNode Node) ToChild(TreeNode node) => (node.KeyAt(0, pages).ToArray(), node);

    private void Insert<TItem>(EntryNode<TItem> node, TreeNode? right, int index, TItem item)
        where TItem : struct
    {
        if (right is EntryNode<TItem> other && index >= node.Count)
        {
            other.Insert(index - node.Count, item, pages);
        }
        else
        {
            node.Insert(index, item, pages);
        }
    }

    private TreeNode ToWritable(TreeNode node)
    {
        if (ReferenceEquals(node.Owner, owner))
        {
            return node;
        }

        CopiedNodes++;
        return node.Copy(owner);
    }

    private void SetRoot(TreeNode newRoot)
    {
        if (!ReferenceEquals(newRoot, root))
        {
            root = newRoot;
            Current = new KeyTree(root, pages);
        }
    }

    /// <returns>The new node on the right, if the node had to be split.</returns>
    private TreeNode? Set(TreeNode node, ReadOnlySpan<byte> key, VersionIds ids, bool onRightEdge)
    {
        if (node is InnerNode inner)
        {
            return SetInChild(inner, key, ids, onRightEdge);
        }

        var leaf = (LeafNode)node;
        var found = leaf.Search(key, pages);
        if (found >= 0)
        {
            leaf.Replace(found, ids, pages);
            return null;
        }

        var right = SplitIfFull(leaf, ~found, onRightEdge);
        Insert(leaf, right, ~found, ids);
        return right;
    }

    private TreeNode? SetInChild(InnerNode node, ReadOnlySpan<byte> key, VersionIds ids, bool onRightEdge)
    {
        var index = node.ChildIndex(key, pages);
        if (index == 0 && key.SequenceCompareTo(node.Items[0].Key) < 0)
        {
            node.SetKey(0, key, pages);
        }

        var child = ToWritableChild(node, index);

        // Subtract the child's key and byte counts from this node's totals, and add them back after the change.
        node.Sum(index, -1, pages);
        var newChild = Set(child, key, ids, onRightEdge && index == node.Count - 1);
        node.Sum(index, 1, pages);
        if (newChild is null)
        {
            return null;
        }

        var right = SplitIfFull(node, index + 1, onRightEdge);
        Insert(node, right, index + 1, ToChild(newChild));
        return right;
    }

    private void Remove(TreeNode node, ReadOnlySpan<byte> key)
    {
        if (node is LeafNode leaf)
        {
            var found = leaf.Search(key, pages);
            Invariant.Check(found >= 0, $"the key to remove ({key.Length} bytes) is not in the index");
            leaf.Remove(found, 1, pages);
            return;
        }

        var inner = (InnerNode)node;
        var index = inner.ChildIndex(key, pages);
        var child = ToWritableChild(inner, index);
        inner.Sum(index, -1, pages);
        Remove(child, key);
        inner.Sum(index, 1, pages);
        if (child.Count < TreeNode.CountMin)
        {
            Rebalance(inner, index);
        }
    }

    /// <summary>Fills a child that has too few entries with those of a neighbour.</summary>
    private void Rebalance(InnerNode node, int index)
    {
        if (node.Items[index].Node.Count == 0)
        {
            node.Remove(index, 1, pages);
            return;
        }

        // A child without a neighbour is on the right edge, where few entries are allowed.
        if (node.Count == 1)
        {
            return;
        }

        var rightIndex = Math.Max(index, 1);
        var left = ToWritableChild(node, rightIndex - 1);
        var right = ToWritableChild(node, rightIndex);
        var total = left.Count + right.Count;
        if (total <= TreeNode.Capacity)
        {
            left.Take(right, 0, left.Count, right.Count, pages);
            node.Remove(rightIndex, 1, pages);
            return;
        }

        if (left.Count < right.Count)
        {
            left.Take(right, 0, left.Count, (total / 2) - left.Count, pages);
        }
        else
        {
            right.Take(left, total / 2, 0, left.Count - (total / 2), pages);
        }

        node.SetKey(rightIndex, right.KeyAt(0, pages), pages);
    }

    private TreeNode ToWritableChild(InnerNode node, int index)
    {
        var child = ToWritable(node.Items[index].Node);
        node.Items[index].Node = child;
        return child;
    }
}
