using System.Text.Json;
using System.Text.Json.Serialization;
using Paxos.Bench.Output;
using Paxos.Processes;
using Paxos.Processes.Plotting;

namespace Paxos.Bench;

/// <summary>Measures the parts that were asked for, and reports each as soon as it is done.</summary>
internal static class Benchmark
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new JsonStringEnumConverter() },
    };

    /// <returns>Whether every goal is reached.</returns>
    public static async Task<bool> RunAsync(BenchArguments arguments, TextWriter output, TextWriter progress)
    {
        var parts = new Parts(arguments, progress);
        var missesGoal = false;
        Directory.CreateDirectory(arguments.Output);
        var manual = arguments.WritesManual ? new Manual(Programs.FindRoot()) : null;
        manual?.Begin(arguments.Parts, $"{Machine.Describe()}{await parts.DescribePeersAsync("loads")}");
        foreach (var part in arguments.Parts)
        {
            await progress.WriteLineAsync($"Measuring: {part}.");
            var command = string.Join(' ', ["Paxos.Bench", part, .. arguments.Method]);
            var method = $"`{command}` on {Machine.Describe()}{await parts.DescribePeersAsync(part)}.";
            var report = await parts.MeasureAsync(part);
            await output.WriteLineAsync($"{method}\n\n{string.Join('\n', report.Tables.Select(table => table.ToMarkdown()))}");
            foreach (var figure in report.Missed)
            {
                missesGoal = true;
                await output.WriteLineAsync($"Missed: {figure.Name} should be {figure.Goal}.\n");
            }

            var file = Path.Combine(arguments.Output, part);
            await File.WriteAllTextAsync($"{file}.json", JsonSerializer.Serialize(new { method, report.Samples }, Json));
            if (report.Panels.Count > 0)
            {
                await File.WriteAllTextAsync($"{file}.svg", new Plot(report.Panels).Draw());
            }

            manual?.Write(part, report, command);
        }

        return !missesGoal;
    }
}
