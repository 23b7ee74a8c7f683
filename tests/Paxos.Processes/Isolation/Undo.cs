namespace Paxos.Processes.Isolation;

/// <summary>Removes what a run created on the machine, in the reverse order, however the run ends.</summary>
/// <param name="progress">Reports what could not be removed.</param>
internal sealed class Undo(Progress progress) : IAsyncDisposable
{
    private readonly Stack<(string What, Func<Task> Action)> made = [];

    /// <summary>Records something that was just created.</summary>
    /// <param name="what">For messages.</param>
    /// <param name="action">Removes it.</param>
    public void Add(string what, Func<Task> action) => made.Push((what, action));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        while (made.TryPop(out var next))
        {
            try
            {
                await next.Action();
            }
            catch (Exception failure)
                when (failure is InvalidOperationException or TimeoutException or IOException or UnauthorizedAccessException)
            {
                progress.Say($"Left behind: {next.What}: {failure.Message}");
            }
        }
    }
}
