using Paxos.Administration.Reporting;
using Paxos.Node.Protos;

namespace Paxos.Cli.Replicas;

/// <summary>The texts of a rehearsal, and of <c>paxosctl replica switchover</c>.</summary>
internal static class SwitchoverText
{
    public static string Pause(ReplicaInfo info) => $"writes will pause for about {Seconds(info.Rehearsal.PauseMilliseconds)}"
        + (info.SourceIsEtcd ? ", and while etcd is being stopped" : "");

    public static string[] Rehearsed(ReplicaInfo info) => info.Rehearsal is null ? [] : [$"The rehearsal has passed: {Pause(info)}."];

    public static string[] Warnings(ReplicaInfo info)
    {
        var warnings = new List<string>();
        if (info.Rehearsal is { ShortestLeaseSeconds: > 0 and var seconds } it && 1_000 * seconds <= it.TimeoutMilliseconds)
        {
            warnings.Add($"The shortest lease has {seconds}s. Its holder gives up unless it reaches this cluster within that time.");
        }

        if (info.Rehearsal is { SourceLacksReplicaOf: true })
        {
            warnings.Add("The source has no replica-of, so it may start as a second primary if it loses its disks. Name this cluster.");
        }

        return [.. warnings];
    }

    public static string[] Plan(ReplicaInfo info, FenceRequest request) => info.Rehearsal is null
        ? ["Wait for the switchover that is in progress."]
        :
        [
            .. ReplicaText.FenceSteps(info, request),
            info.SourceIsEtcd
                ? $"Copy the last changes, and wait until etcd is stopped at {Members(info)}."
                : "Copy the last changes.",
            $"Promote this cluster. If that has not happened {Seconds(info.Rehearsal.TimeoutMilliseconds)} after step 2, undo the fence.",
        ];

    public static string StopEtcd(ReplicaInfo info, bool hasCommand) => $"etcd is fenced at revision {info.Revision}. " + (hasCommand
        ? "Running --stop-command."
        : $"Stop every member within {Seconds(info.FenceMillisecondsLeft)}: {Members(info)}");

    public static string Abandoned(ReplicaInfo info, bool wasStopping) =>
        $"The switchover was abandoned: {PrintableText.FromText(info.FenceFailure.TrimEnd('.'))}. "
        + "This cluster remains a replica, and does not fence its source."
        + (wasStopping ? " Keep etcd running, and start every member that was stopped." : "")
        + (info.Healthy ? "" : $" {ReplicaText.State(info)}");

    private static string Members(ReplicaInfo info) => PrintableText.FromText(string.Join(", ", info.EtcdMembers));

    private static string Seconds(long milliseconds) => FormattableString.Invariant($"{Math.Max(0.1, milliseconds / 1_000.0):0.#}s");
}
