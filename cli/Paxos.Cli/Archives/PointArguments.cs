using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Backup.Format;
using Paxos.Backup.Reading;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Archives;

/// <summary>The options that select a recovery point in an archive.</summary>
internal sealed class PointArguments
{
    private readonly Option<string?> pointInTime = new("--at")
    {
        Description = $"The point in time, {Moment.Forms}; local unless it has a zone. [default: the newest state]",
        HelpName = "MOMENT",
    };

    private readonly Option<long> revision = TypedOptions.Number(
        "--revision", "The revision to restore, as an alternative to a point in time.", 0, long.MaxValue);
    private readonly Option<string?> backup = new("--backup")
    {
        Description = "The backup to restore, as an alternative to a point in time.",
        HelpName = "NAME",
    };
    private readonly Option<string?> cluster = CreateCluster();
    private readonly Option<string?> timeline = CreateTimeline();

    public PointArguments(Command command) => Array.ForEach<Option>([pointInTime, revision, backup, cluster, timeline], command.Add);

    public static Option<string?> CreateCluster() =>
        new("--cluster-id") { Description = "The ID of the cluster to read, if the archive contains several.", HelpName = "ID" };

    public static ulong? ParseCluster(string? text) => text is null ? null : Archive.ParseClusterId(text) ?? throw CommandFailure.Usage(
        $"--cluster-id must be 16 hexadecimal digits, as 'paxosctl backup list' shows them. It is '{PrintableText.FromText(text)}'.");

    public static Option<string?> CreateTimeline() =>
        new("--timeline") { Description = "The timeline (history branch) to read, if the cluster has several.", HelpName = "ID" };

    public static uint? ParseTimeline(string? text) => text is null ? null : HistoryId.ParseTimeline(text) ?? throw CommandFailure.Usage(
        $"--timeline must be 8 hexadecimal digits, as 'paxosctl backup list' shows them. It is '{PrintableText.FromText(text)}'.");

    public RestorePoint Read(ParseResult parsed, CommandEnvironment environment)
    {
        var point = new RestorePoint
        {
            ClusterId = ParseCluster(parsed.GetValue(cluster)),
            Timeline = ParseTimeline(parsed.GetValue(timeline)),
            At = parsed.GetValue(pointInTime) is { } text ? ArchiveArguments.ParsePointInTime(pointInTime.Name, text, environment) : null,
            Revision = parsed.GetValue(revision) is > 0 and var number ? number : null,
            Backup = parsed.GetValue(backup),
        };
        return new object?[] { point.At, point.Revision, point.Backup }.Count(given => given is not null) <= 1
            ? point
            : throw CommandFailure.Usage("--at, --revision and --backup each name a recovery point. Give one of them.");
    }
}
