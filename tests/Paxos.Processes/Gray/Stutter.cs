using Paxos.Cli.Local;

namespace Paxos.Processes.Gray;

/// <summary>Stops and continues a process again and again, as a machine does that swaps, until it is disposed.</summary>
internal sealed class Stutter : IAsyncDisposable
{
    private readonly CancellationTokenSource ending = new();
    private readonly Task loop;

    /// <param name="rhythm">For each turn from 0, the milliseconds for which the process stands, and then works.</param>
    public Stutter(int processId, Func<int, (int Pause, int Work)> rhythm) => loop = RunAsync(processId, rhythm);

    public async ValueTask DisposeAsync()
    {
        await ending.CancelAsync();
        await loop;
        ending.Dispose();
    }

    private async Task RunAsync(int processId, Func<int, (int Pause, int Work)> rhythm)
    {
        for (var turn = 0; !ending.IsCancellationRequested; turn++)
        {
            var (pause, work) = rhythm(turn);
            await HoldAsync(processId, ClusterNode.SigStop, pause);
            await HoldAsync(processId, ClusterNode.SigContinue, work);
        }
    }

    private async Task HoldAsync(int processId, int signal, int milliseconds)
    {
        if (!NativeMethods.SendSignal(processId, signal))
        {
            throw new InvalidOperationException($"The process {processId} has ended while it stuttered.");
        }

        await Task.Delay(milliseconds, ending.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
