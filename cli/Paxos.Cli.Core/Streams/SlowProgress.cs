using System.Diagnostics;

namespace Paxos.Cli.Streams;

/// <summary>Shows the progress of a step once it takes long: twice a second on a terminal, every 10 s in a log.</summary>
internal sealed class SlowProgress(CommandEnvironment environment, Func<string> describe) : IDisposable
{
    private readonly ProgressLine line = new(environment);
    private readonly TimeSpan interval = TimeSpan.FromSeconds(environment.ErrorIsTerminal ? 0.5 : 10);
    private readonly Stopwatch clock = Stopwatch.StartNew();

    public void Update()
    {
        if (clock.Elapsed >= interval)
        {
            line.Show(describe());
            clock.Restart();
        }
    }

    public void Dispose() => line.End();
}
