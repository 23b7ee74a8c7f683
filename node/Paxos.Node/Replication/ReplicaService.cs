using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Etcd.Services;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos;
using Paxos.Node.Replication.Source;
using Paxos.Node.Settings;
using Paxos.Protocol.Encoding;
using Paxos.Protocol.Gossip;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Replicating;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Codecs;
using Paxos.Protocol.Store.Engine;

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

        return info;
    }

    public override async Task<ReplicaInfo> Fence(FenceRequest request, ServerCallContext context)
    {
        var known = await ReadAsync(context);
        if (request.Undo)
        {
            return await CarryOutAsync(ReplicaPlans.Unfence(known.State), request.DryRun, context);
        }

        var ownUrls = await FindOwnUrlsAsync([.. request.ClientUrls]);
        var health = feeder.Use(it => it.Health);

        // The feeder's report may be a second old, as when a switch follows another.
        var probe = health.IsHealthy && known.State.Stage == ReplicaStage.Streaming ? await ProbeAsync(source, TargetOf(known)) : null;
        return await CarryOutAsync(ReplicaPlans.Fence(known, health, probe?.Result, store.Cluster.Id, ownUrls), request.DryRun, context);
    }

    public override async Task<ReplicaInfo> Promote(PromoteRequest request, ServerCallContext context)
    {
        var known = await ReadAsync(context);
        var responding = ReplicaPlans.NeedsStoppedSource(known.State)
            ? await source.FindRespondingAsync(TargetOf(known), known.State.Report.Members)
            : [];
        var plan = ReplicaPlans.Promote(known, responding, request.Force);
        var info = await CarryOutAsync(plan, request.DryRun, context);
        info.PromotionBlocker = plan.Blocker;
        info.PromotedRevision = (plan.Command as ForcePromotion)?.Revision ?? known.Revision;
        return info;
    }

    public override async Task<ReplicaInfo> Reinitialize(ReinitializeRequest request, ServerCallContext context)
    {
        var (known, caller) = await ReadForRepairAsync(context);
        using var anySource = new SourceClient(options.Replica);
        var probe = await ProbeAsync(anySource, TargetOf(known) with { ClusterId = 0 });
        var info = await CarryOutAsync(ReplicaPlans.Reinitialize(known, probe), request.DryRun, context, caller);
        info.Source = probe.Failure is null ? probe.Result.Urls : info.Source;
        return info;
    }

    public override async Task<ReplicaInfo> Resynchronize(ResynchronizeRequest request, ServerCallContext context)
    {
        var (known, caller) = await ReadForRepairAsync(context);
        var probe = await ProbeAsync(source, TargetOf(known));
        return await CarryOutAsync(feeder.Use(it => it.PlanResync(probe)), request.DryRun, context, caller);
    }

    public override async Task<ReplicaInfo> Compare(CompareReplicaRequest request, ServerCallContext context)
    {
        var known = await ReadAsync(context);
        var comparison = new RequestedComparison(feeder, source, operation => RunAsync(operation, Credentials.Of(context), context));
        var page = await comparison.RunAsync(known, TargetOf(known), request.From);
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
        RefuseIfOlder(StatusCode.Unimplemented);
        return Encode(await RunAsync(Decode(request.Payload), Credentials.Of(context), context));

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
                or DemoteSource or ResumeSource
                ? operation
                : throw new EncodingException($"It is a {operation.GetType().Name}.");
        }
        catch (EncodingException failure)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, $"The payload must be a replica's request. {failure.Message}"));
        }
    }

    private static async Task<ProbeSource> ProbeAsync(SourceClient client, SourceIdentity target)
    {
        var probe = new ProbeSource();
        probe.Failure = await client.ProbeAsync(target, connection => new SourceCalls(connection, target).RunAsync(probe));
        return probe;
    }

    private SourceIdentity TargetOf(ReplicaResult known) => new(known.State.Source, known.State.SourceId, store.Cluster.Id);

    private void RefuseIfOlder(StatusCode code)
    {
        if (store.FindOlderMembers(FeatureVersions.Replicas).FirstOrDefault() is { } older)
        {
            throw new RpcException(new Status(
                code, $"replicas need version {FeatureVersions.Replicas} on every node: upgrade {older.Name} from {older.Version}"));
        }
    }

    private async Task<ReplicaResult> ReadAsync(ServerCallContext context)
    {
        RefuseIfOlder(StatusCode.FailedPrecondition);
        return (ReplicaResult)await RunAsync(new ReadReplicaState(), Credentials.Of(context), context);
    }

    private async Task<(ReplicaResult Known, AccessResult Root)> ReadAsNodeAsync(ServerCallContext context)
    {
        RefuseIfOlder(StatusCode.FailedPrecondition);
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

    private async Task<string> FindOwnUrlsAsync(string[] given)
    {
        if (given.Length > ReplicaSettings.UrlsMax || !given.All(ReplicaSettings.IsUrl))
        {
            var found = given.FirstOrDefault(url => !ReplicaSettings.IsUrl(url)) is { } wrong
                ? $"One is \"{wrong[..Math.Min(wrong.Length, 100)]}\""
                : $"There are {given.Length}";
            throw new RpcException(new Status(
                StatusCode.InvalidArgument,
                $"Give at most {ReplicaSettings.UrlsMax} client URLs of the form http://host:port or https://host:port. {found}."));
        }

        var urls = given.Length > 0 ? given : (await members.DescribeAsync(store.Cluster.Members)).SelectMany(it => it.ClientURLs);
        return string.Join(',', urls.Where(ReplicaSettings.IsUrl).Take(ReplicaSettings.UrlsMax));
    }

    private ReplicaInfo Describe()
    {
        var (known, health, mode, advice, isHealing) = feeder.Use(it => (it.Known!, it.Health, it.Mode, it.Advice, it.IsResynchronizing));

        // The API has no stage before the copy.
        known = mode == ClusterMode.Waiting ? known with { State = known.State with { Stage = ReplicaStage.Copying } } : known;
        var state = known.State;
        return new ReplicaInfo
        {
            Stage = (ReplicaInfo.Types.Stage)state.Stage,
            State = health.Condition.ToString(),
            Healthy = health.IsHealthy,
            Sentence = health.Sentence,
            Advice = { advice.Select(step => step.ToString()) },
            Source = state.Source.Length > 0 ? state.Source : feeder.Options.Source,
            SourceClusterId = state.SourceId,
            SourceIsEtcd = state is { SourceId: not 0, Report.Kind: SourceKind.Etcd },
            Revision = known.Revision,
            SourceRevision = state is { IsReplica: true, SourceId: not 0 } ? Math.Max(known.Revision, state.Report.SourceRevision) : 0,
            Keys = known.Keys,
            LagMilliseconds = health.LagMilliseconds,
            ComparedUnixMilliseconds = state.Report.Compared.At,
            ComparedRevision = state.Report.Compared.Revision,
            ComparedKeys = state.Report.Compared.Keys,
            ComparingKeys = state.Report.ComparingKeys,
            Resynchronizing = isHealing,
            Feeder = state.Feeder,
            FenceFailure = state.FenceFailure,
            FenceBlocker = ReplicaPlans.Fence(known, health, source: null, store.Cluster.Id, ownUrls: "").Blocker,
            PromotionBlocker = ReplicaPlans.Promote(known, [], isForced: false).Blocker,
        };
    }
}
