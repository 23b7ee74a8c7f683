using System.Reflection;

namespace Paxos.Simulator;

/// <summary>What happened in a run, to show that it did something.</summary>
internal sealed class Counters
{
    // Kept, because the runtime compiles their accessors anew whenever a collection has emptied its own cache.
    private static readonly PropertyInfo[] Properties = typeof(Counters).GetProperties();

    /// <summary>Events of the agenda.</summary>
    public long Steps { get; set; }

    /// <summary>Slots chosen.</summary>
    public long Chosen { get; set; }

    /// <summary>Leaderships won after the first one.</summary>
    public long LeaderChanges { get; set; }

    /// <summary>Runs with at least one leader change.</summary>
    public long RunsWithLeaderChange { get; set; }

    /// <summary>Runs in which something was chosen.</summary>
    public long RunsWithChosen { get; set; }

    /// <summary>Processes crashed.</summary>
    public long Crashes { get; set; }

    /// <summary>Processes that stood still for a while.</summary>
    public long Pauses { get; set; }

    /// <summary>Processes that crashed and started again and again.</summary>
    public long Storms { get; set; }

    /// <summary>Processes that became slow.</summary>
    public long SlowProcesses { get; set; }

    /// <summary>Clocks that jumped or stood still.</summary>
    public long ClockFaults { get; set; }

    /// <summary>Several faults in a row, laid against a new leader.</summary>
    public long RecoveryFaults { get; set; }

    /// <summary>Partitions made.</summary>
    public long Partitions { get; set; }

    /// <summary>Links that went down and up quickly.</summary>
    public long Flaps { get; set; }

    /// <summary>Links that held everything back for a while.</summary>
    public long Clogs { get; set; }

    /// <summary>Connections reset.</summary>
    public long Resets { get; set; }

    /// <summary>Times in which only gossip was split.</summary>
    public long GossipSplits { get; set; }

    /// <summary>Client nodes that received nothing until their sessions had expired.</summary>
    public long ClientsIsolated { get; set; }

    /// <summary>Messages delivered between processes.</summary>
    public long Delivered { get; set; }

    /// <summary>Messages lost on the way.</summary>
    public long Dropped { get; set; }

    /// <summary>Messages for a process that did not run.</summary>
    public long Lost { get; set; }

    /// <summary>Messages delivered twice.</summary>
    public long Duplicated { get; set; }

    /// <summary>Messages held back for long.</summary>
    public long Held { get; set; }

    /// <summary>Connections reported lost.</summary>
    public long LinksLost { get; set; }

    /// <summary>Places on disks that rotted.</summary>
    public long Rots { get; set; }

    /// <summary>Disks damaged beyond use.</summary>
    public long Ruins { get; set; }

    /// <summary>Damaged groups that starts found.</summary>
    public long FaultyGroups { get; set; }

    /// <summary>Torn writes that starts found.</summary>
    public long TornTails { get; set; }

    /// <summary>Disks that came back with an older state of themselves.</summary>
    public long PutBacks { get; set; }

    /// <summary>Times that an acceptor found out that its disk had been put back.</summary>
    public long PutBacksFound { get; set; }

    /// <summary>Disks that starts found not to be trusted.</summary>
    public long Quarantines { get; set; }

    /// <summary>Processes that died of a failed call to their disk.</summary>
    public long DiskFailures { get; set; }

    /// <summary>Starts that failed, or that the process did not survive.</summary>
    public long FailedStarts { get; set; }

    /// <summary>Disks that became read-only for a while.</summary>
    public long ReadOnlyDisks { get; set; }

    /// <summary>Disks replaced by empty ones.</summary>
    public long Wipes { get; set; }

    /// <summary>Times a disk ran full.</summary>
    public long FullDisks { get; set; }

    /// <summary>Times that an acceptor got another disk while the cluster formed.</summary>
    public long FormingExchanges { get; set; }

    /// <summary>Times that all acceptors were emptied because forming could not go on.</summary>
    public long FormingsRedone { get; set; }

    /// <summary>Learners that were ahead of the others and lost their disks.</summary>
    public long CopiesLost { get; set; }

    /// <summary>Disks that were lost together, as many as the cluster promises to survive.</summary>
    public long DisksLostAtOnce { get; set; }

    /// <summary>Wrong hashes that a learner reported.</summary>
    public long WrongHashes { get; set; }

    /// <summary>Times a leader was asked to transfer its leadership.</summary>
    public long LeadershipTransfers { get; set; }

    /// <summary>Processes that stayed dead when everything else was healed.</summary>
    public long LeftDead { get; set; }

    /// <summary>Leaders that were cut off from every learner for good.</summary>
    public long LeadersWithoutLearners { get; set; }

    /// <summary>Sessions that their client nodes lost.</summary>
    public long SessionsLost { get; set; }

    /// <summary>Compactions executed.</summary>
    public long Compactions { get; set; }

    /// <summary>Transactions answered.</summary>
    public long Transactions { get; set; }

    /// <summary>Leases granted.</summary>
    public long Leases { get; set; }

    /// <summary>Leases that ran out.</summary>
    public long LeasesEnded { get; set; }

    /// <summary>Changes that watches received.</summary>
    public long Changes { get; set; }

    /// <summary>Sessions opened.</summary>
    public long Sessions { get; set; }

    /// <summary>Writes answered.</summary>
    public long Writes { get; set; }

    /// <summary>Reads answered.</summary>
    public long Reads { get; set; }

    /// <summary>Requests whose outcome the application never learned.</summary>
    public long Unknown { get; set; }

    /// <summary>Requests refused without being stored.</summary>
    public long Refused { get; set; }

    /// <summary>Times a learner fetched what it missed.</summary>
    public long CatchUps { get; set; }

    /// <summary>Snapshots that learners made durable.</summary>
    public long Snapshots { get; set; }

    /// <summary>Snapshots that could not be written.</summary>
    public long SnapshotsFailed { get; set; }

    /// <summary>Snapshots that learners took from others and went on from.</summary>
    public long SnapshotsFetched { get; set; }

    /// <summary>Times that an acceptor forgot votes durably.</summary>
    public long Trims { get; set; }

    /// <summary>Acceptors that died while they forgot votes.</summary>
    public long DeathsAtTrim { get; set; }

    /// <summary>Damaged slots that have a good value again.</summary>
    public long Repairs { get; set; }

    /// <summary>Reads of votes that had left an acceptor's memory.</summary>
    public long JournalReads { get; set; }

    /// <summary>Those that found damage.</summary>
    public long DamagedReads { get; set; }

    /// <summary>Changes of the acceptors that were decided.</summary>
    public long AcceptorChanges { get; set; }

    /// <summary>Requests for a change that a leader refused.</summary>
    public long ChangesRefused { get; set; }

    /// <summary>Changes that were chosen after another one from the same epoch.</summary>
    public long ChangesThatLost { get; set; }

    /// <summary>Steps of changes that a fault struck.</summary>
    public long StepsStruck { get; set; }

    /// <summary>Processes that fell asleep at such a step.</summary>
    public long Sleepers { get; set; }

    /// <summary>Members' disks that were lost for good while the acceptors could change.</summary>
    public long DisksLost { get; set; }

    /// <summary>Members' disks that gave way to a blank one, or came back.</summary>
    public long DisksExchanged { get; set; }

    /// <summary>Disks that were deleted as soon as a leader allowed it.</summary>
    public long DisksFreed { get; set; }

    /// <summary>Runs in which a change was decided.</summary>
    public long RunsWithChanges { get; set; }

    /// <summary>Changes of users, roles and permissions.</summary>
    public long AccessChanges { get; set; }

    /// <summary>Requests of users other than root that were checked and allowed.</summary>
    public long UsersAllowed { get; set; }

    /// <summary>Those that were denied.</summary>
    public long UsersDenied { get; set; }

    /// <summary>Requests with a token that had expired or was outdated.</summary>
    public long TokensRefused { get; set; }

    /// <summary>Watches whose callers were refused.</summary>
    public long WatchesRefused { get; set; }

    /// <summary>Slices of views that were requested.</summary>
    public long Slices { get; set; }

    /// <summary>Results of writes whose keys were read from a view.</summary>
    public long Outlines { get; set; }

    /// <summary>Views that were opened again in the middle of a call.</summary>
    public long ViewsReopened { get; set; }

    /// <summary>Quotas of prefixes that were set, changed or removed.</summary>
    public long QuotaChanges { get; set; }

    /// <summary>Writes that found their prefix full.</summary>
    public long QuotaRefusals { get; set; }

    /// <summary>Values that were read from files.</summary>
    public long ValuesRead { get; set; }

    /// <summary>Value files that were deleted.</summary>
    public long ValueFilesDeleted { get; set; }

    /// <summary>Records of learners' logs that refer to value files, written or recovered.</summary>
    public long SeparatedRecords { get; set; }

    /// <summary>Times that a learner found values damaged.</summary>
    public long ValuesDamaged { get; set; }

    /// <summary>Times that a learner had all values again, after others had sent some.</summary>
    public long ValuesFetched { get; set; }

    /// <summary>Requests to a settled cluster that is slow for good.</summary>
    public long SlowRequests { get; set; }

    /// <summary>Restarts of such a cluster as a whole.</summary>
    public long SlowRestarts { get; set; }

    /// <summary>Emptied learners in such a cluster.</summary>
    public long SlowCatchUps { get; set; }

    /// <summary>Changes of its acceptors.</summary>
    public long SlowChanges { get; set; }

    /// <summary>Leaders that offered their leadership to a nearer proposer.</summary>
    public long FarLeaders { get; set; }

    /// <summary>Stalls of processes that get too little processor time.</summary>
    public long Stalls { get; set; }

    /// <summary>Leases whose life was compared with true time.</summary>
    public long LeasesJudged { get; set; }

    /// <summary>Outages that such leases lived through.</summary>
    public long Outages { get; set; }

    /// <summary>Times in which no disk finished a call.</summary>
    public long DiskStalls { get; set; }

    /// <summary>Leaders whose last slots reached only one acceptor.</summary>
    public long OrphanedSlots { get; set; }

    /// <summary>States that were restored from an archive and judged.</summary>
    public long Restores { get; set; }

    /// <summary>Restores that were refused.</summary>
    public long RefusedRestores { get; set; }

    /// <summary>Calls to an archive that failed, before or after their effect.</summary>
    public long FailedArchiveCalls { get; set; }

    /// <summary>Calls during which the rest of the world went on.</summary>
    public long SlowArchiveCalls { get; set; }

    /// <summary>Times in which wall clocks were wrong.</summary>
    public long WrongClocks { get; set; }

    /// <summary>Times that objects were lost or changed.</summary>
    public long DamagedArchives { get; set; }

    /// <summary>Clusters whose disks were put back or cloned.</summary>
    public long CopiedClusters { get; set; }

    /// <summary>Archives that became several times as old as their retention.</summary>
    public long AgedArchives { get; set; }

    /// <summary>Events that reached the callers of a client node's watches.</summary>
    public long EventsJudged { get; set; }

    /// <summary>Reads of history that was compacted.</summary>
    public long RetainedReads { get; set; }

    /// <summary>Revisions that were streamed to one watch.</summary>
    public long LargeRevisions { get; set; }

    /// <summary>Streams that were ended because their callers did not read.</summary>
    public long EvictedStreams { get; set; }

    /// <summary>Writes that waited for a check of the store's size.</summary>
    public long CreditWaits { get; set; }

    public long RefusedRequests { get; set; }

    public long RefusedResponses { get; set; }

    /// <summary>Slots that a learner applied before any leader had announced them as chosen.</summary>
    public long EarlySlots { get; set; }

    /// <summary>Read indexes that named such a slot, or one that was not chosen yet.</summary>
    public long EarlyReads { get; set; }

    /// <summary>Revisions of replicas that were compared with their source's.</summary>
    public long ReplicatedRevisions { get; set; }

    /// <summary>Promotions without force.</summary>
    public long Switchovers { get; set; }

    /// <summary>Commands that took effect although their callers had timed out.</summary>
    public long LateCommands { get; set; }

    /// <summary>Snapshots from the middle of a revision that were loaded and compared.</summary>
    public long StagedSnapshots { get; set; }

    public long ReplicaBadDays { get; set; }

    public long Resynchronizations { get; set; }

    /// <summary>Writes answered by a cluster that is permanently slow.</summary>
    public long SlowWrites { get; set; }

    /// <summary>Writes answered at a cluster time of a day or more.</summary>
    public long OldWrites { get; set; }

    /// <summary>Procedures and accidents that an owner has lived through.</summary>
    public long Episodes { get; set; }

    /// <summary>Steps that an owner took because a status advised them.</summary>
    public long AdviceFollowed { get; set; }

    /// <summary>Steps in which a learner applied slots while members had two versions.</summary>
    public long TwoVersionSteps { get; set; }

    /// <summary>Processes that returned with the older version.</summary>
    public long Downgrades { get; set; }

    /// <summary>Clusters whose cluster version rose.</summary>
    public long VersionRaises { get; set; }

    /// <summary>Writes that a cluster's mode refused, at a node that said so.</summary>
    public long ModeRefusalsClaimed { get; set; }

    /// <summary>Unhealthy archives that a client node's summary had.</summary>
    public long ArchiveProblemsClaimed { get; set; }

    /// <summary>Links that stayed cut while every client node had to serve.</summary>
    public long CutLinks { get; set; }

    /// <summary>Leaders that stuttered or lost packets, and were replaced.</summary>
    public long SickLeaders { get; set; }

    /// <summary>Pairs of disks that stalled one after the other.</summary>
    public long StalledDisks { get; set; }

    /// <summary>Times that a client node began to send its writes through a standby proposer.</summary>
    public long Relays { get; set; }

    /// <summary>Bytes of long messages on thin links.</summary>
    public long ThinBytes { get; set; }

    /// <summary>Emptied learners that caught up over thin links.</summary>
    public long ThinCatchUps { get; set; }

    /// <summary>Messages that a link did not send because a copy was on its way.</summary>
    public long RepetitionsDropped { get; set; }

    /// <summary>Claims about reads or writes that were compared with calls.</summary>
    public long ClaimsTried { get; set; }

    /// <summary>Those of them that said that the calls fail.</summary>
    public long FailuresClaimed { get; set; }

    /// <summary>Nodes, disks and links that a summary named.</summary>
    public long BlamesChecked { get; set; }

    /// <summary>Times that as many nodes were killed as were said to be spare.</summary>
    public long TolerancesTried { get; set; }

    /// <summary>Acceptors that were stopped as soon as an emptied one was ready.</summary>
    public long Readmissions { get; set; }

    /// <summary>Slow clusters whose nodes all stayed ready.</summary>
    public long SteadyProbes { get; set; }

    /// <summary>Boots of a primary whose partner had been promoted in its absence.</summary>
    public long ReplacedBoots { get; set; }

    /// <summary>Meetings of two primaries, after which one was superseded.</summary>
    public long Supersessions { get; set; }

    /// <summary>Those whose winner had the lower revision.</summary>
    public long RaisedRevisions { get; set; }

    /// <summary>Clusters that were refused as a standby or as a second primary.</summary>
    public long RefusedClusters { get; set; }

    /// <summary>Adds another run's counts to these.</summary>
    public void Add(Counters other)
    {
        foreach (var property in Properties)
        {
            property.SetValue(this, (long)property.GetValue(this)! + (long)property.GetValue(other)!);
        }
    }

    /// <summary>The names of the counts that are zero, from one count on, and before another or to the end.</summary>
    public IEnumerable<string> FindZeros(string first, string? before) => Properties
        .SkipWhile(property => property.Name != first)
        .TakeWhile(property => property.Name != before)
        .Where(property => (long)property.GetValue(this)! == 0)
        .Select(property => property.Name);

    /// <summary>All counts on a few lines.</summary>
    public override string ToString() => string.Join(
        Environment.NewLine,
        Properties
            .Select(property => $"{property.Name}={property.GetValue(this)}")
            .Chunk(8)
            .Select(line => "  " + string.Join(' ', line)));
}
