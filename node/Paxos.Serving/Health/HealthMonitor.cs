using Paxos.Consensus.Gossip;
using Paxos.Consensus.Gossip.Swim;
using Paxos.Consensus.Log;
using Paxos.Consensus.Reports;
using Paxos.Primitives;
using Paxos.Primitives.Modes;
using Paxos.Serving.Roles;
using Paxos.Store;

namespace Paxos.Serving.Health;

/// <summary>
/// Collects the inputs of a process's <see cref="Assessment"/>, and gossips the result. It remembers what one moment cannot show.
/// </summary>
/// <param name="client">Null unless the process has that role.</param>
/// <param name="seeds">The initial acceptors.</param>
public sealed class HealthMonitor(Membership membership, Client? client, IReadOnlyList<string> seeds)
{
    /// <summary>An election, one slow sync or a burst of writes must not take every node from its balancer.</summary>
    private const long GraceMilliseconds = 2_000;

    /// <summary>Longer than the time between two attempts to open a session.</summary>
    private const long RecoveryMilliseconds = 5_000;

    private readonly string name = membership.Self.Name;
    private MemberHints hints = MemberHints.None;
    private Instant? hinderedSince;
    private Instant? readOnlyAt;
    private bool wasReady;
    private bool isJoining;
    private int failingPeers;

    /// <summary>Whether a hindrance is being ignored, so that the next assessment should come soon.</summary>
    public bool IsInGrace => wasReady && hinderedSince is not null;

    public Assessment Assess(RoleFacts roles, HostFacts host, Instant now)
    {
        var members = membership.Members;
        var causes = ListCauses(roles, host, members);
        var report = CreateReport(roles, host, causes);
        var facts = CreateFacts(roles, host, members, report);

        hinderedSince = causes.Count == 0 ? null : hinderedSince ?? now;
        var isIgnored = wasReady && causes.TrueForAll(cause => cause.IsOftenBrief) && now.Since(hinderedSince ?? now) < GraceMilliseconds;
        var node = new NodeState(
            isIgnored ? null : causes.FirstOrDefault(), roles.Leader.Length > 0, IsClosed: host.Refusal is not null, roles.Notice);
        var isRecovering = readOnlyAt is { } last && now.Since(last) < RecoveryMilliseconds;
        var assessment = Assessment.Of(node with { IsRecovering = isRecovering }, facts);
        readOnlyAt = assessment.Cluster.ExplainsFailingWrites ? now : readOnlyAt;
        wasReady = assessment.IsReady;

        // While a cluster forms, no call has worked yet, and saying so would only outlast the start.
        if (assessment.IsCutOff && (facts.HasLeader || host.Refusal is null))
        {
            report = report with { Conditions = new(report.Conditions.Append(NotReadyReason.NotServing(assessment.Failure).Reported)) };
        }

        hints = new(roles.Configuration?.ClusterId ?? 0, roles.Configuration?.Epoch ?? 0, roles.Ballot, roles.Progress, roles.Leader)
        {
            Health = report,
        };
        CheckCommitsIfOthersFail(facts);
        return assessment;
    }

    /// <summary>Gossips the last assessment.</summary>
    public void Publish() => membership.SetHints(hints);

    // A condition of the whole process comes before those of its roles.
    private List<NotReadyReason> ListCauses(RoleFacts roles, HostFacts host, IReadOnlyList<Member> members)
    {
        List<NotReadyReason> causes = host.Cause is null ? [.. roles.Causes] : [host.Cause, .. roles.Causes];

        // A new disk votes before its epoch has started. Until then an election needs a quorum of the old disks too (rule J4).
        var isBlank = causes.Exists(cause => cause.Condition == NodeCondition.Blank);
        isJoining = isBlank || (isJoining && !members.Any(member => HasStarted(member, roles.Configuration?.Epoch)));
        if (isJoining && !isBlank)
        {
            causes.Add(new(NodeCondition.Starting, "this disk is admitted, and waits until the leader has switched to the new acceptors"));
        }

        var wait = host.Mode == ClusterMode.Waiting ? Member.DescribeStartWait(members) : null;
        if (causes.Count == 0 && (host.Refusal ?? wait) is { } refusal)
        {
            causes.Add(NotReadyReason.ClientStarting(refusal));
        }

        return causes;
    }

    private static bool HasStarted(Member member, uint? epoch) => member.Hints.Leader == member.Name && member.Hints.Ballot.Epoch >= epoch
        && !member.Health.IsSwitchingEpoch;

    private HealthReport CreateReport(RoleFacts roles, HostFacts host, List<NotReadyReason> causes) => host.Report with
    {
        Conditions = new(causes.Select(cause => cause.Reported).Distinct()),
        IsStoreFull = roles.Alarms.Contains(AlarmKind.StoreFull),
        IsBeyondMemory = roles.Alarms.Contains(AlarmKind.StoreFull) && roles.ExceedsMemory,
        IsStoreCorrupt = roles.Alarms.Contains(AlarmKind.Corrupt),
        StartWait = roles.StartWait,
        IsTrimBlocked = roles.IsTrimBlocked,
        TrimCopies = roles.TrimCopies,
        IsSwitchingEpoch = roles.IsSwitching,
        IsLearnerBusy = roles.IsLearnerBusy,
        HasAskedPartner = host.Report.HasAskedPartner
            || membership.Members.Any(it => it is { IsRunning: true, Health.HasAskedPartner: true }),
        IsLeaderSlow = roles.Configuration is { } configuration
            && SlowMembers.IsLeaderAlone(host.Report.Timings.RoundTrip, roles.Leader, configuration, membership),
    };

    private ClusterFacts CreateFacts(RoleFacts roles, HostFacts host, IReadOnlyList<Member> members, HealthReport report)
    {
        return new ClusterFacts(
            name,
            [.. members.Select(member => Correct(member, report))],
            roles.Configuration?.Acceptors.Select(acceptor => acceptor.Name).ToList() ?? seeds,
            roles.Configuration is { } it ? Math.Max(it.Phase1Quorum, it.Phase2Quorum) : Quorum.Majority(seeds.Count),
            roles.Leader.Length > 0 || members.Any(member => member.State == MemberState.Alive && member.Hints.Leader == member.Name),
            roles.Alarms)
        {
            Writes = host.Writes,
            Mode = host.Mode,
            Obstacle = host.Obstacle,
            Evidence = client?.Calls.Evidence,
            Learner = client is null ? null : (client.LearnerName, client.LearnerLagMilliseconds),
            Refusal = host.Cause is null ? host.Refusal : null,
        };
    }

    private Member Correct(Member member, HealthReport own)
    {
        // Gossip's entry for this node is up to a second old.
        if (member.Name == name)
        {
            return With(own with { Unreached = UnreachedPeers.Of(membership.Unreached) });
        }

        return membership.IsOutdated(member.Name) ? With(new() { Conditions = new([new(NodeCondition.Outdated)]) }) : member;

        Member With(HealthReport health) => member with { Hints = member.Hints with { Health = health } };
    }

    // An idle node would otherwise notice only with its next keep-alive that nothing is committed.
    private void CheckCommitsIfOthersFail(ClusterFacts facts)
    {
        var count = facts.FindReporters(NodeCondition.NotServing).Count()
            + facts.FindReporters(NodeCondition.DiskStalled).Skip(facts.Acceptors.Count - facts.Quorum).Count();
        if (count > failingPeers)
        {
            client?.Calls.ExpectCommitWithoutCall();
        }

        failingPeers = count;
    }
}
