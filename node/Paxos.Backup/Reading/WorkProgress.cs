using System.Globalization;
using Paxos.Api.Text;

namespace Paxos.Backup.Reading;

/// <summary>Tracks the progress of a long operation, and formats it with bytes, rate and time remaining.</summary>
/// <param name="report">Is called often, and decides itself when to show <see cref="ToString"/>.</param>
public sealed class WorkProgress(Action<WorkProgress> report)
{
    private string stepName = string.Empty;
    private string unit = string.Empty;
    private long startedAt;
    private long expectedBytes;
    private long doneBytes;
    private long items;

    public static WorkProgress None => new(_ => { });

    /// <param name="totalBytes">0 if it is not known.</param>
    /// <param name="itemUnit">What is counted beside bytes, such as <c>keys</c>.</param>
    public void Begin(string name, long totalBytes, string itemUnit = "")
    {
        stepName = name;
        unit = itemUnit;
        startedAt = TimeProvider.System.GetTimestamp();
        expectedBytes = totalBytes;
        doneBytes = 0;
        items = 0;
    }

    public void Add(long bytes, long count = 0)
    {
        doneBytes += bytes;
        items += count;
        report(this);
    }

    public override string ToString()
    {
        var elapsed = TimeProvider.System.GetElapsedTime(startedAt);
        var rate = items > 0 ? string.Create(CultureInfo.InvariantCulture, $", {items / elapsed.TotalSeconds:N0} {unit} a second") : "";

        // An estimate from the first bytes would be unreliable.
        var timeLeft = doneBytes > 0 && doneBytes < expectedBytes && elapsed.TotalSeconds >= 1
            ? $", {DurationText.FormatAge(elapsed * Math.Min(1e6, (expectedBytes / (double)doneBytes) - 1))} left"
            : "";
        var amount = expectedBytes == 0 ? $"{doneBytes / 1_000_000}"
            : $"{Math.Min(doneBytes, expectedBytes) / 1_000_000} of {expectedBytes / 1_000_000}";
        return $"{stepName}: {amount} MB{rate}{timeLeft}";
    }
}
