using Paxos.Bench.Overload;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The tables of the parts under memory limits, with a column for each system.</summary>
internal static class OverloadTables
{
    public static Table[] Of(Dictionary<string, ListResults> bySystem, OverloadOptions options) =>
    [
        .. bySystem.Values.First().Crowds.Keys.Select(form => OfCrowd(
            Text($"{Lists.Callers} callers list {options.ListMegabytes:#,0} MB {form}"),
            bySystem.ToDictionary(system => system.Key, system => system.Value.Crowds[form]))),
        Compare(
            "lists",
            Text($"one list of {options.ListMegabytes:#,0} MB beside writers: seconds"),
            bySystem,
            [.. bySystem.Values.First().Times.Keys.Select(TimeRow)]),
    ];

    public static Table Of(Dictionary<string, FloodResult> bySystem, OverloadOptions options) => Compare(
        "flood",
        Text($"{options.FloodWriters:#,0} writers of {Flood.ValueBytes >> 10} KiB on three connections"),
        bySystem,
        [
            ("puts/s", it => Text($"{it.PutsPerSecond:#,0}")),
            ("puts failed", it => Text($"{it.FailedPuts:#,0}")),
            .. PoliteRows<FloodResult>(it => it.Polite),
            ($"leases of {LeaseHolder.Seconds} s lost", it => $"{it.LostLeases}"),
            ("leases held", _ => $"{LeaseHolder.Count}"),
            ("most MiB that a process gains, with the history", it => Text($"{it.GainMebibytes:#,0}")),
            ("processes that exited", it => Names(it.Ended)),
        ]);

    public static Table Of(Dictionary<string, AbsenceResult> bySystem, OverloadOptions options) => Compare(
        "absence",
        Text($"a learner away for {options.AbsentMegabytes:#,0} MB; acceptors at {Absence.LimitOf("acceptor")} MiB, ")
            + Text($"etcd at {Absence.LimitOf(string.Empty):#,0}"),
        bySystem,
        ("MB written", it => Text($"{it.Megabytes:#,0}")),
        ("seconds", it => Text($"{it.Seconds:0}")),
        ("writes failed", it => Text($"{it.FailedWrites:#,0}")),
        ("processes that exited", it => Names(it.Ended)),
        ("peak MiB of a process with votes", it => Text($"{it.VoterPeak:#,0}")),
        ("peak MiB of any process", it => Text($"{it.OtherPeak:#,0}")),
        ("seconds of the fastest restart", it => Seconds(it.RestartSeconds.Min())),
        ("seconds of the slowest restart", it => Seconds(it.RestartSeconds.Contains(null) ? null : it.RestartSeconds.Max())),
        ("seconds until the absent one has caught up", it => Seconds(it.CatchUpSeconds)));

    private static Table OfCrowd(string title, Dictionary<string, CrowdResult> bySystem) => Compare(
        "lists",
        title,
        bySystem,
        [
            IfServed(("lists completed", it => Text($"{it.Whole}{Reason(it.Failure)}"))),
            IfServed(("lists started", it => Text($"{it.Lists}"))),
            IfServed(("seconds", it => Text($"{it.Seconds:0.0}"))),
            IfServed(("most MiB that a process gains", it => Text($"{it.GainMebibytes:#,0}"))),
            .. PoliteRows<CrowdResult>(it => it.Polite).Select(IfServed),
            ("processes that exited", it => Names(it.Ended)),
        ]);

    private static (string, Func<ListResults, string>) TimeRow(string form) =>
        (form, it => it.Times[form].Failure ?? Text($"{it.Times[form].Seconds:0.00}"));

    private static (string, Func<CrowdResult, string>) IfServed((string Title, Func<CrowdResult, string> Cell) row) =>
        (row.Title, crowd => crowd.Failure == Lister.NotServed ? Lister.NotServed : row.Cell(crowd));

    private static (string, Func<T, string>)[] PoliteRows<T>(Func<T, PoliteResult> polite) =>
    [
        ("polite caller: p50 ms", it => Text($"{polite(it).MedianMs:#,0}")),
        ("… p99 ms", it => Text($"{polite(it).P99Ms:#,0}")),
        ("… failed", it => Text($"{polite(it).Failed:#,0}")),
        ("… attempts", it => Text($"{polite(it).Pairs:#,0}")),
    ];

    private static string Reason(string? failure) => failure is null ? string.Empty : $": {failure}";

    private static string Seconds(double? seconds) => seconds is null ? "never" : Text($"{seconds:0.0}");

    private static string Names(IReadOnlyList<string> names) => names.Count == 0 ? "none" : string.Join(", ", names);

    private static Table Compare<T>(
        string section, string title, Dictionary<string, T> bySystem, params (string Title, Func<T, string> Cell)[] rows) => new(
        section,
        [title, .. bySystem.Keys],
        rows.Select(row => bySystem.Values.Select(row.Cell).Prepend(row.Title).ToArray()));
}
