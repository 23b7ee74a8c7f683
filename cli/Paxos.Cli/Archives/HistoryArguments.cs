using System.CommandLine;
using Paxos.Backup.Reading;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Archives;

/// <summary>The options that make a command beside a running cluster read another history of the archive than that cluster's own.</summary>
internal sealed class HistoryArguments
{
    private readonly Option<string?> cluster = PointArguments.CreateCluster();
    private readonly Option<string?> timeline = PointArguments.CreateTimeline();

    public HistoryArguments(Command command) => Array.ForEach<Option>([cluster, timeline], command.Add);

    /// <summary>Whether a point may lie in the history of the running cluster, whose ID this is.</summary>
    public static bool IsOwn(RestorePoint point, ulong clusterId) =>
        point.ClusterId == clusterId && (point.Timeline is null || point.Running is null || point.Timeline == point.Running?.Timeline);

    /// <summary>Makes the running cluster's ID and timeline the defaults.</summary>
    public static async Task<RestorePoint> CompleteAsync(
        RestorePoint point, ulong clusterId, CommandContext context, CancellationToken cancellationToken) => point with
        {
            ClusterId = point.ClusterId ?? clusterId,
            Running = await ArchiveArguments.QueryHistoryAsync(context, cancellationToken),
        };

    /// <summary>The options that name a point's history, each after a space.</summary>
    public static string Format(RestorePoint point) =>
        (point.ClusterId is { } id ? $" --cluster-id {id:x16}" : "") + (point.Timeline is { } timeline ? $" --timeline {timeline:x8}" : "");

    public RestorePoint Read(ParseResult parsed) => new()
    {
        ClusterId = PointArguments.ParseCluster(parsed.GetValue(cluster)),
        Timeline = PointArguments.ParseTimeline(parsed.GetValue(timeline)),
    };
}
