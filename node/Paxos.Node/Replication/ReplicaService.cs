using Google.Protobuf;
using Google.Protobuf.Collections;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos;
using Paxos.Node.Replication.Source;
using Paxos.Node.Settings;
using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;

namespace Paxos.Node.Replication;

/// <summary>Serves <c>paxosctl replica</c>, and this cluster's replicas. <see cref="ReplicaPlans"/> decides.</summary>
internal sealed class ReplicaService(
    SharedFeeder feeder, SourceClient source, EtcdStore store, MemberAttributes members, NodeOptions options) : Replica.ReplicaBase
{
    public override async Task<ReplicaInfo> GetStatus(GetReplicaStatusRequest request, ServerCallContext context)
    {
        var (known, access) = await ReadAsNodeAsync(context);

        // Where no root can log in, this status is how the owner learns why.
        var lacksRoot = access.State.IsEnabled && known.State.IsReplica && access.Users is not [{ IsRoot: true }];
        if (access.State.IsEnabled && !lacksRoot)
        {
            await ReadAsync(context);
        }

        var info = Describe();
        if (lacksRoot)
        {
            info.Sentence += ". It is locked and has no user root: before a promotion, restart a node with initial-root-password-file";
        }
        else if (!access.State.IsEnabled && feeder.Use(it => it.IsMoreOpenThanSource))
        {
            info.Sentence += $". It {Feeder.CertificateAdvice}";
        }

        return info;
    }

    public override async Task<ReplicaInfo> Fence(FenceRequest request, ServerCallContext context) => await (request.Undo
        ? CarryOutAsync(ReplicaPlans.Unfence((await ReadAsync(context)).State), request.DryRun, context)
        : FenceAsync(request, promotes: false, context));

    public override Task<ReplicaInfo> Switchover(FenceRequest request, ServerCallContext context) =>
        request.Undo ? Fence(request, context) : FenceAsync(request, promotes: true, context);

    public override async Task<CheckSuccessorResponse> CheckSuccessor(CheckSuccessorRequest request, ServerCallContext context)
    {
        using var successor = new SourceClient(options.Replica);
        var target = new SourceIdentity(ReplicaRequests.JoinUrls(request.ClientUrls), request.ClusterId, store.Cluster.Id);
        var probe = await new SourceInquiry(feeder, successor, target).ProbeAsync(2 * MemberChecks.Timeout);

        // Once fenced, this cluster would refuse its successor too, which could then neither finish nor undo the switchover.
        var (_, access) = await ReadAsNodeAsync(context);
        var wouldRefuseAll = feeder.Options.LacksCertificateCheck && !access.State.IsEnabled;
        return new()
        {
            Failure = probe.Failure?.Detail ?? (wouldRefuseAll ? $"as a replica it {Feeder.CertificateAdvice}" : ""),
            LacksReplicaOf = feeder.Options.Source.Length == 0,
            RestoresItself = feeder.Use(it => it.RestoresItself),
        };
    }

    public override async Task<ReplicaInfo> Promote(PromoteRequest request, ServerCallContext context)
    {
        var wanted = ReplicaRequests.ToPromotion(request);
        var known = await ReadAsync(context);
        var plan = PromotionPlans.Promote(known, wanted, await Inquire(known).GatherEvidenceAsync(known.State));
        var info = await CarryOutAsync(plan, request.DryRun, context);
        info.Supersedes = plan.Command is null ? known.State.History.Last?.Kind == PromotionKind.Failover : plan.Command is ForcePromotion;
        info.PromotionBlocker = plan.Blocker;
        info.PromotedRevision = (plan.Command as ForcePromotion)?.Revision ?? known.Revision;
        return info;
    }

    public override async Task<ReplicaInfo> Forget(ForgetRequest request, ServerCallContext context)
    {
        var known = await ReadAsync(context);
        var plan = PromotionPlans.Forget(known, request.PartnerClusterId, await Inquire(known).GatherEvidenceAsync(known.State));
        var info = await CarryOutAsync(plan, request.DryRun, context);
        info.Partner = plan.Command is null ? "" : known.State.Partner?.ToString() ?? "its standby";
        info.PartnerClusterId = plan.Command is null ? 0 : known.State.Partner?.ClusterId ?? 0;
        return info;
    }

    public override async Task<ReplicaInfo> Retire(RetireRequest request, ServerCallContext context)
    {
        var named = ReplicaRequests.JoinUrls(request.EtcdUrls);
        var known = await ReadAsync(context);
        if (!request.Undo)
        {
            return await CarryOutAsync(RetirementPlans.Retire(known, feeder.Use(it => it.Mode)), request.DryRun, context);
        }

        var urls = RetirementPlans.FindEtcdUrls(known.State, named);
        var running = await EtcdPresence.FindRunningAsync(urls, await FindRunningUrlsAsync());
        var info = await CarryOutAsync(feeder.Use(it => it.PlanEndOfRetirement(known, urls, running)), request.DryRun, context);
        info.EtcdMembers.AddRange(urls);
        return info;
    }

    public override async Task<ReplicaInfo> Reinitialize(ReinitializeRequest request, ServerCallContext context)
    {
        var (known, caller) = await ReadForRepairAsync(context);
        using var anySource = new SourceClient(options.Replica);
        var probe = await new SourceInquiry(feeder, anySource, TargetOf(known) with { ClusterId = 0 }).ProbeAsync(Timeout.InfiniteTimeSpan);
        var info = await CarryOutAsync(feeder.Use(it => it.PlanNewCopy(known, probe)), request.DryRun, context, caller);
        info.Source = probe.Failure is null ? probe.Result.Urls : info.Source;
        if (probe.Failure is null && ReplicaPlans.CountOwnRevisions(known, probe.Result) is { } count)
        {
            info.OwnRevisions = count;
        }

        return info;
    }

    public override async Task<ReplicaInfo> Resynchronize(ResynchronizeRequest request, ServerCallContext context)
    {
        var (known, caller) = await ReadForRepairAsync(context);
        var probe = await Inquire(known).ProbeAsync(Timeout.InfiniteTimeSpan);
        return await CarryOutAsync(feeder.Use(it => it.PlanResync(probe)), request.DryRun, context, caller);
    }

    public override async Task<ReplicaInfo> Compare(CompareReplicaRequest request, ServerCallContext context)
    {
        var known = await ReadAsync(context);
        var comparison = new RequestedComparison(feeder, Inquire(known), it => RunAsync(it, Credentials.Of(context), context));
        var page = await comparison.RunAsync(known, request.From);
        var info = Describe();
        info.ComparedPage = page;
        return info;
    }

    public override async Task<ReplicaMessage> Exchange(ReplicaMessage request, ServerCallContext context)
    {
        // The response has the cluster's id, by which a cluster notices that it names itself as its source.
        if (feeder.Use(it => it is { Known: not null, Mode: ClusterMode.Waiting }))
        {
            return Encode(new FailedResult(StoreError.ReplicaUnavailable, "it has no data, and waits for a source of its own"));
        }

        // Root is checked here and not by the guard, which would write two audit lines a second for each replica.
        var root = new AuthorizeOperation(Right.Root);
        store.Cast<OperationResult>(await store.AuthorizeAsync(
            Credentials.Of(context), root, RequestKind.LinearizableRead, store.DeadlineOf(context), context.CancellationToken));
        var response = await RunAsync(Decode(request.Payload), Credentials.Of(context), context);
        if (response is not ReplicaResult own)
        {
            return Encode(response);
        }

        var shown = feeder.Use(it => it.Present(own, urls: "", request.ClusterId));
        var message = Encode(own with { State = shown.Replica });
        message.Learners.AddRange(shown.Learners);
        message.Name = shown.Name;
        return message;

        ReplicaMessage Encode(OperationResult result) =>
            new() { Payload = ByteString.CopyFrom(OperationResultCodec.Encode(result).Span), ClusterId = store.Cluster.Id };
    }

    /// <summary>Accepts nothing that reads keys: a new replica has its source's keys before it has the users that protect them.</summary>
    internal static Operation Decode(ByteString payload)
    {
        try
        {
            var operation = OperationCodec.Decode(payload.Memory);
            return operation is ReadReplicaState or ReadLeaseGrants or ExportAccessOperation or QuotasOperation
                or DemoteSource or ResumeSource or RecordStandby or SetPartner or SetPartnerWait or RaiseRevision
                ? operation
                : throw new EncodingException($"It is a {operation.GetType().Name}.");
        }
        catch (EncodingException failure)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"The payload must be a replica's request. {failure.Message}"));
        }
    }

    private async Task<ReplicaInfo> FenceAsync(FenceRequest request, bool promotes, ServerCallContext context)
    {
        var known = await ReadAsync(context);
        var ownUrls = await FindOwnUrlsAsync(request.ClientUrls);
        var fence = new RequestFence(ownUrls) { Options = ReplicaRequests.ToOptions(request, promotes) };
        var probe = await Inquire(known).ProbeAsync(MemberChecks.Timeout);
        var plan = ReplicaPlans.Fence(known, feeder.Use(it => it.Health), probe, fence);

        // The feeder rehearses a real fence.
        return await (request.DryRun && plan.Command is not null
            ? RehearseAsync(known, fence, context)
            : CarryOutAsync(plan, request.DryRun, context));
    }

    private async Task<ReplicaInfo> RehearseAsync(ReplicaResult known, RequestFence fence, ServerCallContext context)
    {
        var rehearsal = feeder.Use(it => it.Rehearse(fence));
        await Inquire(known).RunAsync(rehearsal.Run(), query => RunAsync(query, Credentials.Node, context));
        var info = await CarryOutAsync(new(Command: null, rehearsal.Obstacle), isDryRun: true, context);
        info.FenceBlocker = "";
        info.EtcdMembers.AddRange(rehearsal.Members);
        info.Rehearsal = new()
        {
            PauseMilliseconds = rehearsal.PauseMilliseconds,
            TimeoutMilliseconds = fence.Options.TimeoutMilliseconds,
            ShortestLeaseSeconds = rehearsal.ShortestLeaseSeconds,
            SourceLacksReplicaOf = rehearsal.SourceLacksSetting,
        };
        return info;
    }

    private SourceInquiry Inquire(ReplicaResult known) => new(feeder, source, TargetOf(known));

    private SourceIdentity TargetOf(ReplicaResult known) =>
        new(known.State.Source, known.State.IsReplica ? known.State.SourceId : 0, store.Cluster.Id);

    private async Task<ReplicaResult> ReadAsync(ServerCallContext context) =>
        (ReplicaResult)await RunAsync(new ReadReplicaState(), Credentials.Of(context), context);

    private async Task<(ReplicaResult Known, AccessResult Root)> ReadAsNodeAsync(ServerCallContext context)
    {
        var known = (ReplicaResult)await RunAsync(new ReadReplicaState(), Credentials.Node, context);
        var access = await store.ReadSecretsAsync(
            AccessTable.Root, RequestKind.LinearizableRead, store.DeadlineOf(context), context.CancellationToken);
        return (known, access);
    }

    // A stopped replica gets its source's new users only by a repair, so nobody could log in to ask for one.
    private async Task<(ReplicaResult Known, Credentials Caller)> ReadForRepairAsync(ServerCallContext context)
    {
        var (stored, access) = await ReadAsNodeAsync(context);
        var caller = stored.State.Fault is not null && !access.State.IsEnabled ? Credentials.Node : Credentials.Of(context);
        return ((ReplicaResult)await RunAsync(new ReadReplicaState(), caller, context), caller);
    }

    private async Task<OperationResult> RunAsync(Operation operation, Credentials caller, ServerCallContext context)
    {
        var kind = OperationRules.IsReadOnly(operation) ? RequestKind.LinearizableRead : RequestKind.Write;
        var deadline = store.DeadlineOf(context, kind);
        var result = await store.TryRunAsync(caller, operation, kind, deadline, context.CancellationToken);
        if (result is ReplicaResult known)
        {
            feeder.Use(it => it.Observe(known));
        }

        return store.Cast<OperationResult>(result);
    }

    private async Task<ReplicaInfo> CarryOutAsync(ReplicaPlan plan, bool isDryRun, ServerCallContext context, Credentials? caller = null)
    {
        if (plan.EndsFence && !isDryRun)
        {
            await RunAsync(new RequestUnfence(), Credentials.Of(context), context);
        }

        if (plan.IsRefused)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, plan.Blocker));
        }

        if (!isDryRun && plan.Command is { } command
            && await RunAsync(command, caller ?? Credentials.Of(context), context) is ReplicaResult { IsAccepted: false })
        {
            throw new RpcException(new Status(StatusCode.Unavailable, "the replica's state changed meanwhile: repeat the command"));
        }

        return Describe();
    }

    private async Task<string> FindOwnUrlsAsync(RepeatedField<string> given)
    {
        if (given.Count > 0)
        {
            return ReplicaRequests.JoinUrls(given);
        }

        var urls = (await members.DescribeAsync(store.Cluster.Members)).SelectMany(it => it.ClientURLs);
        return string.Join(',', urls.Where(ReplicaSettings.IsUrl).Take(ReplicaSettings.UrlsMax));
    }

    private async Task<IEnumerable<string>> FindRunningUrlsAsync()
    {
        var all = store.Cluster.Members;
        var running = feeder.Use(it => it.Members).Where(it => it.IsRunning).Select(it => it.Name).ToList();
        return (await members.DescribeAsync(all)).Where((_, index) => running.Contains(all[index].Name)).SelectMany(it => it.ClientURLs);
    }

    private ReplicaInfo Describe() => feeder.Use(it => ReplicaInfos.Describe(it, feeder.Options.Source, store.Cluster.Id));
}
