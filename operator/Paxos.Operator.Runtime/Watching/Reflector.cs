using k8s;
using k8s.Models;
using Microsoft.Extensions.Logging;
using Paxos.Kubernetes;
using Paxos.Operator.Runtime.Client;

namespace Paxos.Operator.Runtime.Watching;

/// <summary>The non-generic interface of a reflector, which keeps a cache of one Kubernetes kind up to date, as in client-go.</summary>
internal interface IReflector
{
    /// <summary>Plural and group of the kind.</summary>
    public string Resource { get; }

    /// <summary>The number of objects in its store.</summary>
    public int Count { get; }

    /// <summary>Completes after the first list.</summary>
    public Task Listed { get; }

    /// <summary>The time since the last list, or since the start when there was none.</summary>
    public TimeSpan ListAge { get; }

    /// <summary>Lists and watches until it is cancelled.</summary>
    public Task RunAsync(CancellationToken cancellationToken);
}

/// <summary>
/// Keeps a store equal to the server: it lists, watches from the list's version, and lists again whenever the watch ends. So a change that
/// a watch missed is found at the next list. Where only some namespaces are watched, each has its own list and watch, because the
/// operator's account may have no rights beyond them.
/// </summary>
internal sealed partial class Reflector<TEntity>(
    KubernetesClient client,
    ListLock listLock,
    OperatorSettings settings,
    OperatorMetrics metrics,
    TimeProvider time,
    ILogger<Reflector<TEntity>> logger,
    string? labelSelector,
    Action<TEntity>? trim) : IReflector
    where TEntity : class, IKubernetesObject<V1ObjectMeta>
{
    private readonly IReadOnlyList<WatchedNamespace> namespaces = settings.WatchedNamespaces.Count == 0
        ? [new WatchedNamespace(null, time)]
        : [.. settings.WatchedNamespaces.Distinct(StringComparer.Ordinal).Select(name => new WatchedNamespace(name, time))];

    public EntityStore<TEntity> Store { get; } = new();

    public string Resource { get; } = EntityType.Of<TEntity>().Resource;

    public int Count => Store.Count;

    public Task Listed => Task.WhenAll(namespaces.Select(watched => watched.Listed));

    public TimeSpan ListAge => namespaces.Max(watched => watched.ListAge);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // These tasks only end by a failure, and the first failure stops the operator.
        await await Task.WhenAny(namespaces.Select(watched => RunAsync(watched, cancellationToken)));
    }

    private async Task RunAsync(WatchedNamespace watched, CancellationToken cancellationToken)
    {
        var backoff = new Backoff(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(30));
        var failures = 0;
        while (true)
        {
            var started = time.GetTimestamp();
            var reason = "ended";
            try
            {
                await WatchAsync(watched, await ListAsync(watched, cancellationToken), cancellationToken);
            }
            catch (ApiServerException e)
            {
                reason = e.IsExpired ? "expired" : "failed";
                LogFailed(Resource, e.Message);
            }

            metrics.RecordWatchEnd(Resource, reason);

            // A watch that lasted resets the failure count. Without the delay, watches that end at once would become a busy loop.
            failures = time.GetElapsedTime(started) > backoff.Max ? 0 : failures + 1;
            if (failures > 0)
            {
                await Task.Delay(backoff.After(failures, Random.Shared.NextDouble()), time, cancellationToken);
            }
        }
    }

    private async Task<string> ListAsync(WatchedNamespace watched, CancellationToken cancellationToken)
    {
        var list = await listLock.RunAsync(
            () => client.ListAsync<TEntity>(watched.Name, labelSelector, TrimOrReuse, cancellationToken), cancellationToken);
        Store.Replace(list.Items, watched.Name);
        watched.RecordList();
        return list.Version;
    }

    private async Task WatchAsync(WatchedNamespace watched, string version, CancellationToken cancellationToken)
    {
        await foreach (var change in client.WatchAsync<TEntity>(watched.Name, labelSelector, version, cancellationToken))
        {
            metrics.RecordWatchEvent(Resource);
            switch (change.Kind)
            {
                case WatchChangeKind.Modified:
                    Store.Put(TrimOrReuse(change.Entity));
                    break;
                case WatchChangeKind.Deleted:
                    Store.Remove(ObjectKey.Of(change.Entity));
                    break;
                case WatchChangeKind.Bookmark:
                    // The next list begins at the newest version anyway. A bookmark only resets the watchdog.
                    break;
            }
        }
    }

    // An unchanged object stays the same instance. Otherwise each list would need as much memory as the whole cache for a while.
    private TEntity TrimOrReuse(TEntity entity)
    {
        if (Store.Find(ObjectKey.Of(entity)) is { } cached && cached.Metadata.ResourceVersion == entity.Metadata.ResourceVersion)
        {
            return cached;
        }

        // managedFields doubles an object's size, so it is dropped unless the controller supplies its own trim function.
        if (trim is null)
        {
            entity.Metadata.ManagedFields = null;
        }
        else
        {
            trim(entity);
        }

        return entity;
    }

    [LoggerMessage(3101, LogLevel.Warning, "The watch of {Resource} ended: {Why}")]
    private partial void LogFailed(string resource, string why);
}

/// <summary>Tracks when a namespace was last listed.</summary>
/// <param name="name">The namespace; null for all.</param>
internal sealed class WatchedNamespace(string? name, TimeProvider time)
{
    private readonly TaskCompletionSource listed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long listedAt = time.GetTimestamp();

    public string? Name { get; } = name;

    public Task Listed => listed.Task;

    public TimeSpan ListAge => time.GetElapsedTime(Volatile.Read(ref listedAt));

    public void RecordList()
    {
        Volatile.Write(ref listedAt, time.GetTimestamp());
        listed.TrySetResult();
    }
}

/// <summary>
/// Allows one list at a time. A list briefly needs much memory, and the server ends the watches of all kinds at about the same time.
/// </summary>
internal sealed class ListLock : IDisposable
{
    private readonly SemaphoreSlim semaphore = new(1);

    public async Task<TList> RunAsync<TList>(Func<Task<TList>> list, CancellationToken cancellationToken)
    {
        await semaphore.WaitAsync(cancellationToken);
        try
        {
            return await list();
        }
        finally
        {
            semaphore.Release();
        }
    }

    public void Dispose() => semaphore.Dispose();
}
