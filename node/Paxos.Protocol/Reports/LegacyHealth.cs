using System.Globalization;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Reports;

/// <summary>
/// The adapter for members of 0.7.0, which gossip a <see cref="HealthReport"/> as text: <c>DiskStalled 10 s, Room 66 MiB Container</c>.
/// They show the first entry as the member's state, and ignore those that they do not know. No field is ever added here.
/// </summary>
internal static class LegacyHealth
{
    public const int LengthMax = 128;

    private const string Separator = ", ";
    private const string Ready = nameof(NodeCondition.Ready);

    public static string Format(HealthReport report)
    {
        List<string> entries = [.. ListConditions(report).Distinct().DefaultIfEmpty("Alive"), .. ListMeasurements(report).OfType<string>()];
        string[] cut = report.Unreached.Hashes is [] ? [] : [$"Cut {string.Join(' ', report.Unreached.Hashes.Select(it => $"{it:x4}"))}"];

        // The last entries are the least important.
        while (string.Join(Separator, entries.Concat(cut)).Length > LengthMax)
        {
            entries.RemoveAt(entries.Count - 1);
        }

        return entries is ["Alive"] && cut is [] ? Ready : string.Join(Separator, entries.Concat(cut));
    }

    public static HealthReport Parse(string text) =>
        text is "" or Ready ? HealthReport.None : text.Split(Separator).Aggregate(HealthReport.None, AddEntry);

    private static IEnumerable<string> ListConditions(HealthReport report) => report.Conditions
        .Select(it => $"{it.Kind} {(it.IsOfClient ? "client" : "")}{(it.IsOfWrites ? "writes" : "")}{it.Duration}".TrimEnd())
        .Append(report.IsStoreCorrupt ? "StoreCorrupt" : null)
        .Append(report.IsStoreFull ? $"StoreFull{(report.IsBeyondMemory ? " memory" : "")}" : null)
        .Append(report.IsTrimBlocked ? "TrimBlocked" : null)
        .OfType<string>();

    private static string?[] ListMeasurements(HealthReport report) =>
    [
        report.IsSwitchingEpoch ? "Switching" : null,
        report.RestoreMode is { } restore ? $"Mode {restore}" : null,
        report.HasUsers ? "Users" : null,
        report.Memory is var (bytes, source) ? $"Room {bytes >> 20} MiB {source}" : null,
        report.DiskBytes is { } disk ? $"DiskRoom {disk >> 20} MiB" : null,
        report.Reached is { Kind: not ReportedLimit.None } limit ? $"Limit {limit.Kind} {limit.QuotaBytes}" : null,
        report.DiskFullIn is { } time ? $"DiskFullIn {time}" : null,
        report.Replication is var (mode, condition) ? $"Replica {mode} {condition}" : null,
        report.IsArchiveUnhealthy ? "NoArchive" : null,
        report.HasUnrestoredBackups ? "NotRestored" : null,
        report.HasWrongClock ? "Clock" : null,
        report.IsLeaderSlow ? "SlowLeader" : null,
        report.Timings is var (sync, trip, election) && report.Timings != default
            ? $"Timings {Format(sync)} {Format(trip)} {Format(election)}"
            : null,
    ];

    private static HealthReport AddEntry(HealthReport report, string entry) => entry.Split(' ') switch
    {
        ["StoreCorrupt", ..] => report with { IsStoreCorrupt = true },
        ["StoreFull", .. var detail] => report with { IsStoreFull = true, IsBeyondMemory = detail is ["memory"] },
        ["TrimBlocked", ..] => report with { IsTrimBlocked = true },
        ["Switching"] => report with { IsSwitchingEpoch = true },
        ["Mode", var mode] => report with { RestoreMode = ToChoice<ClusterMode>(mode) },
        ["Users"] => report with { HasUsers = true },
        ["Room", var size, "MiB", var name, ..] when ToBytes(size) is > 0 and long bytes && ToChoice<MemorySource>(name) is { } source =>
            report with { Memory = (bytes, source) },
        ["DiskRoom", var size, "MiB"] => report with { DiskBytes = ToBytes(size) },
        ["Limit", var name, var size, ..] when ToChoice<ReportedLimit>(name) is { } kind && ToNumber(size) is { } bytes =>
            report with { Reached = (kind, bytes) },
        ["DiskFullIn", .. var time] => report with { DiskFullIn = ToTime(time) },
        ["Replica", var first, var second, ..] when (ToChoice<ClusterMode>(first), ToChoice<ReplicaCondition>(second)) is ({ } a, { } b) =>
            report with { Replication = (a, b) },
        ["NoArchive"] => report with { IsArchiveUnhealthy = true },
        ["NotRestored"] => report with { HasUnrestoredBackups = true },
        ["Clock"] => report with { HasWrongClock = true },
        ["SlowLeader"] => report with { IsLeaderSlow = true },
        ["Timings", var sync, var trip, var election, ..] =>
            report with { Timings = new(ToMilliseconds(sync), ToMilliseconds(trip), ToMilliseconds(election)) },
        ["Cut", .. var hashes] => report with { Unreached = new(hashes.Select(ToHash).OfType<ushort>()) },
        [var name, .. var detail] when ToChoice<NodeCondition>(name) is { } kind and not NodeCondition.Ready =>
            report with { Conditions = new(report.Conditions.Append(ToCondition(kind, detail))) },
        _ => report,
    };

    private static ReportedCondition ToCondition(NodeCondition kind, string[] detail) =>
        new(kind) { IsOfClient = detail is ["client"], IsOfWrites = detail is ["writes"], Duration = ToTime(detail) };

    private static RoughTime? ToTime(string[] words) => words is [var count, var unit] && ToNumber(count) is <= int.MaxValue and long number
        ? new RoughTime(number * (unit switch { "h" => 3_600, "min" => 60, _ => 1 }))
        : null;

    private static TValue? ToChoice<TValue>(string name)
        where TValue : struct, Enum => Enum.TryParse<TValue>(name, out var value) && Enum.IsDefined(value) ? value : null;

    private static long? ToBytes(string mebibytes) => ToNumber(mebibytes) is <= int.MaxValue and long number ? number << 20 : null;

    private static long? ToNumber(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var it) ? it : null;

    private static ushort? ToHash(string text) =>
        ushort.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var it) ? it : null;

    private static double? ToMilliseconds(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var it)
            ? ReportedTimings.IfPlausible(it)
            : null;

    private static string Format(double? milliseconds) => milliseconds?.ToString("0.##", CultureInfo.InvariantCulture) ?? "-";
}
