using System.Runtime.CompilerServices;

namespace Paxos.Protocol.Store.Engine;

public sealed partial class KeyValueStore
{
    [Obsolete("Use SeparatesValues.")]
    public bool KeepsValuesApart => SeparatesValues;

    [Obsolete("Use the overload with untilRevision.")]
    [OverloadResolutionPriority(-1)]
    public void PassTime(long to) => PassTime(to, untilRevision: long.MaxValue);
}
