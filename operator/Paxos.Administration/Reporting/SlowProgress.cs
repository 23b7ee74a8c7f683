using System.Diagnostics;

namespace Paxos.Administration.Reporting;

/// <summary>Shows the progress of a step once it takes long.</summary>
public sealed class SlowProgress(IReporter reporter, Func<string> describe) : IDisposable
{
    private readonly IProgressLine line = reporter.StartProgress();
    private readonly Stopwatch clock = Stopwatch.StartNew();

    public void Update()
    {
        if (clock.Elapsed >= line.Interval)
        {
            line.Show(describe());
            clock.Restart();
        }
    }

    public void Dispose() => line.End();
}
