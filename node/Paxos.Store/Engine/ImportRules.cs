using System.Runtime.CompilerServices;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Store.Versions;

namespace Paxos.Store.Engine;

/// <summary>
/// Validates exported state, such as a snapshot, before a store is built from it, because it comes from a disk or another node.
/// </summary>
public sealed class ImportRules
{
    private readonly long revision;
    private readonly HashSet<long> leases = [];
    private KeyValue? previous;

    /// <summary>Checks the metadata.</summary>
    /// <exception cref="EncodingException">The metadata is invalid.</exception>
    public ImportRules(StoreMetadata metadata)
    {
        var compactRevision = metadata.CompactRevision;
        revision = metadata.Revision;
        Require(
            revision >= KeyValueStore.FirstRevision,
            $"A store's revision must be at least {KeyValueStore.FirstRevision}. It is {revision}.");
        Require(
            compactRevision >= 0 && compactRevision <= revision,
            $"A store's compacted revision must be 0 to {revision}. It is {compactRevision}.");
        Require(
            metadata.Alarms.Count <= AlarmTable.CountMax,
            $"A store has at most {AlarmTable.CountMax} alarms. It has {metadata.Alarms.Count}.");
    }

    /// <summary>Checks a lease.</summary>
    /// <exception cref="EncodingException">It is invalid or repeated.</exception>
    public void Check(Lease lease)
    {
        Require(lease.Id != 0 && leases.Add(lease.Id), $"Lease {lease.Id} in a snapshot has id 0 or is a duplicate.");
        Require(
            lease.TimeToLiveSeconds is >= StoreLimits.LeaseSecondsMin and <= StoreLimits.LeaseSecondsMax,
            $"A lease's TTL must be {StoreLimits.LeaseSecondsMin} to {StoreLimits.LeaseSecondsMax} s. It is {lease.TimeToLiveSeconds}.");
    }

    /// <summary>Checks a key's newest version.</summary>
    /// <exception cref="EncodingException">The key is attached to a lease that does not exist.</exception>
    public void CheckNewest(KeyVersion newest) => Require(
        newest.Lease == 0 || leases.Contains(newest.Lease),
        $"A key that was written at revision {newest.ModRevision} is attached to lease {newest.Lease}, which does not exist.");

    /// <summary>Checks the next entry.</summary>
    /// <returns>Whether it is another version of the previous entry's key.</returns>
    /// <exception cref="EncodingException">It is invalid, or out of order.</exception>
    public bool Check(KeyValue entry)
    {
        CheckFields(entry);
        var keyComparison = previous is null ? 1 : entry.Key.Span.SequenceCompareTo(previous.Key.Span);
        Require(keyComparison >= 0, $"An exported key of {entry.Key.Length} bytes is out of order: it sorts before the previous key.");
        Require(
            keyComparison > 0 || entry.ModRevision > previous?.ModRevision,
            $"A key's version at revision {entry.ModRevision} is out of order: it follows the one at {previous?.ModRevision}.");
        previous = entry;
        return keyComparison == 0;
    }

    /// <summary>Throws <see cref="EncodingException"/> unless a rule on imported data holds.</summary>
    public static void Require(bool holds, [InterpolatedStringHandlerArgument(nameof(holds))] InvariantMessage rule)
    {
        if (!holds)
        {
            throw new EncodingException(rule.ToString());
        }
    }

    private void CheckFields(KeyValue entry)
    {
        Require(
            entry.Key.Length is > 0 and <= StoreLimits.EntryBytesMax,
            $"An exported key must have 1 to {StoreLimits.EntryBytesMax} bytes. It has {entry.Key.Length}.");
        Require(
            entry.Value.Length <= StoreLimits.EntryBytesMax,
            $"An exported value must be at most {StoreLimits.EntryBytesMax} bytes. It has {entry.Value.Length}.");
        Require(
            entry.ModRevision > KeyValueStore.FirstRevision && entry.ModRevision <= revision,
            $"An exported mod revision must be 2 to {revision}. It is {entry.ModRevision}.");
        var isTombstone = entry is { Version: 0, CreateRevision: 0, Value.Length: 0, Lease: 0 };
        var isNew = entry.Version == 1 && entry.CreateRevision == entry.ModRevision;
        var isUpdate = entry.Version > 1 && entry.CreateRevision > KeyValueStore.FirstRevision
            && entry.CreateRevision < entry.ModRevision;
        Require(
            isTombstone || isNew || isUpdate,
            $"Version {entry.Version} cannot be created at {entry.CreateRevision} and changed at {entry.ModRevision}.");
    }
}
