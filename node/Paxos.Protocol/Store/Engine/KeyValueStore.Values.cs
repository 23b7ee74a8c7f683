using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Store.Engine;

// What a store whose large values lie in files needs beside the rest.
public sealed partial class KeyValueStore
{
    /// <summary>Where its large values are.</summary>
    public StoreValues Values { get; }

    /// <summary>Whether snapshots leave the large values to value files, so that they need not be in memory. The log decides it.</summary>
    public bool KeepsValuesApart { get; internal set; }

    /// <summary>The part of <see cref="Bytes"/> that must be in memory.</summary>
    public long IndexBytes => Bytes - (KeepsValuesApart ? Values.Bytes : 0);

    /// <summary>As <see cref="Read(Operation)"/>, but changes end with a revision.</summary>
    internal OperationResult Read(Operation operation, long changesUntil) =>
        changesUntil < Revision && Caller.Unwrap(operation) is (var caller, ChangesOperation changes)
            ? OperationRules.Check(changes) ?? FindRefusal(caller, changes) ?? ReadChanges(changes, changesUntil)
            : Read(operation);

    /// <summary>The values that are not cached, and that operations would probably read; see <see cref="ValueNeeds"/>.</summary>
    internal List<ColdValue> FindNeeds(IEnumerable<Operation> upcoming, long changesUntil) => Values.FindNeeds(wanted =>
    {
        var needs = new ValueNeeds(keys, wanted);
        foreach (var (caller, operation) in upcoming.Select(Caller.Unwrap))
        {
            if ((OperationRules.Check(operation) ?? FindRefusal(caller, (operation as BoundedReadOperation)?.Read ?? operation)) is null)
            {
                needs.Add(operation, changesUntil);
            }
        }
    });
}
