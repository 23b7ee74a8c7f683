using Grpc.Core;
using Paxos.Node.ClientApi;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Protos;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry;

namespace Paxos.Node.Observability.Collecting;

/// <summary>The gRPC service Activity (activity.proto): the cluster's overview and merged log, for paxosctl and the web UI.</summary>
internal sealed class ActivityService(INodeStatusSource status, MemberCalls members, OwnReports ownReports, TimeProvider timeProvider)
    : Activity.ActivityBase
{
    private readonly Lock gate = new();
    private readonly OverviewBuilder builder = new();
    private (long Period, Task<CachedOverview> Overview)? cached;

    public override async Task<Overview> GetOverview(GetOverviewRequest request, ServerCallContext context) =>
        (await GetCachedAsync()).Overview;

    /// <summary>Returns the overview as JSON.</summary>
    public async Task<string> ReadOverviewAsync() => (await GetCachedAsync()).Json.Value;

    public override async Task<ClusterLog> GetLog(GetLogRequest request, ServerCallContext context)
    {
        OwnReports.Check(request);
        var names = status.Last.Members.Select(member => member.Name).ToList();
        if (request.Nodes.Except(names).FirstOrDefault() is { } unknown)
        {
            var safeName = SettingRule.Name.IsValid(unknown) ? unknown : "of that name";
            throw new RpcException(new Status(StatusCode.NotFound, $"There is no node {safeName}. There are {string.Join(", ", names)}."));
        }

        var (responses, missing) = await members.CallAllAsync(
            member => request.Nodes.Count == 0 || request.Nodes.Contains(member.Name),
            () => ownReports.ReadLog(request),
            (node, options) => node.GetNodeLogAsync(request, options));
        var logs = responses.Select(item => item.Response).ToList();

        // Positions are per-node cursors for the next request. A node that did not respond (missing) keeps its previous cursor.
        var log = new ClusterLog
        {
            Positions = { logs.SelectMany(item => item.Positions), request.After.Where(position => missing.Contains(position.Node)) },
            Missing = { missing },
            Omitted = logs.Sum(item => item.Omitted),
        };
        return OwnReports.AddNewest(log, [.. logs.SelectMany(item => item.Lines).OrderBy(line => line.Time)], request);
    }

    // Cached per sampling period, so that more browsers do not cause more requests to the other nodes.
    private Task<CachedOverview> GetCachedAsync()
    {
        lock (gate)
        {
            var now = timeProvider.GetUtcNow();
            if (cached?.Period != PeriodHistory.NumberAt(now))
            {
                cached = (PeriodHistory.NumberAt(now), CollectAsync(now));
            }

            return cached.Value.Overview;
        }
    }

    private async Task<CachedOverview> CollectAsync(DateTimeOffset now)
    {
        var asked = status.Last.Members;
        var (responses, _) =
            await members.CallAllAsync(_ => true, ownReports.ReadActivity, (node, it) => node.GetReportAsync(new(), it));
        var overview = builder.Build(
            [.. asked.Select(member => new MemberActivity(member, responses.FirstOrDefault(it => it.Name == member.Name).Response))], now);
        return new(overview, new(() => JsonMessages.Format(overview)));
    }

    private sealed record CachedOverview(Overview Overview, Lazy<string> Json);
}
