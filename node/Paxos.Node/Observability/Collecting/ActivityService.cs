using Grpc.Core;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Observability.Collecting;

/// <summary>The gRPC service Activity (activity.proto): the cluster's overview and merged log, for paxosctl and the web UI.</summary>
internal sealed class ActivityService(INodeStatusSource status, MemberCalls members, OwnReports own, TimeProvider timeProvider)
    : Activity.ActivityBase
{
    private readonly Lock gate = new();
    private (long Period, Task<Collected> Overview)? newest;

    public override async Task<Overview> GetOverview(GetOverviewRequest request, ServerCallContext context) =>
        (await CollectOnceAsync()).Overview;

    /// <summary>The same as JSON.</summary>
    public async Task<string> ReadOverviewAsync() => (await CollectOnceAsync()).Json.Value;

    public override async Task<ClusterLog> GetLog(GetLogRequest request, ServerCallContext context)
    {
        OwnReports.Check(request);
        var names = status.Last.Members.Select(member => member.Name).ToList();
        if (request.Nodes.Except(names).FirstOrDefault() is { } unknown)
        {
            var shown = SettingRule.Name.IsValid(unknown) ? unknown : "of that name";
            throw new RpcException(new Status(StatusCode.NotFound, $"There is no node {shown}. There are {string.Join(", ", names)}."));
        }

        var (responses, missing) = await members.CallAllAsync(
            member => request.Nodes.Count == 0 || request.Nodes.Contains(member.Name),
            () => own.ReadLog(request),
            (node, options) => node.GetNodeLogAsync(request, options));
        var logs = responses.Select(one => one.Response).ToList();
        var log = new ClusterLog
        {
            Positions = { logs.SelectMany(one => one.Positions), request.After.Where(position => missing.Contains(position.Node)) },
            Missing = { missing },
            Omitted = logs.Sum(one => one.Omitted),
        };
        return OwnReports.AddNewest(log, [.. logs.SelectMany(one => one.Lines).OrderBy(line => line.Time)], request);
    }

    // Cached per sampling period, so that more browsers do not cause more requests to the other nodes.
    private Task<Collected> CollectOnceAsync()
    {
        lock (gate)
        {
            var now = timeProvider.GetUtcNow();
            if (newest?.Period != PeriodHistory.NumberAt(now))
            {
                newest = (PeriodHistory.NumberAt(now), CollectAsync(now));
            }

            return newest.Value.Overview;
        }
    }

    private async Task<Collected> CollectAsync(DateTimeOffset now)
    {
        var (responses, missing) = await members.CallAllAsync(_ => true, own.ReadActivity, (node, it) => node.GetReportAsync(new(), it));
        var overview = OverviewBuilder.Build([.. responses.Select(one => one.Response)], now);
        overview.Missing.Add(missing);
        return new(overview, new(() => JsonMessages.Format(overview)));
    }

    private sealed record Collected(Overview Overview, Lazy<string> Json);
}
