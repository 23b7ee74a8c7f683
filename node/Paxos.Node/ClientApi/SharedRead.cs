namespace Paxos.Node.ClientApi;

/// <summary>
/// Lets concurrent callers share a read. Each gets the result of one that began after it asked, so it sees all that its own would have
/// seen. One read runs at a time, and all who ask meanwhile share the next. Thread-safe.
/// </summary>
/// <param name="read">It must end by itself, because no single caller may cancel it.</param>
internal sealed class SharedRead<T>(Func<Task<T>> read)
{
    private readonly Lock gate = new();
    private TaskCompletionSource<T>? next;
    private bool isRunning;

    public Task<T> ReadAsync(CancellationToken cancellationToken)
    {
        Task<T> result;
        bool isFirst;
        lock (gate)
        {
            result = (next ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
            (isFirst, isRunning) = (!isRunning, true);
        }

        if (isFirst)
        {
            // It cannot fail: each read's exception goes to that read's callers.
            _ = RunAsync();
        }

        return result.WaitAsync(cancellationToken);
    }

    private async Task RunAsync()
    {
        while (TakeNext() is { } waiting)
        {
            var reading = BeginAsync();
            await ((Task)reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            waiting.SetFromTask(reading);
        }

        async Task<T> BeginAsync() => await read();
    }

    private TaskCompletionSource<T>? TakeNext()
    {
        lock (gate)
        {
            (var waiting, next) = (next, null);
            isRunning = waiting is not null;
            return waiting;
        }
    }
}
