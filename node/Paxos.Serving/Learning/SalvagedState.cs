using Paxos.Consensus.Log;
using Paxos.Serving.Sessions;
using Paxos.Serving.Snapshots;
using Paxos.Store.Engine;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning;

/// <summary>
/// The newest state that disaster recovery can rebuild after most acceptors are lost: a learner's state plus the surviving votes after it.
/// The votes may never have been chosen, so they are applied to a copy; the old cluster stays unchanged in case its disks are recovered.
/// Not thread-safe.
/// </summary>
public sealed class SalvagedState : IDisposable
{
    private readonly SnapshotSource source;
    private readonly ProtocolOptions options;
    private readonly IValueFiles files;
    private readonly long writtenToAddress;
    private readonly ValuePin valueFilesPin;
    private StateMachine? workingCopy;

    internal SalvagedState(SnapshotSource source, ProtocolOptions options, ValueLog log)
    {
        this.source = source;
        this.options = options;
        AppliedTo = source.Slot;
        files = log.Files;
        writtenToAddress = log.WrittenTo;
        valueFilesPin = log.Pin();
    }

    /// <summary>The last slot that it includes.</summary>
    public Slot AppliedTo { get; private set; }

    /// <summary>The store after that slot.</summary>
    public StoreView ReadStore() => workingCopy?.Store.Snapshot() ?? source.Store;

    /// <summary>
    /// Applies the highest-ballot vote of each following slot. It stops at a slot without votes, or where the shortest page ends.
    /// </summary>
    /// <param name="pages">For each surviving acceptor, its first votes after <see cref="AppliedTo"/>, ordered by slot.</param>
    /// <returns>Whether a slot was added, so that the next pages may add more.</returns>
    public bool Apply(IReadOnlyList<IReadOnlyList<Vote>> pages)
    {
        var appliedBefore = AppliedTo;
        var lastCommonSlot = pages.Where(page => page.Count > 0).Select(page => page[^1].Slot).DefaultIfEmpty().Min();
        var votes = pages.SelectMany(page => page).ToLookup(vote => vote.Slot);
        while (AppliedTo < lastCommonSlot && DecidingVote.Select(votes[AppliedTo.Next]) is { } vote)
        {
            workingCopy ??= Copy();
            AppliedTo = AppliedTo.Next;
            workingCopy.Apply(AppliedTo, vote.Batch);
        }

        return AppliedTo > appliedBefore;
    }

    /// <summary>Lets the learner delete the value files that only this state needs.</summary>
    public void Dispose() => valueFilesPin.Dispose();

    // Copies the state. Values that are already in value files are referenced by location, not copied.
    private StateMachine Copy()
    {
        var store = new StoreImporter(source.Store.Metadata);
        var sessions = new SessionTable();
        source.Sessions.ToList().ForEach(sessions.Import);
        source.Store.Leases.ToList().ForEach(store.Add);
        source.Store.Metadata.Quotas.ToList().ForEach(store.Add);
        foreach (var version in source.Store.ListVersions(withCompacted: true))
        {
            if (version.Place is { Address: > 0 } fileLocation && fileLocation.Address < writtenToAddress)
            {
                store.Add(version.ReadWithoutValue(), fileLocation, isMissing: false);
            }
            else
            {
                store.Add(version.Read());
            }
        }

        var copiedStore = store.Finish();
        copiedStore.Values.ReadFrom(files);
        var timeToLive = options.SessionTimeToLiveMilliseconds;
        return new StateMachine(timeToLive, copiedStore, sessions) { Reconfiguration = source.Reconfiguration };
    }
}
