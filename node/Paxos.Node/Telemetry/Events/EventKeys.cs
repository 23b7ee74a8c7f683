using Paxos.Consensus.Reports;
using Paxos.Node.Protos;
using Paxos.Serving.Health;

namespace Paxos.Node.Telemetry.Events;

/// <summary>What the key of an event says. Nodes of other versions write and read these keys too, so they must not change.</summary>
internal static class EventKeys
{
    // The name of a node follows.
    public const string Start = "start ";
    public const string Stop = "stop ";
    public const string Away = "away ";
    public const string Back = "back ";

    // A ballot follows.
    public const string Leader = "leader ";

    // A state of the cluster follows.
    public const string Health = "health ";

    private const string NotReady = " is not ready (";
    private const string ReadyAgain = " is ready again";

    public static string OfReadiness(string node, NodeCondition condition) =>
        condition == NodeCondition.Ready ? node + ReadyAgain : $"{node}{NotReady}{condition})";

    public static bool Is(this ClusterEvent one, string kind) => one.Key.StartsWith(kind, StringComparison.Ordinal);

    /// <summary>The node that has started, stopped, gone or come back; null for any other event.</summary>
    public static string? Subject(this ClusterEvent one) =>
        one.IsDeparture() || one.Is(Start) || one.Is(Back) ? one.Key.Split(' ', 2)[1] : null;

    public static bool IsDeparture(this ClusterEvent one) => one.Is(Away) || one.Is(Stop);

    /// <summary>Whether it says that the cluster serves nothing, or only reads.</summary>
    public static bool IsDown(this ClusterEvent one) =>
        one.Key is Health + nameof(ClusterHealthState.DoesNotServe) or Health + nameof(ClusterHealthState.ReadsOnly);

    /// <summary>The condition that the reporting node has got into; null for any other event.</summary>
    public static NodeCondition? Condition(this ClusterEvent one) =>
        one.Key.EndsWith(ReadyAgain, StringComparison.Ordinal) ? NodeCondition.Ready
        : one.Key.Split(NotReady) is [_, var rest] && Enum.TryParse<NodeCondition>(rest.TrimEnd(')'), out var condition) ? condition
        : null;
}
