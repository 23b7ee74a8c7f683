using Paxos.Api.Status;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Nodes;
using Paxos.Consensus.Reports;
using Paxos.Consensus.Roles;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Disk.Linux;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Node.Network.Peers;
using Paxos.Node.Settings;
using Paxos.Node.Settings.Memory;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Health;
using Paxos.Node.Telemetry.Metering;
using Paxos.Primitives;
using Paxos.Serving.Health;
using Paxos.Serving.Roles;
using Paxos.Serving.Routing;
using Paxos.Store.Capacity;

namespace Paxos.Node.Observability.Reporting;

/// <summary>
/// Builds the immutable <c>NodeStatus</c> behind <c>/status.json</c>, the metrics and the probes from the state of this process's Paxos
/// roles. It runs on the event loop: four times a second while the status is being read, otherwise once a second. Each second it also
/// gossips this node's progress and conditions (its "hints", such as <c>NoSpace</c>), logs changes of the cluster's health, and passes the
/// members' addresses on to the peer connections.
/// </summary>
internal sealed class StatusReporter : INodeStatusSource, ITickObserver
{
    private const int ActiveIntervalMilliseconds = 250;
    private const int IdleIntervalMilliseconds = 1_000;
    private const int ActiveWindowMilliseconds = 5_000;
    private const int StuckMillisecondsMin = 4_500;

    private readonly NodeOptions options;
    private readonly IReadOnlyList<HostedRole> roles;
    private readonly Membership membership;
    private readonly AddressBook addresses;
    private readonly PeerEvents peerEvents;
    private readonly FormerCluster formerCluster;
    private readonly RequestStages requests;
    private readonly WriteGate writes;
    private readonly LeaderRequirement leaders;
    private readonly NodeMeters meters;
    private readonly Client? client;
    private readonly EventLog eventLog;
    private readonly HealthLog healthLog;
    private readonly HealthMonitor health;
    private readonly HealthEvents healthEvents;
    private readonly TimeSpan stuckAfter;
    private readonly BaseNode[] nodes;
    private readonly IEnumerable<IStatusContributor> contributors;
    private readonly TimeProvider timeProvider;
    private readonly LearnerLag lag;
    private readonly MemoryShares memory;
    private readonly JournalGrowth journalGrowth = new();
    private readonly DateTimeOffset startedAt;
    private readonly Learner? ownLearner;
    private readonly FreeSpace? freeSpace;
    private DiskStatus? disk;
    private TimeSpan? diskFullIn;
    private ReportedTimings timings;
    private long lastReadAt = long.MinValue;
    private Instant reportedAt;
    private Instant gossipedAt;
    private string? lastLeader;
    private long tickedAt;
    private (string? Leader, bool IsOpen, bool IsStopping, bool ReadsFail, bool WritesFail) urgentState;
    private TaskCompletionSource? nextReport;
    private volatile NodeStatus current;

    /// <summary>A reporter whose first status is that the node starts.</summary>
    public StatusReporter(
        NodeOptions options,
        HostedRoles roles,
        AddressBook addresses,
        PeerEvents peerEvents,
        FormerCluster formerCluster,
        RequestStages requests,
        WriteGate writes,
        LeaderRequirement leaders,
        NodeMeters meters,
        EventLog eventLog,
        IEnumerable<IStatusContributor> contributors,
        TimeProvider timeProvider)
    {
        this.options = options;
        memory = options.Memory;
        freeSpace = options.Data is { } data ? new FreeSpace(data) : null;
        this.roles = roles.All;
        membership = roles.Membership;
        this.addresses = addresses;
        this.peerEvents = peerEvents;
        this.formerCluster = formerCluster;
        this.requests = requests;
        this.writes = writes;
        this.leaders = leaders;
        this.meters = meters;
        client = Find<Client>()?.Role as Client;
        ownLearner = Find<Learner>()?.Role as Learner;
        this.eventLog = eventLog;
        nodes = [.. roles.All.Select(hosted => hosted.Role)];
        lag = nodes[0].Context.Lag;
        health = new HealthMonitor(membership, client, [.. options.Acceptors.Select(acceptor => acceptor.Name)]);
        healthEvents = new HealthEvents(options.Name, eventLog.History.AddChange);
        stuckAfter = TimeSpan.FromMilliseconds(Math.Max(StuckMillisecondsMin, 3L * options.Protocol.ElectionMaximumMilliseconds));
        healthLog = new HealthLog(eventLog.Write);
        timings = new ReportedTimings(Sync: null, RoundTrip: null, options.Protocol.ElectionMinimumMilliseconds);
        this.contributors = contributors;
        this.timeProvider = timeProvider;
        startedAt = timeProvider.GetUtcNow();
        current = CreateFullStatus(Assessment.Starting) with { Assessment = Assessment.Starting };
    }

    /// <summary>Set once when the process begins to stop.</summary>
    public bool IsStopping { get; set; }

    public NodeStatus Current
    {
        get
        {
            var timestamp = timeProvider.GetTimestamp();
            Volatile.Write(ref lastReadAt, timestamp);
            return ReadAt(timestamp);
        }
    }

    /// <summary>The latest status. Unlike <see cref="Current"/>, reading it does not raise the refresh rate.</summary>
    public NodeStatus Last => ReadAt(timeProvider.GetTimestamp());

    private string? Obstacle => formerCluster.Obstacle ?? (Find<Acceptor>()?.Role as Acceptor)?.Disk.FoundingObstacle;

    public async Task<NodeStatus> ReadFreshAsync(CancellationToken cancellationToken)
    {
        var own = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var report = Interlocked.CompareExchange(ref nextReport, own, null) ?? own;
        var limit = TimeSpan.FromMilliseconds(ActiveIntervalMilliseconds);
        await Task.WhenAny(report.Task, Task.Delay(limit, timeProvider, cancellationToken));
        return Last;
    }

    public void AfterTick(HostedRoles roles, Instant now)
    {
        Volatile.Write(ref tickedAt, timeProvider.GetTimestamp());
        var lastRead = Volatile.Read(ref lastReadAt);
        var wasReadRecently = lastRead != long.MinValue
            && timeProvider.GetElapsedTime(lastRead).TotalMilliseconds < ActiveWindowMilliseconds;
        var waiter = Interlocked.Exchange(ref nextReport, null);

        // Refresh at once when what probes say may change. Tools also query the leader right then.
        var calls = client?.Calls.Evidence ?? default;
        var state = (client?.Leader, requests.Node.IsOpen, IsStopping, calls.Reads == CallOutcome.Fails, calls.Writes == CallOutcome.Fails);
        var isActive = (wasReadRecently || health.IsInGrace) && now.Since(reportedAt) >= ActiveIntervalMilliseconds;
        var isGossipDue = now.Since(gossipedAt) >= IdleIntervalMilliseconds;
        if (waiter is not null || state != urgentState || isGossipDue || isActive)
        {
            urgentState = state;
            Refresh(now);
            waiter?.SetResult();
        }

        if (isGossipDue)
        {
            gossipedAt = now;
            lag.Observe(now, new Slot((ulong)current.ChosenSlot), membership.Members);
            requests.Queue.CostlyCallers.Observe(membership.Members);
            disk = freeSpace?.Poll();
            diskFullIn = EstimateTimeUntilDiskFull(now);
            timings = timings.Follow(meters.MedianSync.Read(), ReadRoundTrip(current.Leader));
            PublishByGossip(current);
            healthLog.Observe(current.Assessment.Cluster, now);

            // A learner that has applied nothing does not know the store yet.
            if (current.Learner is { AppliedTo: > 0 } learner)
            {
                requests.Recorder.Traffic.Periods.SetStored(current.ReportedAt, learner.StoreBytes);
                eventLog.History.FollowQuotas(learner.Quotas.Fullest);
            }

            if (current.Replica is { ReadOnly: true } standby)
            {
                requests.Recorder.Traffic.Periods.AddReplicaLag(current.ReportedAt, standby.LagMilliseconds);
            }
        }
    }

    private void Refresh(Instant now)
    {
        var previous = current.Assessment;
        reportedAt = now;
        var next = CreateFullStatus(previous);
        leaders.Follow(next.Assessment);
        current = next;
        meters.LeaderChanges.Add(current.Leader is { } leader && leader != lastLeader ? 1 : 0);
        lastLeader = current.Leader ?? lastLeader;
        healthEvents.Observe(current.Assessment);
        if ((current.Assessment.Condition, current.Assessment.IsCutOff) != (previous.Condition, previous.IsCutOff))
        {
            health.Publish();
        }
    }

    // A loop that has stopped cannot say so itself.
    private NodeStatus ReadAt(long timestamp)
    {
        var status = current;
        var isStuck = Volatile.Read(ref tickedAt) is not 0 and var last && timeProvider.GetElapsedTime(last, timestamp) >= stuckAfter;
        return isStuck ? status with { Assessment = status.Assessment.AsStuck() } : status;
    }

    private TimeSpan? ReadRoundTrip(string? leader) =>
        leader is null || leader == options.Name ? null : meters.ForPeer(leader).MedianRoundTrip.Read();

    private void PublishByGossip(NodeStatus status)
    {
        health.Publish();
        foreach (var member in status.Members)
        {
            if (member.PeerAddress.Length > 0 && member.Name != options.Name)
            {
                addresses.Update(member.Name, member.PeerAddress, AddressSource.Gossip);
            }
        }
    }

    // Only while the leader reports that it cannot trim (compact) the log, because the acceptor's journal then grows without bound.
    private TimeSpan? EstimateTimeUntilDiskFull(Instant now)
    {
        if (current.Acceptor is not { } acceptor)
        {
            return null;
        }

        journalGrowth.Add(now.Milliseconds, acceptor.JournalBytes);
        var isTrimBlocked = membership.Members.Any(member => member is { IsRunning: true, Health.IsTrimBlocked: true });
        if (!isTrimBlocked || disk is null)
        {
            return null;
        }

        var freeBytes = current.Learner is { SnapshotBytes: var snapshot }
            ? JournalGrowth.FreeBesideLearner(disk.FreeBytes, ownLearner!.Headroom?.WritableBytes, snapshot, options.JournalSegmentBytes)
            : disk.FreeBytes;
        return freeBytes > 0 ? journalGrowth.FindTimeLeft(now.Milliseconds, freeBytes) : TimeSpan.Zero;
    }

    private HealthReport CreateHealthReport() => CapacityMapping.ToHealth(writes.Read(control => control.Report)) with
    {
        DiskFullIn = diskFullIn is { } timeLeft ? RoughTime.Of(timeLeft) : null,
        RestoreMode = ownLearner?.RestoreMode,
        HasUsers = ownLearner is { Store.Access.State.IsEnabled: true },
        HasRestoreSource = options.RestoreFrom is not null,
        CostlyCaller = client is null ? null : requests.Queue.CostlyCallers.Latest,
        Timings = timings,
    };

    // The features' verdicts are inputs of the assessment, so they see the previous one.
    private NodeStatus CreateFullStatus(Assessment previous)
    {
        var facts = RoleFacts.FromRoles(nodes, ReadDisk(), memory.StoreBytes);
        var status = contributors.Aggregate(CreateStatus(facts, previous), (sum, contributor) => contributor.AddTo(sum));
        var host = new HostFacts
        {
            Cause = FindProcessCause(),
            Obstacle = Obstacle,
            Refusal = client is null ? null : requests.Node.FindRefusal(),
            Writes = status.Writes,
            Mode = status.KnownMode,
            Report = ReportedVerdicts.AddTo(CreateHealthReport(), status),
        };
        return status with { Assessment = health.Assess(facts, host, reportedAt) };
    }

    private DiskFacts ReadDisk() => Find<Acceptor>()?.Disk is { Statistics: var statistics } journal
        ? new(statistics.SyncInFlight >= journal.StalledAfter ? statistics.SyncInFlight : null, statistics.SpaceError)
        : default;

    private NodeStatus CreateStatus(RoleFacts facts, Assessment assessment)
    {
        var now = timeProvider.GetUtcNow();
        var members = membership.Members;
        var applied = facts.AppliedTo is { } own ? own.Number : NewestApplied(members);

        // A slot that another node has applied is chosen, even if this process does not know the newest slots itself.
        var chosen = Math.Max(facts.ChosenTo.Number, applied);
        var size = ownLearner?.Store is { } store
            ? new StoreSize(store.Bytes, store.Bytes - store.IndexBytes)
            : writes.Read(control => control.Credit.Size) ?? default;
        var quota = new EffectiveQuota(options.QuotaBytes, writes.Capacity.ProjectMemory(size));
        return new NodeStatus
        {
            Name = options.Name,
            MemberName = options.MemberName,
            ClientUrls = options.AdvertiseClientUrls,
            QuotaBytes = options.QuotaBytes,
            StoreMemory = quota.Memory,
            StoreDiskBytes = writes.Capacity.DiskForecastBytes,
            Writes = writes.Verdict,
            Warnings = client is not null && options.IsQuotaGiven && quota.Warning is { } warning ? [warning] : [],
            Roles = [.. options.Roles.Select(NodeOptions.NameOf)],
            Version = ProgramVersion.Text,
            ClusterVersion = membership.ClusterVersion?.ToString(),
            ClusterId = $"{facts.Configuration?.ClusterId ?? 0:x16}",
            ClusterName = options.Tls.ClusterName == TlsOptions.DefaultClusterName ? "" : options.Tls.ClusterName,
            Epoch = facts.Configuration?.Epoch ?? 0,
            Acceptors = [.. facts.Configuration?.Acceptors.Select(it => new NamedDisk(it.Name, it.Disk.ToString())) ?? []],

            // The members added through etcd's member API.
            Expected = client?.Expected ?? ReconfigurationState.Initial.Expected,
            Leader = facts.Leader.Length > 0 ? facts.Leader : null,
            Ballot = members.Select(member => member.Hints.Ballot).Aggregate(facts.Ballot, Ballot.Max).ToString(),
            ChosenSlot = (long)chosen,
            AppliedSlot = (long)applied,
            Assessment = assessment,
            ClockOffsetMilliseconds = meters.Clock.OffsetMilliseconds,
            StartedAt = startedAt,
            ReportedAt = now,
            UptimeMilliseconds = (long)(now - startedAt).TotalMilliseconds,
            Disk = disk,
            Memory = HeapMeter.Read(memory, meters.Callers) with { StoreRoomBytes = StoreCapacity.Project(memory.StoreBytes, size) },
            Members = [.. members.Select(member => ToStatus(member, facts.Leader))],
            Proposer = RoleStatusMapping.ToStatus(Find<Proposer>()?.Role as Proposer),
            Acceptor = Find<Acceptor>() is { } it ? RoleStatusMapping.ToStatus((Acceptor)it.Role, it.Disk, diskFullIn) : null,
            Learner = RoleStatusMapping.ToStatus(ownLearner),
            QuotaUses = [.. ownLearner?.Store.Quotas ?? []],
            HidesQuotaPrefixes = ownLearner is { Store.Access.State.IsEnabled: true },
            Client = RoleStatusMapping.ToStatus(client, requests.Queue),
        };
    }

    private NotReadyReason? FindProcessCause()
    {
        if (IsStopping)
        {
            return new(NodeCondition.Stopping, "the process is shutting down");
        }

        if (peerEvents.DuplicateNameAddress is { } other)
        {
            return new(NodeCondition.NameConflict, $"another node named {options.Name} runs at {other}; stop or rename one of them");
        }

        return Obstacle is { } obstacle ? new(NodeCondition.Forming, obstacle) : null;
    }

    private HostedRole? Find<TRole>()
        where TRole : BaseNode => roles.FirstOrDefault(hosted => hosted.Role is TRole);

    private static ulong NewestApplied(IReadOnlyList<Member> members) => members
        .Where(member => member.Roles.Has(Role.Learner))
        .Select(member => member.Hints.Applied.Number)
        .DefaultIfEmpty()
        .Max();

    private ClusterMember ToStatus(Member member, string leader)
    {
        var headline = membership.IsOutdated(member.Name) ? nameof(NodeCondition.Outdated) : member.Health.Headline;
        return new ClusterMember
        {
            Name = member.Name,
            Roles = [.. member.Roles.ToList().Select(NodeOptions.NameOf)],
            State = member.State == MemberState.Alive && headline is not null ? headline : member.State.ToString(),
            Incarnation = member.IncarnationNumber,
            WebAddress = member.WebAddress,
            PeerAddress = member.PeerAddress,
            ClientAddress = member.ClientAddress,
            Leader = string.Equals(member.Name, leader, StringComparison.Ordinal),
            Applied = (long)member.Hints.Applied.Number,
            Version = member.Version,
            AgeMilliseconds = member.AgeMilliseconds,
            AwayMilliseconds = member.State == MemberState.Alive ? 0 : member.StateMilliseconds,
            BehindMilliseconds = lag.MillisecondsBehind(reportedAt, member),
            SyncMilliseconds = member.Timings.Sync,
            RoundTripMilliseconds = member.Timings.RoundTrip,
        };
    }
}
