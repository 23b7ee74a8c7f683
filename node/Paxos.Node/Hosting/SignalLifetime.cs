using System.Runtime.InteropServices;

namespace Paxos.Node.Hosting;

/// <summary>
/// Turns SIGTERM and SIGINT into a request to stop. The host's own lifetime would close the ports first, and with them the streams that
/// the transfer of the leadership needs. A second signal terminates the process at once.
/// </summary>
internal sealed class SignalLifetime : IHostLifetime, IDisposable
{
    private readonly TaskCompletionSource requested = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<PosixSignalRegistration> registrations = [];

    /// <summary>Completes at the first signal.</summary>
    public Task Requested => requested.Task;

    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        registrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal));
        registrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal));
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => registrations.ForEach(registration => registration.Dispose());

    private void OnSignal(PosixSignalContext context) => context.Cancel = requested.TrySetResult();
}
