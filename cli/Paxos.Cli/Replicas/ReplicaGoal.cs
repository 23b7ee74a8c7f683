using Paxos.Administration.Reporting;
using Paxos.Node.Protos;
using Paxos.Primitives.Modes;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Cli.Replicas;

/// <summary>A state of a replica cluster that a command waits for.</summary>
/// <param name="FindFailure">Why waiting can no longer reach it; null while it can.</param>
/// <param name="Advice">What to do if the wait ends early.</param>
internal sealed record ReplicaGoal(
    Func<ReplicaInfo, bool> IsReached, Func<ReplicaInfo, string?> FindFailure, TimeSpan PollInterval, string Advice)
{
    private const string PromotedText = "This cluster was promoted meanwhile, and accepts writes.";

    // Writers are paused until the command returns.
    private static readonly TimeSpan SwitchInterval = TimeSpan.FromMilliseconds(20);

    public static ReplicaGoal Fence { get; } = new(
        info => info.Stage == Stage.Fenced && !HasStopped(info),
        FindFenceFailure,
        SwitchInterval,
        "The cluster continues the fence, so the source may refuse writes. "
        + "Run the same command again, or 'paxosctl replica fence --undo --yes'.");

    public static ReplicaGoal Undo { get; } = new(
        info => info.Stage is Stage.Streaming or Stage.Copying or Stage.Replaying,
        info => info.Stage switch
        {
            Stage.Unfencing => null,
            Stage.Primary => PromotedText,
            _ => "Another fence was started meanwhile. 'paxosctl replica status' shows it.",
        },
        SwitchInterval,
        "The cluster continues to lift the fence, and the source may refuse writes until then. Run the same command again to wait.");

    public static ReplicaGoal Copy { get; } = new(
        info => info is { Healthy: true, Stage: not (Stage.Copying or Stage.Replaying), State: not nameof(ReplicaCondition.Copying) },
        info => HasStopped(info) || info.State == nameof(ReplicaCondition.Ignored) ? ReplicaText.State(info) : null,
        TimeSpan.FromMilliseconds(250),
        "The cluster continues by itself. 'paxosctl replica status --wait 1h' waits for it.");

    public static ReplicaGoal Resync { get; } = Copy with
    {
        FindFailure = info => HasStopped(info) || info.State == nameof(ReplicaCondition.NoSpace) ? ReplicaText.State(info) : null,
    };

    public static ReplicaGoal OfSwitchover(Func<ReplicaInfo, bool> isReached) => new(
        isReached,
        _ => null,
        SwitchInterval,
        "While the replica runs, it completes the switchover or undoes it by its deadline: 'paxosctl replica status' shows which, and "
        + "'paxosctl replica fence --undo --yes' cancels it. Only if the replica is lost for good, run 'etcdctl alarm disarm' at a fenced "
        + "etcd, or 'paxosctl replica promote --force --failover' at another source.");

    // An incomplete copy starts again by itself.
    private static bool HasStopped(ReplicaInfo info) =>
        info is { Resynchronizing: false, Stage: not (Stage.Copying or Stage.Replaying) } && info.State
        is nameof(ReplicaCondition.SourceCompacted) or nameof(ReplicaCondition.SourceRestored) or nameof(ReplicaCondition.Diverged);

    private static string? FindFenceFailure(ReplicaInfo info) => info.Stage switch
    {
        Stage.Primary => PromotedText,
        Stage.Checking or Stage.Fencing or Stage.Fenced when HasStopped(info) =>
            $"The fence cannot complete. {ReplicaText.State(info)} First lift the fence: 'paxosctl replica fence --undo --yes'.",
        Stage.Checking or Stage.Fencing => null,
        _ when info.FenceFailure.Length > 0 =>
            $"The fence was abandoned: {PrintableText.FromText(info.FenceFailure.TrimEnd('.'))}. {ReplicaText.State(info)}",
        _ => $"The fence was undone meanwhile. {ReplicaText.State(info)}",
    };
}
