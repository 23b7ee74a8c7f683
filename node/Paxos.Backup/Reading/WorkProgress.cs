using System.Globalization;
using Paxos.Api.Text;

namespace Paxos.Backup.Reading;

/// <summary>Tracks the progress of a long operation, and formats it with bytes, rate and time remaining.</summary>
/// <param name="report">Is called often, and decides itself when to show <see cref="ToString"/>.</param>
public sealed class WorkProgress(Action<WorkProgress> report)
{
    private string step = string.Empty;
    private string unit = string.Empty;
    private long startedAt;
    private long total;
    private long done;
    private long items;

    public static WorkProgress None => new(_ => { });

    /// <param name="totalBytes">0 if it is not known.</param>
    /// <param name="itemUnit">What is counted beside bytes, such as <c>keys</c>.</param>
    public void Begin(string name, long totalBytes, string itemUnit = "")
    {
        step = name;
        unit = itemUnit;
        startedAt = TimeProvider.System.GetTimestamp();
        total = totalBytes;
        done = 0;
        items = 0;
    }

    public void Add(long bytes, long count = 0)
    {
        done += bytes;
        items += count;
        report(this);
    }

    public override string ToString()
    {
        var elapsed = TimeProvider.System.GetElapsedTime(startedAt);
        var rate = items > 0 ? string.Create(CultureInfo.InvariantCulture, $", {items / elapsed.TotalSeconds:N0} {unit} a second") : "";

        // An estimate from the first bytes would be unreliable.
        var left = done > 0 && done < total && elapsed.TotalSeconds >= 1
            ? $", {DurationText.FormatAge(elapsed * Math.Min(1e6, (total / (double)done) - 1))} left"
            : "";
        var amount = total == 0 ? $"{done / 1_000_000}" : $"{Math.Min(done, total) / 1_000_000} of {total / 1_000_000}";
        return $"{step}: {amount} MB{rate}{left}";
    }
}
