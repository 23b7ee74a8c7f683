using Grpc.Core;
using Paxos.Backup.Etcd;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.FlowControl;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.ClientApi.Browsing;

/// <summary>The gRPC service Usage (usage.proto): key browsing, space usage, top callers and prefix quotas.</summary>
internal sealed class UsageService(
    EtcdStore store, StoreBrowser browser, MemberCalls members, CallAudit audit, WriteGate writes, NodeOptions options)
    : Usage.UsageBase
{
    public override Task<ListKeysResponse> ListKeys(ListKeysRequest request, ServerCallContext context) =>
        browser.ListAsync(request, Credentials.Of(context), context.CancellationToken);

    public override Task<ListVersionsResponse> ListVersions(ListVersionsRequest request, ServerCallContext context) =>
        browser.ListAsync(request, Credentials.Of(context), context.CancellationToken);

    public override Task<ListLeasedKeysResponse> ListLeasedKeys(ListLeasedKeysRequest request, ServerCallContext context) =>
        browser.ListAsync(request, Credentials.Of(context), context.CancellationToken);

    public override Task<GetUsageResponse> GetUsage(GetUsageRequest request, ServerCallContext context) =>
        browser.MeasureAsync(request, Credentials.Of(context), context.CancellationToken);

    public override async Task<Top> GetTop(GetTopRequest request, ServerCallContext context)
    {
        var caller = Credentials.Of(context);

        // Root sees all callers' traffic, and other users only their own. The caller's roles are looked up, because authorizing as root
        // would write a refusal to the audit log for every other user.
        var check = new AuthorizeOperation(Right.AnyUser);
        var access = store.Cast<AccessResult>(
            await store.AuthorizeAsync(caller, check, RequestKind.LinearizableRead, store.DeadlineOf(context), context.CancellationToken));
        var isRoot = !access.State.IsEnabled || (await store.RunAsync<AccessResult>(
            caller, new GetUserOperation(caller.User), RequestKind.LinearizableRead, context.CancellationToken))
            .Names.Contains(AccessTable.Root);
        var (responses, unreachable) = await members.CallAllAsync(
            member => member.Roles.Contains("client"),
            store.Recorder.Traffic.ReadTop,
            (node, options) => node.GetNodeTopAsync(request, options));
        var top = TopSummary.Of([.. responses.Select(response => response.Response)], isRoot ? null : caller.User);
        top.Missing.Add(unreachable);
        return top;
    }

    public override async Task<ListQuotasResponse> ListQuotas(ListQuotasRequest request, ServerCallContext context)
    {
        var quotas = await store.ReadQuotasAsync(Credentials.Of(context), context.CancellationToken);
        var bounds = request.StoreBounds ? await ReadBoundsAsync(Credentials.Of(context), context.CancellationToken) : [];
        return new() { Quotas = { quotas.Select(usage => usage.Quota.ToWire(usage.Bytes)) }, StoreBounds = { bounds } };
    }

    public override async Task<SetQuotaResponse> SetQuota(SetQuotaRequest request, ServerCallContext context)
    {
        var caller = Credentials.Of(context);
        var desired = (request.Quota ?? new()).FromWire();
        var change = new SetQuotaOperation(desired);
        if (OperationRules.Check(change) is { } violation)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, violation.Message));
        }

        var current = await store.ReadQuotasAsync(caller, context.CancellationToken);
        var usedBytes = current.FirstOrDefault(usage => usage.Quota.Prefix.Span.SequenceEqual(desired.Prefix.Span))?.Bytes
            ?? (request.Force || desired.BytesMax == 0 ? 0 : await MeasureAsync());
        var response = CreateResponse(usedBytes);
        if (request.Force || response.Warnings.Count == 0)
        {
            var result = await store.RunAsync<QuotasResult>(change, RequestKind.Write, "quota", context);
            audit.Record(caller, $"set the quota of {KeyText.Escape(desired.Prefix.Span)} to {desired.BytesMax} bytes");
            response = CreateResponse(result.Quotas is [var updated] ? updated.Bytes : usedBytes);
            response.Done = true;
        }

        return response;

        async Task<long> MeasureAsync() => (await browser.MeasureAsync(
            new() { Prefix = request.Quota!.Prefix, Limit = 1 }, caller, context.CancellationToken)).Total.Bytes;

        SetQuotaResponse CreateResponse(long bytes) =>
            new() { UsedBytes = bytes, Warnings = { QuotaWarnings.For(desired, bytes, [.. current.Select(usage => usage.Quota)]) } };
    }

    // Reads the limits of the whole store (quota, memory and disk) with their usage.
    private async Task<IEnumerable<StoreBound>> ReadBoundsAsync(Credentials caller, CancellationToken cancellationToken)
    {
        var live = options.CompactsForQuota ? await ReadAsync(omitsHistory: true) : null;
        return StoreBounds.List(options.QuotaBytes, writes.Capacity, await ReadAsync(omitsHistory: false), live?.Bytes);

        Task<StatisticsResult> ReadAsync(bool omitsHistory) => store.RunAsync<StatisticsResult>(
            caller, new StatisticsOperation(omitsHistory), RequestKind.LinearizableRead, cancellationToken);
    }
}
