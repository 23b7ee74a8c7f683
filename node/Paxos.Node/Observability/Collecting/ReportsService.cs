using Grpc.Core;
using Paxos.Node.ClientApi.Browsing;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Observability.Collecting;

/// <summary>The gRPC service Reports (activity.proto), by which other nodes fetch this node's reports on the peer port.</summary>
/// <param name="queries">Null unless this is a client node.</param>
internal sealed class ReportsService(
    INodeStatusSource status, OwnReports own, OwnWrites writes, TrafficMeter traffic, PageQueries? queries = null)
    : Reports.ReportsBase
{
    public override Task<NodeActivity> GetReport(GetReportRequest request, ServerCallContext context) =>
        Task.FromResult(own.ReadActivity());

    public override Task<JsonText> GetNodeStatus(GetReportRequest request, ServerCallContext context) =>
        Task.FromResult(new JsonText { Json = status.Current.ToJson() });

    public override Task<ClusterLog> GetNodeLog(GetLogRequest request, ServerCallContext context) => Task.FromResult(own.ReadLog(request));

    public override Task<NodeWrites> GetNodeWrites(GetWritesRequest request, ServerCallContext context) =>
        writes.ReadAsync(request, context.CancellationToken);

    public override Task<Top> GetNodeTop(GetTopRequest request, ServerCallContext context) => Task.FromResult(traffic.ReadTop());

    /// <summary>Runs a web UI query against the store, on behalf of a node that lacks the client role.</summary>
    public override async Task<JsonText> AskStore(PageQuestion request, ServerCallContext context) => queries is null
        ? throw new RpcException(new Status(StatusCode.Unimplemented, $"{status.Current.Name} is not a client node."))
        : new JsonText { Json = await queries.RespondAsync(request, context) };
}
