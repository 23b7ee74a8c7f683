namespace Paxos.Protocol.Store.Engine;

public sealed partial class KeyValueStore
{
    [Obsolete("Use SeparatesValues.")]
    public bool KeepsValuesApart => SeparatesValues;
}
