using Paxos.Consensus.Log;
using Paxos.Primitives;

namespace Paxos.Consensus.Gossip;

/// <summary>
/// Records when the cluster reached each slot, to compute a learner's lag as a time. A count of slots would mislead, because the slots
/// that gossip reports are one to two seconds old, each by a different time. Routing, health and the list of members share one instance.
/// </summary>
public sealed class LearnerLag
{
    /// <summary>A learner that is further behind than the samples reach is reported as that far behind.</summary>
    public const int SamplesMax = 1_200;

    public const long SampleMilliseconds = 500;

    /// <summary>A shorter lag of a gossiped slot may come from gossip and not from the learner.</summary>
    public const long GossipDelayMilliseconds = 5_000;

    private readonly List<(Instant At, Slot Slot, long Stalled)> samples = [];

    /// <summary>The sum of this process's stalls, which its clock leaves out.</summary>
    public long StalledMilliseconds { get; set; }

    /// <summary>Records how far the cluster has come, by this node's own knowledge and the learners' gossip.</summary>
    public void Observe(Instant now, Slot chosen, IEnumerable<Member> members)
    {
        if (samples is [.., var last] && now.Since(last.At) < SampleMilliseconds)
        {
            return;
        }

        var reached = members.Where(member => member.Roles.Has(Role.Learner)).Select(it => it.Hints.Applied).Aggregate(chosen, Slot.Max);
        if (samples.Count == 0 || reached > samples[^1].Slot)
        {
            samples.Add((now, reached, StalledMilliseconds));
            samples.RemoveRange(0, Math.Max(0, samples.Count - SamplesMax));
        }
    }

    /// <summary>The milliseconds since the cluster passed a slot.</summary>
    /// <param name="isLocal">
    /// Whether the learner is in this process, and fell behind during its stalls too. Of any other, nothing was heard in that time.
    /// </param>
    public long MillisecondsBehind(Instant now, Slot applied, bool isLocal = false) =>
        samples.FindLastIndex(sample => sample.Slot <= applied) + 1 is var next && next < samples.Count
            ? now.Since(samples[next].At) + (isLocal ? StalledMilliseconds - samples[next].Stalled : 0)
            : 0;

    /// <summary>The same for a member; 0 unless it is a live learner whose lag the delay of gossip cannot explain.</summary>
    public long MillisecondsBehind(Instant now, Member member) => member.State == MemberState.Alive && member.Roles.Has(Role.Learner)
        && MillisecondsBehind(now, member.Hints.Applied) is > GossipDelayMilliseconds and var lag
            ? lag
            : 0;
}
