using Grpc.Core;
using Paxos.Node.ClientApi.Traffic;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;
using Paxos.Node.Telemetry.Events;
using Paxos.Node.Telemetry.Logging;

namespace Paxos.Node.Observability.Collecting;

/// <summary>
/// Reads this node's recent events, traffic and log lines. The node that serves the web UI or paxosctl collects these from all members and
/// merges them into the cluster's overview and log. Thread-safe.
/// </summary>
internal sealed class OwnReports(
    INodeStatusSource status, EventHistory events, TrafficMeter traffic, LogRing logs, TimeProvider timeProvider)
{
    public const int LinesMax = 2_000;

    private const int DefaultLines = 200;

    /// <summary>Safely below the 4 MiB that gRPC clients accept by default.</summary>
    private const int LogBytesMax = 3 << 20;

    /// <exception cref="RpcException">The request breaks a rule.</exception>
    public static void Check(GetLogRequest request)
    {
        var error = request switch
        {
            { Limit: < 0 or > LinesMax } => $"limit must be 0 to {LinesMax}. It is {request.Limit}.",
            { Level: < 0 or > (int)LogLevel.Critical } => $"level must be 0 to {(int)LogLevel.Critical}. It is {request.Level}.",
            _ => null,
        };
        if (error is not null)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, error));
        }
    }

    /// <summary>Adds the newest lines that fit the line and byte limits to the log, and counts the rest as omitted.</summary>
    /// <param name="lines">The oldest first.</param>
    public static ClusterLog AddNewest(ClusterLog log, IReadOnlyList<NodeLogLine> lines, GetLogRequest request)
    {
        var bytes = 0;
        var newest = lines.Reverse().Take(request.Limit == 0 ? DefaultLines : request.Limit);
        log.Lines.Add(newest.TakeWhile(line => (bytes += line.CalculateSize()) <= LogBytesMax).Reverse());
        log.Omitted += lines.Count - log.Lines.Count;
        return log;
    }

    public NodeActivity ReadActivity()
    {
        var current = status.Last;
        return new()
        {
            Events = { events.Read() },
            Periods = { traffic.Periods.Read(timeProvider.GetUtcNow()) },
            StoreLimitBytes = current.Client is null ? 0 : current.EffectiveQuota.Bytes,
            BackupTime = current.Archive?.BackupAt?.ToUnixTimeMilliseconds() ?? 0,
            HasArchive = current.Archive is not null,
            RecoveryWindow = current.Archive is { RestorableFrom: { } from, RestorableTo: { } to } archive
                ? new() { From = from.ToUnixTimeMilliseconds(), To = to.ToUnixTimeMilliseconds(), Healthy = archive.Healthy }
                : null,
            FullestQuota = current.Learner?.Quotas.Fullest ?? 0,
            Replica = current.Replica is not { ReadOnly: true } replica ? null : new()
            {
                Healthy = replica.Healthy,
                Sentence = replica.Sentence,
                LagMilliseconds = replica.LagMilliseconds,
                ComparedTime = replica.ComparedAt?.ToUnixTimeMilliseconds() ?? 0,
                ComparedRevision = replica.ComparedRevision,
            },
        };
    }

    public ClusterLog ReadLog(GetLogRequest request)
    {
        var name = status.Last.Name;

        // The caller's cursor is valid only for the same run (instance) of this process.
        var position = request.After.FirstOrDefault(cursor => cursor.Node == name && cursor.Instance == logs.Instance);
        var page = logs.Read(Math.Clamp(position?.Sequence ?? 0, 0, long.MaxValue - 1), (LogLevel)request.Level);

        // Redact before searching; otherwise a caller could discover hidden key prefixes by searching for guesses.
        var visibleLines = request.WithoutAudit ? page.Lines.Select(LogRedaction.Redact) : page.Lines;
        var lines = visibleLines.Select(line => new NodeLogLine
        {
            Node = name,
            Time = line.Time.ToUnixTimeMilliseconds(),
            Level = (int)line.Level,
            Category = line.Category,
            EventId = line.EventId,
            Message = line.Message,
            Sequence = line.Sequence,
        });
        var log = new ClusterLog
        {
            Positions = { new LogPosition { Node = name, Instance = page.Instance, Sequence = page.Last } },
            Omitted = position is null ? 0 : page.Missed,
        };
        return AddNewest(log, [.. lines.Where(line => MatchesFilter(line, request))], request);
    }

    private static bool MatchesFilter(NodeLogLine line, GetLogRequest request) =>
        line.Time >= request.Since && (request.Until == 0 || line.Time <= request.Until)
        && !(request.WithoutAudit && line.Category == AuditLog.Category)
        && line.Message.Contains(request.Search, StringComparison.OrdinalIgnoreCase);
}
