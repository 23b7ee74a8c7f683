using Google.Protobuf;
using Paxos.Cli.Commands;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Cli.Archives;

/// <summary>Decides which of the keys that differ from the earlier state an undo was asked to revert.</summary>
internal interface IUndoScope
{
    /// <param name="present">Null if the key does not exist.</param>
    /// <param name="earlier">Null if it did not exist.</param>
    /// <returns>Null if the key is no concern of this undo.</returns>
    public UndoAction? Decide(ByteString key, KeyValue? present, KeyValue? earlier);

    protected static UndoAction Revert(KeyValue? present, KeyValue? earlier) =>
        earlier is null ? UndoAction.Delete : present is null ? UndoAction.BringBack : UndoAction.Change;
}

/// <summary>Everything since a point in time.</summary>
/// <remarks>
/// A key that was deleted and then written again has a new create revision. So it counts as new, and the undo of a deletion overwrites
/// nothing that an application has written since.
/// </remarks>
internal sealed class EarlierStateScope(bool deletesNewKeys) : IUndoScope
{
    public UndoAction? Decide(ByteString key, KeyValue? present, KeyValue? earlier) =>
        present is not null && present.CreateRevision != earlier?.CreateRevision && !deletesNewKeys
            ? UndoAction.KeepNew
            : IUndoScope.Revert(present, earlier);
}

/// <summary>The change of one revision.</summary>
/// <remarks>
/// It follows all later changes, because the states do not tell whether a key that was deleted has been created and deleted again.
/// </remarks>
internal sealed class RevisionScope(long revision) : IUndoScope
{
    // The keys of the revision, each with whether it has changed again.
    private readonly SortedDictionary<ByteString, bool> keys = new(KeySelection.Order);

    /// <summary>The smallest range with all keys of the revision; null if it has none.</summary>
    public KeySelection? Range => keys.Count == 0 ? null : new(keys.Keys.First(), StoreKey.After(keys.Keys.Last()));

    /// <summary>Takes the next change, in the order of the revisions.</summary>
    public void Add(KeyChange change)
    {
        var key = UnsafeByteOperations.UnsafeWrap(change.Key);
        if (change.Revision == revision || (change.Revision > revision && keys.ContainsKey(key)))
        {
            keys[key] = change.Revision > revision;
        }
    }

    public UndoAction? Decide(ByteString key, KeyValue? present, KeyValue? earlier) =>
        !keys.TryGetValue(key, out var hasChangedAgain) ? null
        : hasChangedAgain ? UndoAction.KeepChanged
        : IUndoScope.Revert(present, earlier);
}
