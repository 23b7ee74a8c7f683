using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Primitives.Modes;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;
using static Paxos.Operator.Planning.Switching.PromotedCondition;

namespace Paxos.Operator.Planning.Switching;

/// <param name="Condition">Null while no switchover is asked for.</param>
internal sealed record SwitchoverStep(StatusCondition? Condition, params IReadOnlyList<PlannedAction> Actions);

/// <summary>Plans the next step of <c>spec.replicaOf.promote</c>. The replica itself fences, promotes and undoes.</summary>
public sealed class SwitchoverRule(ClusterView view, SwitchoverEvidence evidence)
{
    private const string Field = "spec.replicaOf.promote";
    private const string Again = $"To switch, set {Field} to false, and then to true.";
    private const string SourceAwaits = PassingRefusals.SourceAwaits;

    // A request whose response was lost may still take effect for as long as a node works on it.
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    // Nodes advise in the terms of paxosctl.
    private static readonly (string Option, string Field)[] Translations =
    [
        ("replica-of, replica-ca-file and a login for this cluster, or name other --client-urls", "a spec.replicaOf for this cluster"),
        ("has restore-from", "has spec.bootstrap"),
        ("it replica-of for", "it a spec.replicaOf for"),
        ("the --timeout of switchover, or the --deadline of fence", "spec.replicaOf.timeoutSeconds"),
        ("its URL to replica-of", "its URL to spec.replicaOf.endpoints"),
        (". To switch anyway, add --allow-unreachable", ""),
    ];

    private readonly StatusCondition? previous = view.Cluster.Status.Find(PromotedCondition.Type);

    private ReplicaSpec? Spec => view.Cluster.Spec.ReplicaOf;

    private bool IsRequested => Spec?.Promote == true;

    // The last status was written while the field was not set, for a store with all its data.
    private bool WasChanged => view.Cluster.Status.Replica is { ReadOnly: true, State: not NodeReplica.Copying }
        or { State: NodeReplica.Primary or NodeReplica.PartnerAway or NodeReplica.AwaitingPartner };

    /// <summary>Adds the step before all others, also under <c>spec.paused</c>: applications cannot write until an attempt ends.</summary>
    public static Plan AddTo(Plan plan, ClusterView view)
    {
        var step = new SwitchoverRule(view, view.Observed.Switchover).Next(plan);
        var others = plan.Actions.Where(action => action is not PointService || step.Actions.All(it => it.Subject != action.Subject));
        return plan with { Actions = [.. step.Actions, .. others], Promoted = step.Condition };
    }

    /// <summary>Whether an attempt runs, and this evidence gives the operator nothing to do or to tell.</summary>
    public bool IsWaiting() => previous is { Status: "Unknown" } && evidence.Replica is not null
        && Follow() is { Actions: [], Condition.Reason: var reason } && (reason == Running || reason == previous.Reason);

    private SwitchoverStep Next(Plan plan) => previous switch
    {
        { Status: "Unknown" } => Follow(),
        _ when !IsRequested => new(Condition: null),
        null or { Reason: Pending } when evidence.Replica is { Retired: true } it =>
            Fail($"{Field} means a switchover, which needs a standby. {NodeReplica.ToSentence(it.Sentence)}"),
        null when !WasChanged => Say(NotAttempted, $"{Field} was set before this cluster had its copy, so nothing is switched. {Again}"),
        null or { Reason: Pending } => Begin(plan),

        // The nodes' reports lag behind the promotion.
        { Reason: Complete } when view.Replica is { IsReplica: true, Report: not null }
            && view.Now >= previous.LastTransitionTime + StartTimeout =>
            Say(Demoted, $"This cluster was promoted, and is a replica again. {Again}"),
        _ => Say(previous.Reason, previous.Message),
    };

    private SwitchoverStep Fail(string cause)
    {
        cause = Translations.Aggregate(cause, (text, it) => text.Replace(it.Option, it.Field, StringComparison.Ordinal));
        return Say(Failed, $"This cluster was not promoted: {cause.TrimEnd('.')}. {Again}");
    }

    private SwitchoverStep Begin(Plan plan)
    {
        // Nobody expects a switch long after the commit, also if the operator was away meanwhile.
        var obstacle = FindObstacle(plan);
        if (view.Now >= previous?.LastTransitionTime + PlannedWait.ProgressDeadline)
        {
            return Fail($"it could not start within {PlannedWait.ProgressDeadline.TotalMinutes} minutes{obstacle?.Insert(0, ", as ")}");
        }

        if (obstacle is not null)
        {
            return Say(Pending, $"The switchover waits, because {obstacle}.");
        }

        return evidence.Replica!.Stage switch
        {
            Stage.Primary => Finish(),
            Stage.Streaming when Spec!.StatefulSet is { } name && evidence.Etcd is not { Spec.Replicas: > 0 } =>
                Fail($"spec.replicaOf.statefulSet must name the running etcd in this namespace, and StatefulSet/{name} has no replicas"),
            Stage.Streaming when FindLockOut() is { } cause => Fail($"its applications would be locked out, because {cause}"),
            Stage.Streaming => Say(Starting, "The switchover is requested."),
            _ => Fail($"it must follow its source first. {NodeReplica.ToSentence(evidence.Replica.Sentence)}"),
        };
    }

    // Only for what the defaults have decided: an owner who names TLS or users is preparing the applications for them.
    private string? FindLockOut() => view.Cluster switch
    {
        { Security.IsByDefault: false } => null,
        _ when view.Observed.Access?.State is { IsEnabled: false } =>
            "the source has no users. Give it users, or set spec.insecure: true"
                + (evidence.Replica!.SourceIsEtcd ? ", or confirm with spec.auth.enabled: true" : ""),
        { Spec.Tls.Clients: ClientTls.Required } when Spec!.Endpoints.All(url => url.StartsWith("http:", StringComparison.Ordinal)) =>
            "the source speaks plaintext. Set spec.tls.clients: Optional, or confirm with spec.auth.enabled: true",
        _ => null,
    };

    // The same commit may have changed the pods, or the names in the certificates.
    private string? FindObstacle(Plan plan) => evidence.Replica?.Stage switch
    {
        _ when view.Cluster.Spec.Paused => "spec.paused is true",
        null => evidence.Failure.TrimEnd('.'),
        _ when evidence.Replica.State == NodeReplica.AwaitingPartner => evidence.Replica.Sentence,
        not Stage.Streaming => null,
        _ when evidence.Replica.FenceBlocker.StartsWith(SourceAwaits, StringComparison.Ordinal) => SourceAwaits,
        _ when view.Nodes.Any(node => node.IsOutdated) => "pods are being replaced",
        _ when view is { Cluster.Security.IsByDefault: true, Observed.Access: null or { State: null } } => "its users cannot be read",
        _ when plan.Certificates?.WaitsForNodes == true || plan.Actions.Any(it => it is WriteSecret) => "certificates are being renewed",
        _ => plan.Advice.FirstOrDefault(advice => advice.Reason == Reasons.InheritanceIncomplete)?.Message.TrimEnd('.'),
    };

    private SwitchoverStep Follow() => evidence.Replica switch
    {
        null => Say(previous!.Reason == Starting ? Starting : Running, $"The switchover cannot be observed: {evidence.Failure}"),
        { State: NodeReplica.AwaitingPartner } it => Say(Running, NodeReplica.ToSentence(it.Sentence)),
        { Stage: Stage.Primary } => Finish(),
        { Stage: <= Stage.Streaming } when previous!.Reason == Starting && evidence.Request.State != RequestState.Accepted => Start(),
        { Stage: <= Stage.Streaming } it => Fail(it.FenceFailure.Length > 0 ? it.FenceFailure : "the switchover was undone"),
        { Stage: Stage.Unfencing } it => Say(Running, NodeReplica.ToSentence(it.Sentence)),
        _ when !IsRequested => Say(Running, $"{Field} was taken back, so the switchover is undone.", Call(SwitchoverCall.Undo)),
        { Stage: Stage.Checking } => Say(Running, "The stores are compared. The source still accepts writes."),
        { Stage: Stage.Fenced, SourceIsEtcd: true } it => AwaitStop(it, evidence.Etcd),
        _ => Say(Running, "The source is fenced, so writes pause."),
    };

    // The request follows only once the resource records the attempt, so that a restarted operator does not fence the source again.
    private SwitchoverStep Start() => evidence.Request switch
    {
        { State: RequestState.Refused, Refusal: var cause } when cause.StartsWith(SourceAwaits, StringComparison.Ordinal) =>
            Say(Pending, $"The switchover waits, because {SourceAwaits}."),
        { State: RequestState.Refused, Refusal: var cause } => Fail(cause),
        { State: RequestState.Unsent } when !IsRequested => new(Condition: null),
        _ when view.Now >= previous!.LastTransitionTime + StartTimeout => Fail("the request got no response, and is not repeated"),
        { State: RequestState.Unsent } => new(previous, Call(SwitchoverCall.Start)),
        _ => new(previous),
    };

    private SwitchoverStep AwaitStop(ReplicaInfo replica, V1StatefulSet? etcd)
    {
        if (etcd is { Spec.Replicas: 0, Status.Replicas: 0 } && etcd.Status.ObservedGeneration == etcd.Metadata.Generation)
        {
            return replica.PromotionBlocker.Length > 0
                ? Say(Running, $"etcd has stopped, but {replica.PromotionBlocker}.")
                : Say(Running, $"StatefulSet/{etcd.Name()} has stopped. Promotion follows unless etcd responds.",
                    Call(SwitchoverCall.Promote));
        }

        var how = etcd is null
            ? $"stop {string.Join(", ", replica.EtcdMembers)}. For pods, set spec.replicaOf.statefulSet"
            : $"kubectl scale statefulset {etcd.Name()} -n {etcd.Namespace()} --replicas 0";
        return replica.FenceMillisecondsLeft > 0
            ? Say(StopEtcd, $"etcd is fenced, and writes pause until every member has stopped: {how}.")
            : Say(Running, "etcd was not seen to stop in time. Start it to go back, or run 'paxosctl replica promote' if it has stopped.");
    }

    private SwitchoverStep Finish()
    {
        var services = string.Join(", ", Inheritance.ServiceNames(view.Cluster).Select(name => $"Service/{name}"));
        return PrimaryAddress.PlanMoves(view) is [_, ..] moves
            ? Say(Running, $"This cluster is promoted, and takes {services}.", moves)
            : Say(Complete, $"This cluster accepts writes at {services}.");
    }

    private CallReplica Call(SwitchoverCall call) => new(evidence.Pod, call);

    private SwitchoverStep Say(string reason, string message, params IReadOnlyList<PlannedAction> actions)
    {
        var condition = new StatusCondition
        {
            Type = PromotedCondition.Type,
            Status = StatusOf(reason),
            Reason = reason,
            Message = message,
            ObservedGeneration = view.Cluster.Metadata.Generation,
            LastTransitionTime = previous?.Status == StatusOf(reason) ? previous.LastTransitionTime : view.Now,
        };
        return new(condition, actions);
    }
}
