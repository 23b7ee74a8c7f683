using Paxos.Backup.Format;

namespace Paxos.Backup.Reading;

/// <summary>Prefetches archive objects during a restore: an idle day has thousands of small log segments, each a round trip.</summary>
internal static class Prefetch
{
    private const int ObjectsMax = 8;
    private const long BytesMax = 16 << 20;

    /// <summary>Like <c>Select</c>, in order. No read is in progress once the enumeration has ended.</summary>
    public static IEnumerable<TResult> ReadAhead<TName, TResult>(
        this ClusterArchive archive, IEnumerable<TName> names, Func<TName, long> sizeOf, Func<TName, TResult> read) =>
        archive.IsThreadSafe ? ReadAhead(names, sizeOf, read) : names.Select(read);

    private static IEnumerable<TResult> ReadAhead<TName, TResult>(
        IEnumerable<TName> names, Func<TName, long> sizeOf, Func<TName, TResult> read)
    {
        var reads = new Queue<(Task<TResult> Result, long Bytes)>();
        using var unread = names.GetEnumerator();
        try
        {
            while (true)
            {
                while (reads.Count < ObjectsMax && reads.Sum(it => it.Bytes) < BytesMax && unread.MoveNext() && unread.Current is var name)
                {
                    // Uses a dedicated thread: a node's thread pool may have only one, which the S3 SDK's continuations need.
                    reads.Enqueue((Task.Factory.StartNew(
                        () => read(name), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default), sizeOf(name)));
                }

                if (!reads.TryDequeue(out var next))
                {
                    yield break;
                }

                yield return next.Result.GetAwaiter().GetResult();
            }
        }
        finally
        {
            Task.WhenAll(reads.Select(Task (it) => it.Result))
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        }
    }
}
