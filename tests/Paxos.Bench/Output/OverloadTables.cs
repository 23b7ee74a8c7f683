using Paxos.Bench.Overload;
using static Paxos.Bench.Output.Table;

namespace Paxos.Bench.Output;

/// <summary>The tables of the parts under memory limits: a column for each system, and ratios to the first in brackets.</summary>
internal static class OverloadTables
{
    public static Table[] Of(Dictionary<string, ListResults> bySystem, OverloadOptions options) =>
    [
        .. bySystem.Values.First().Crowds.Keys.Select(form => OfCrowd(
            Text($"{Lists.Callers} callers list {options.ListMegabytes:#,0} MB {form}"),
            bySystem.ToDictionary(system => system.Key, system => system.Value.Crowds[form]))),
        Compare(
            "lists",
            Text($"one list of {options.ListMegabytes:#,0} MB beside writers: seconds (speed)"),
            bySystem,
            [.. bySystem.Values.First().Times.Keys.Select(TimeRow)]),
    ];

    public static Table Of(Dictionary<string, FloodResult> bySystem, OverloadOptions options) => Compare(
        "flood",
        Text($"{options.FloodWriters:#,0} writers of {Flood.ValueBytes >> 10} KiB on three connections"),
        bySystem,
        ("puts/s", (it, first) => Text($"{it.PutsPerSecond:#,0} ({it.PutsPerSecond / first.PutsPerSecond:0.00})")),
        ("puts failed", (it, _) => Text($"{it.FailedPuts:#,0}")),
        ("polite caller: p50, p99 ms", (it, first) => Latency(it.Polite, first.Polite)),
        ($"leases of {LeaseHolder.Seconds} s lost", (it, _) => $"{it.LostLeases} of {LeaseHolder.Count}"),
        ("most MiB that a process gains, with the history", (it, _) => Text($"{it.GainMebibytes:#,0}")),
        ("processes ended", (it, _) => Names(it.Ended)));

    public static Table Of(Dictionary<string, AbsenceResult> bySystem, OverloadOptions options) => Compare(
        "absence",
        Text($"a learner away for {options.AbsentMegabytes:#,0} MB; acceptors at {Absence.LimitOf("acceptor")} MiB, ")
            + Text($"etcd at {Absence.LimitOf(string.Empty):#,0}"),
        bySystem,
        ("MB written, in seconds", (it, _) => Text($"{it.Megabytes:#,0} in {it.Seconds:0}")),
        ("writes failed", (it, _) => Text($"{it.FailedWrites:#,0}")),
        ("processes ended", (it, _) => Names(it.Ended)),
        ("peak MiB of a process with votes; of any", (it, _) => Text($"{it.VoterPeak:#,0}; {it.OtherPeak:#,0}")),
        ("seconds of each one's restart", (it, _) => string.Join(", ", it.RestartSeconds.Select(Seconds))),
        ("seconds until the absent one has caught up", (it, _) => Seconds(it.CatchUpSeconds)));

    private static Table OfCrowd(string title, Dictionary<string, CrowdResult> bySystem) => Compare(
        "lists",
        title,
        bySystem,
        ("lists received whole", (it, _) => IfServed(it, Text($"{it.Whole} of {it.Lists} in {it.Seconds:0.0} s{Reason(it.Failure)}"))),
        ("most MiB that a process gains", (it, _) => IfServed(it, Text($"{it.GainMebibytes:#,0}"))),
        ("polite caller: p50, p99 ms", (it, first) => IfServed(it, Latency(it.Polite, first.Whole > 0 ? first.Polite : null))),
        ("processes ended", (it, _) => Names(it.Ended)));

    // Where the first system has no stream, its whole list is what a stream replaces.
    private static string Time(string form, ListResults it, ListResults first)
    {
        var own = it.Times[form];
        var other = first.Times[first.Times[form].Failure == Lister.NotServed ? ListForm.Whole.Name : form];
        return own.Failure ?? Text($"{own.Seconds:0.00}{Ratio(other.Seconds / own.Seconds)}");
    }

    private static (string, Func<ListResults, ListResults, string>) TimeRow(string form) => (form, (it, first) => Time(form, it, first));

    private static string IfServed(CrowdResult crowd, string cell) => crowd.Failure == Lister.NotServed ? Lister.NotServed : cell;

    private static string Latency(PoliteResult own, PoliteResult? first) =>
        Text($"{own.MedianMs:#,0}, {own.P99Ms:#,0}{Ratio(own.P99Ms / first?.P99Ms)}; {own.Failed} of {own.Pairs:#,0} failed");

    private static string Ratio(double? ratio) => ratio is null ? string.Empty : Text($" ({ratio:0.00})");

    private static string Reason(string? failure) => failure is null ? string.Empty : $": {failure}";

    private static string Seconds(double? seconds) => seconds is null ? "never" : Text($"{seconds:0.0}");

    private static string Names(IReadOnlyList<string> names) => names.Count == 0 ? "none" : string.Join(", ", names);

    private static Table Compare<T>(
        string section, string title, Dictionary<string, T> bySystem, params (string Title, Func<T, T, string> Cell)[] rows) => new(
        section,
        [title, .. bySystem.Keys],
        rows.Select(row => bySystem.Values.Select(result => row.Cell(result, bySystem.Values.First())).Prepend(row.Title).ToArray()));
}
