using Paxos.Primitives.Modes;
using Paxos.Store;
using Paxos.Store.Engine;
using Paxos.Testing.Store;

namespace Paxos.Simulator.Lifecycle.Drills;

/// <summary>Follows the right to write from site to site, and holds every store against the one history of its owners.</summary>
internal sealed class ReplicaJudge
{
    private readonly Region region;
    private readonly Dictionary<long, (string Keys, string Changes)> history = [];
    private readonly Dictionary<Site, (long Revision, ReplicaState State)> seen = [];

    // Until when the holder of each lease may rely on it.
    private readonly SortedDictionary<long, long> promises = [];

    public ReplicaJudge(Region region, Site first)
    {
        this.region = region;
        Owner = first;
        region.Changed += Check;
        region.Answered += OnAnswer;
    }

    /// <summary>The site that accepts writes, or did so last.</summary>
    public Site Owner { get; private set; }

    /// <summary>Whether a bad day has made the history ambiguous, and judges its outcome itself.</summary>
    public bool IsSuspended { get; set; }

    /// <summary>Whether a promotion has been forced, which promises nothing about the old primary.</summary>
    public bool HasSeenForce { get; set; }

    public static void Require(bool holds, string checker, Func<string> otherwise)
    {
        if (!holds)
        {
            throw new ViolationException(checker, otherwise());
        }
    }

    private void OnAnswer(Site site, Operation operation, OperationResult result, long sentAt, ReplicaState before)
    {
        if (result is not FailedResult && operation is not (ReplicaOperation or CompactOperation or AlarmOperation or RangeOperation))
        {
            var isPrimary = site == Owner && !(before.IsReplica && site.State.IsReplica);
            Expect(isPrimary, "replica-writers", () => $"Y1: {site.Name} accepts {operation}.");
        }

        if (result is LeaseResult { TimeToLiveSeconds: > 0 } lease)
        {
            promises[lease.Lease] = sentAt + (1_000 * lease.TimeToLiveSeconds);
        }
        else if (operation is RevokeLeaseOperation revoke && result is RevokedResult)
        {
            promises.Remove(revoke.Lease);
        }

        Check(site);
    }

    private void Check(Site site)
    {
        var store = site.Store;
        var (checkedTo, before) = seen.GetValueOrDefault(site, (1, ReplicaState.Initial));
        seen[site] = (store.Replica.IsCopying ? checkedTo : store.Revision, store.Replica);
        if (before.Sequence != store.Replica.Sequence)
        {
            CheckTransition(site, before);
        }

        Expect(!site.AcceptsWrites || site == Owner, "replica-writers", () => $"Y5: {site.Name} and {Owner.Name} accept writes.");
        if (store.Replica.IsCopying)
        {
            var read = store.Read(Caller.Wrap(Region.Root, StoreContent.AllKeys(0)));
            Expect(read is FailedResult, "replica-history", () => "Y1: an incomplete copy is served.");
            return;
        }

        // A learner may apply a write and the demotion behind it in one step.
        var isWritten = site == Owner && (site.AcceptsWrites || (site is ClusterSite && !before.IsReplica));
        for (var revision = Math.Max(checkedTo + 1, store.CompactRevision); revision <= store.Revision && !IsSuspended; revision++)
        {
            CheckRevision(site, revision, isWritten);
        }

        // A revocation is applied before it is answered.
        foreach (var (id, until) in promises.Where(promise => site == Owner && !region.IsHolding && promise.Value > region.Agenda.Now))
        {
            Expect(store.Current().Leases.Any(lease => lease.Id == id), "replica-lease", () => $"Y6: lease {id} ends before {until}.");
        }

        if (region.Random.Chance(store.Current().Metadata.StagedChanges.Count > 0 ? 0.2 : 0.005))
        {
            CheckSnapshot(site);
        }
    }

    private void CheckRevision(Site site, long revision, bool isWritten)
    {
        var found = (Keys: StoreContent.Keys(site.Store, revision), Changes: StoreContent.Changes(site.Store, revision));
        if (isWritten)
        {
            history.TryAdd(revision, found);
        }

        // A copy of a source that is compacted at its newest revision cannot have the events of that revision.
        var expected = history.GetValueOrDefault(revision);
        var hasEvents = revision != site.State.BaseRevision || revision < site.Store.Revision;
        region.Counters.ReplicatedRevisions += site.State.IsReplica ? 1 : 0;
        Expect(
            found.Keys == expected.Keys && (found.Changes == expected.Changes || !hasEvents),
            "replica-history",
            () => $"Y3: revision {revision} of {site.Name} is {found}, and should be {expected}.");
    }

    private void CheckSnapshot(Site site)
    {
        var (own, loaded) = (site.Store, site.CopyStore());
        region.Counters.StagedSnapshots += own.Current().Metadata.StagedChanges.Count > 0 ? 1 : 0;
        var isEqual = own.Digest() == loaded.Digest() && own.Replica == loaded.Replica && Staged(own).SequenceEqual(Staged(loaded));
        Require(isEqual, "replica-history", () => $"Y3: a snapshot of {site.Name} has another state than its store.");

        static IEnumerable<byte> Staged(KeyValueStore store) => store.Current().Metadata.StagedChanges.SelectMany(part => part.ToArray());
    }

    private void CheckTransition(Site site, ReplicaState before)
    {
        var state = site.State;
        if ((state.Stage, state.Epoch, state.Fault) != (before.Stage, before.Epoch, before.Fault))
        {
            region.Note($"{site.Name} at {site.Store.Revision} is {state.Stage}, epoch {state.Epoch} {state.Fault} {state.FenceFailure}");
        }

        region.Counters.Resynchronizations += before.MayResynchronize && state is { Fault: null, IsResynchronized: true } ? 1 : 0;
        if (before.Fault is null && state.Fault is { } fault)
        {
            var source = region.At(before.Source);
            var isTrue = fault == ReplicaFault.UsersChangedUnderFence
                ? source is EtcdSite && before.Stage == ReplicaStage.Unfencing
                    && StoreContent.Users(source.Store, withPasswords: true) != StoreContent.Users(site.Store, withPasswords: true)
                : fault.Condition == ReplicaCondition.SourceCompacted && source.Store.CompactRevision > site.Store.Revision + 1;
            Expect(isTrue, "replica-alarm", () => $"false alarm: {fault}.");
        }

        if (before.IsReplica && !state.IsReplica && site != Owner && !HasSeenForce)
        {
            var own = StoreContent.All(site.Store, isExact: true);
            var wanted = StoreContent.All(Owner.Store, isExact: true);
            Require(!Owner.AcceptsWrites, "replica-writers", () => $"Y5: {site.Name} is promoted beside {Owner}.");
            Require(own == wanted, "replica-promotion", () => $"Y6: {site.Name} has {own}, but its source {wanted}.");
            Owner.IsStopped = Owner is EtcdSite;
            Owner = site;
            region.Counters.Switchovers++;
        }
    }

    private void Expect(bool holds, string checker, Func<string> otherwise) => Require(holds || IsSuspended, checker, otherwise);
}
