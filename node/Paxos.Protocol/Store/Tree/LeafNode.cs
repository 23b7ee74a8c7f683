namespace Paxos.Protocol.Store.Tree;

/// <summary>A leaf: keys and their histories.</summary>
internal sealed class LeafNode(object owner) : EntryNode<KeyHistory>(owner)
{
    /// <summary>Replaces the history at <paramref name="index"/>.</summary>
    public void Replace(int index, KeyHistory history)
    {
        LiveKeys += LiveKeysOf(history) - LiveKeysOf(Items[index]);
        Keys[index] = history.KeyBytes;
        Items[index] = history;
    }

    protected override int LiveKeysOf(KeyHistory item) => item.IsLive ? 1 : 0;

    protected override EntryNode<KeyHistory> New(object newOwner) => new LeafNode(newOwner);
}
