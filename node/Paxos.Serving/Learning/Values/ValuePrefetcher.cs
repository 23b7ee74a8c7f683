using Paxos.Primitives;
using Paxos.Store;
using Paxos.Store.Values;

namespace Paxos.Serving.Learning.Values;

/// <summary>A read, a watch or a batch that waits for values to be loaded from disk.</summary>
/// <param name="FindUncached">The values that it would read from files if it ran now.</param>
/// <param name="Run">Executes the operation.</param>
/// <param name="Fail">Fails the operation because a value is lost; null for a batch, which waits indefinitely.</param>
internal sealed record PrefetchRequest(Func<List<ColdValue>> FindUncached, Action Run, Action<ValueName>? Fail)
{
    public List<(ValueName Name, byte[] Bytes)> Loaded { get; } = [];

    public long Bytes { get; set; }

    /// <summary>How many times values were loaded for it.</summary>
    public int Rounds { get; set; }

    /// <summary>When it first needed a missing value (one that must be fetched from another learner); null if it never has.</summary>
    public Instant? MissingSince { get; set; }
}

/// <summary>
/// Loads the values that an operation needs into the cache, and runs it before they can be evicted. So the event loop does not block on the
/// disk, however small the cache is. A "cold" value is one that is not cached; its "place" is its location in a value file.
/// </summary>
internal sealed class ValuePrefetcher(ServingNode node, AppliedState state, ValueReads reads, ValueRepair repair)
{
    // Several rounds may be needed: a value comparison or a concurrent write can change which values the operation reads.
    private const int RoundsMax = 4;

    private readonly Queue<PrefetchRequest> queued = new();
    private List<PrefetchRequest> awaitingRepair = [];
    private long reservedBytes;

    /// <summary>Whether one more read or watch may be queued. Otherwise it is dropped, and the client node retries.</summary>
    public bool HasCapacity => queued.Count + awaitingRepair.Count < node.Options.WaitingReadsMax;

    /// <summary>Queues an operation that needs values. It never runs before this call returns.</summary>
    public void Add(PrefetchRequest request, List<ColdValue> uncached)
    {
        // A batch (which has no Fail callback) bypasses the queue and the memory limit.
        if (request.Fail is null || (queued.Count == 0 && reservedBytes < node.Options.Values.QueueBytes))
        {
            Load(request, uncached);
        }
        else
        {
            queued.Enqueue(request);
        }
    }

    /// <summary>Starts queued operations while the memory limit allows. They are older than deferred reads, and go first.</summary>
    public void Flush()
    {
        while (reservedBytes < node.Options.Values.QueueBytes && !state.Reads.IsSpent && queued.TryDequeue(out var request))
        {
            state.Reads.Run(request, RunOrLoadNow);
        }
    }

    /// <summary>Retries the operations that wait for values from other learners.</summary>
    public void RetryMissing()
    {
        if (awaitingRepair.Count > 0)
        {
            var requests = awaitingRepair;
            awaitingRepair = [];
            requests.ForEach(RunOrLoad);
        }
    }

    private void RunOrLoad(PrefetchRequest request)
    {
        if (request.Fail is null)
        {
            RunOrLoadNow(request);
        }
        else if (state.Reads.IsBusy)
        {
            state.Reads.Defer(() => RunOrLoadNow(request));
        }
        else
        {
            state.Reads.Run(request, RunOrLoadNow);
        }
    }

    private void RunOrLoadNow(PrefetchRequest request)
    {
        request.Loaded.ForEach(value => state.Machine.Store.Values.Cache(value.Name, value.Bytes));
        var uncached = request.FindUncached();
        var missing = uncached.Find(value => value.IsMissing);
        if (missing is not null && request.Fail is not null && repair.IsUnrecoverable)
        {
            Release(request);
            request.Fail(missing.Name);
        }
        else if (missing is null && (uncached.Count == 0 || request.Rounds == RoundsMax || request.Bytes >= ValueLimits.LoadedBytesMax))
        {
            Release(request);
            request.Run();
        }
        else
        {
            Load(request, uncached);
        }
    }

    private void Load(PrefetchRequest request, List<ColdValue> uncached)
    {
        if (uncached.Exists(value => value.IsMissing))
        {
            Release(request);
            request.MissingSince ??= node.Now;
            awaitingRepair.Add(request);
            repair.Prioritize(uncached.Where(value => value.IsMissing));
            return;
        }

        var toRead = new List<(ValueName Name, ValuePlace Place)>();
        foreach (var value in uncached.DistinctBy(value => value.Place.Address).TakeWhile(_ => request.Bytes < ValueLimits.LoadedBytesMax))
        {
            toRead.Add((value.Name, value.Place));
            request.Bytes += value.Place.Length;
            reservedBytes += value.Place.Length;
        }

        request.Rounds++;
        reads.Read(toRead, values =>
        {
            request.Loaded.AddRange(toRead.Zip(values, (value, read) => (value.Name, read!)).Where(value => value.Item2 is not null));
            RunOrLoad(request);
        });
    }

    private void Release(PrefetchRequest request)
    {
        reservedBytes -= request.Bytes;
        request.Bytes = 0;
        request.Rounds = 0;
        request.Loaded.Clear();
    }
}
