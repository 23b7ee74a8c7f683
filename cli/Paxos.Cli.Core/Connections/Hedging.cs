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

    /// <summary>Returns the first result; throws the last failure where there is none.</summary>
    public static async Task<T> FirstResultAsync<T>(IReadOnlyList<Attempt<T>> attempts, CancellationToken cancellationToken)
    {
        using var decided = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = new List<Task<T>>();
        try
        {
            for (var next = 0; ; next++)
            {
                running.Add(attempts[next].RunAsync(decided.Token));
                var isLast = next == attempts.Count - 1;
                Task[] delay = isLast ? [] : [attempts[next].DelayNextAsync(decided.Token)];
                do
                {
                    if (await Task.WhenAny([.. delay, .. running]) is Task<T> ended && running.Remove(ended)
                        && (ended.IsCompletedSuccessfully || cancellationToken.IsCancellationRequested || (isLast && running.Count == 0)))
                    {
                        return await ended;
                    }
                }
                while (isLast);
            }
        }
        finally
        {
            await decided.CancelAsync();
        }
    }
}
