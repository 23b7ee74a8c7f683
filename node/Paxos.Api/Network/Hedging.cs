using System.Runtime.ExceptionServices;

namespace Paxos.Api.Network;

/// <summary>
/// Tries several ways to get the same result, so that a slow one costs little: the next attempt starts while the previous ones still run,
/// and the first result counts (as in RFC 8305, "Happy Eyeballs").
/// </summary>
public static class Hedging
{
    /// <param name="RunAsync">Runs the attempt; its token is cancelled when another attempt has succeeded.</param>
    /// <param name="DelayNextAsync">Completes when the next attempt should start.</param>
    public sealed record Attempt<T>(Func<CancellationToken, Task<T>> RunAsync, Func<CancellationToken, Task> DelayNextAsync);

    /// <summary>Returns the first successful result. If all attempts fail, throws the last failure.</summary>
    public static Task<T> FirstResultAsync<T>(IReadOnlyList<Attempt<T>> attempts, CancellationToken cancellationToken) =>
        RaceAsync(attempts, discard: _ => { }, cancellationToken);

    /// <summary>Returns the first connection to any of the targets, and closes those that open later.</summary>
    /// <param name="delay">The time between two attempts, unless one fails sooner.</param>
    /// <param name="isTelling">Chooses the failure to throw if all fail: the first that it accepts, or else the last.</param>
    public static async Task<T> FirstConnectionAsync<TTarget, T>(
        IReadOnlyList<TTarget> targets,
        Func<TTarget, CancellationToken, Task<T>> openAsync,
        TimeSpan delay,
        Func<TTarget, Exception, bool> isTelling,
        CancellationToken cancellationToken)
        where T : IDisposable
    {
        ExceptionDispatchInfo? telling = null;
        var attempts = targets.Select(target => new Attempt<T>(token => AttemptAsync(target, token), token => Task.Delay(delay, token)));
        try
        {
            return await RaceAsync([.. attempts], loser => loser.Dispose(), cancellationToken);
        }
        catch when (telling is not null)
        {
            telling.Throw();
            throw;
        }

        async Task<T> AttemptAsync(TTarget target, CancellationToken token)
        {
            try
            {
                return await openAsync(target, token);
            }
            catch (Exception failure) when (isTelling(target, failure))
            {
                Interlocked.CompareExchange(ref telling, ExceptionDispatchInfo.Capture(failure), null);
                throw;
            }
        }
    }

    private static async Task<T> RaceAsync<T>(IReadOnlyList<Attempt<T>> attempts, Action<T> discard, CancellationToken cancellationToken)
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

            // An attempt may succeed although it was cancelled.
            const TaskContinuationOptions OnSuccess = TaskContinuationOptions.OnlyOnRanToCompletion;
            running.ForEach(loser => loser.ContinueWith(
                late => discard(late.Result), CancellationToken.None, OnSuccess, TaskScheduler.Default));
        }
    }
}
