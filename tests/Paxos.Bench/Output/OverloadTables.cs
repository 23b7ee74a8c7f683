using Paxos.Bench.Overload;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The tables of the parts under memory limits, with a column for each system.</summary>
internal static class OverloadTables
{
    private const string Polite = "polite caller: p50 / p99";

    public static Table[] Of(Dictionary<string, ListResults> bySystem, OverloadOptions options) =>
    [
        new(
            [Text($"{Lists.Callers} callers list {options.ListMegabytes:#,0} MB"), "system", "a list takes", "a process gains", Polite],
            from form in bySystem.Values.First().Crowds.Keys
            from system in bySystem
            where system.Value.Crowds[form].Failure != Lister.NotServed
            select CrowdRow(form, system.Key, system.Value.Crowds[form])),
        Compare(
            Text($"one list of {options.ListMegabytes:#,0} MB beside writers: seconds"),
            bySystem,
            [.. bySystem.Values.First().Times.Keys.Select(TimeRow)]),
    ];

    public static Table Of(Dictionary<string, FloodResult> bySystem, OverloadOptions options) => Compare(
        Text($"{options.FloodWriters:#,0} writers of {Flood.ValueBytes >> 10} KiB on three connections"),
        bySystem,
        ("puts a second", it => Text($"{it.PutsPerSecond:#,0}{Failures(it.FailedPuts)}{Exits(it.Ended)}")),
        (Polite, it => Latency(it.Polite)),
        ($"leases of {LeaseHolder.Seconds} s lost, of {LeaseHolder.Count}", it => $"{it.LostLeases}"),
        ("most MiB that a process gains, with the history", it => Text($"{it.GainMebibytes:#,0}")));

    public static Table Of(Dictionary<string, AbsenceResult> bySystem, OverloadOptions options) => Compare(
        Text($"a learner is away while {options.AbsentMegabytes:#,0} MB are written"),
        bySystem,
        ("MB a second", it => Text($"{it.Megabytes / it.Seconds:0}{Failures(it.FailedWrites)}{Exits(it.Ended)}")),
        ("peak MiB of a process with votes", it => Text($"{it.VoterPeak:#,0}")),
        ("peak MiB of any process", it => Text($"{it.OtherPeak:#,0}")),
        ("seconds of the slowest restart", it => Seconds(it.RestartSeconds.Contains(null) ? null : it.RestartSeconds.Max())),
        ("seconds until the absent one has caught up", it => Seconds(it.CatchUpSeconds)));

    private static string[] CrowdRow(string form, string system, CrowdResult crowd) =>
    [
        form,
        system,
        (crowd.Whole == 0 ? "" : Text($"{crowd.Seconds * Lists.Callers / crowd.Whole:0.0} s"))
            + (crowd.Failure is null ? "" : $"{Failures(crowd.Lists - crowd.Whole)}: {crowd.Failure}") + Exits(crowd.Ended),
        Text($"{crowd.GainMebibytes:#,0} MiB"),
        Latency(crowd.Polite),
    ];

    private static (string, Func<ListResults, string>) TimeRow(string form) =>
        (form, it => it.Times[form].Failure ?? Text($"{it.Times[form].Seconds:0.00}"));

    private static string Latency(PoliteResult polite) => Text($"{polite.MedianMs:#,0} / {polite.P99Ms:#,0} ms{Failures(polite.Failed)}");

    private static string Failures(long count) => count == 0 ? "" : Text($"; {count:#,0} failed");

    private static string Exits(IReadOnlyList<string> names) => names.Count == 0 ? "" : $"; {string.Join(", ", names)} exited";

    private static string Seconds(double? seconds) => seconds is null ? "never" : Text($"{seconds:0.0}");

    private static Table Compare<T>(string title, Dictionary<string, T> bySystem, params (string Title, Func<T, string> Cell)[] rows) =>
        new([title, .. bySystem.Keys], rows.Select(row => bySystem.Values.Select(row.Cell).Prepend(row.Title).ToArray()));
}
