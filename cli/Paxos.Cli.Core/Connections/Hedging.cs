namespace Paxos.Cli.Connections;

/// <summary>
/// Tries several ways to get the same result, so that a slow one costs little: the next attempt starts while the previous ones still run,
/// and the first result counts (as in RFC 8305, "Happy Eyeballs").
/// </summary>
internal static class Hedging
{
    /// <param name="RunAsync">Runs the attempt; its token is cancelled when another attempt has succeeded.</param>
    /// <param name="DelayNextAsync">Completes when the next attempt should start.</param>
    public sealed record Attempt<T>(Func<CancellationToken, Task<T>> RunAsync, Func<CancellationToken, Task> DelayNextAsync);

    /// <summary>Returns the first successful result. If all attempts fail, throws the last failure.</summary>
    public static async Task<T> FirstResultAsync<T>(IReadOnlyList<Attempt<T>> attempts, CancellationToken cancellationToken)
    {
        using var cancelAttempts = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = new List<Task<T>>();
        try
        {
            for (var index = 0; ; index++)
            {
                running.Add(attempts[index].RunAsync(cancelAttempts.Token));
                // The next attempt starts when the delay ends or a running attempt fails. After the last one has started, the inner loop
                // waits until one succeeds or all have failed.
                var isLastAttempt = index == attempts.Count - 1;
                Task[] nextDelay = isLastAttempt ? [] : [attempts[index].DelayNextAsync(cancelAttempts.Token)];
                do
                {
                    if (await Task.WhenAny([.. nextDelay, .. running]) is Task<T> finished && running.Remove(finished)
                        && (finished.IsCompletedSuccessfully || cancellationToken.IsCancellationRequested
                            || (isLastAttempt && running.Count == 0)))
                    {
                        return await finished;
                    }
                }
                while (isLastAttempt);
            }
        }
        finally
        {
            await cancelAttempts.CancelAsync();
        }
    }
}
