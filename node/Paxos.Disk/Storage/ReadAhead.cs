namespace Paxos.Disk.Storage;

/// <summary>Prefetches on a second core during recovery: reading and hashing do not depend on the state being rebuilt.</summary>
public static class ReadAhead
{
    /// <summary>
    /// Like <c>Select</c>, but the next result is made on another thread while the caller uses the present one. One call of
    /// <paramref name="prepare"/> runs at a time, and none after the enumeration has ended. Its exception is thrown in place of its result.
    /// </summary>
    public static IEnumerable<TResult> SelectAhead<TItem, TResult>(this IEnumerable<TItem> items, Func<TItem, TResult> prepare)
    {
        using var enumerator = items.GetEnumerator();
        var next = BeginNext();
        try
        {
            while (next is not null)
            {
                // Startup is synchronous, so blocking is harmless.
                var result = next.GetAwaiter().GetResult();
                next = BeginNext();
                yield return result;
            }
        }
        finally
        {
            // Wait for the prefetch in flight, because a caller that stops early may then close the file that it reads.
            ((Task?)next)?.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }

        Task<TResult>? BeginNext() => enumerator.MoveNext() && enumerator.Current is var item ? Task.Run(() => prepare(item)) : null;
    }
}
