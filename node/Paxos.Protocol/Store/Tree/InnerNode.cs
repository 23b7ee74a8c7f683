namespace Paxos.Protocol.Store.Tree;

/// <summary>A node above the leaves. Each child's key is a lower bound of the keys in it.</summary>
internal sealed class InnerNode(object owner) : EntryNode<TreeNode>(owner)
{
    /// <summary>The index of the child that may contain <paramref name="key"/>.</summary>
    public int ChildIndex(ReadOnlySpan<byte> key)
    {
        var found = Search(key);
        return found >= 0 ? found : Math.Max(~found - 1, 0);
    }

    protected override int LiveKeysOf(TreeNode item) => item.LiveKeys;

    protected override EntryNode<TreeNode> New(object newOwner) => new InnerNode(newOwner);
}
