using Paxos.Store;

namespace Paxos.Testing.Store;

/// <summary>A key of the model, with all versions it ever had.</summary>
internal sealed class ModelKey(string name, byte[] bytes)
{
    /// <summary>As text, one character a byte.</summary>
    public string Name => name;

    /// <summary>As the store has it.</summary>
    public byte[] Bytes => bytes;

    /// <summary>Oldest first; deletions are among them.</summary>
    public List<KeyValue> Versions { get; } = [];

    /// <summary>As it is; null when it does not exist.</summary>
    public KeyValue? Living => Versions is [.., { IsTombstone: false } newest] ? newest : null;

    /// <summary>As it was at a revision, perhaps deleted; null before its first change.</summary>
    public KeyValue? At(long revision)
    {
        for (var index = Versions.Count - 1; index >= 0; index--)
        {
            if (Versions[index].ModRevision <= revision)
            {
                return Versions[index];
            }
        }

        return null;
    }
}
