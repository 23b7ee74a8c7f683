using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>A read, a watch or a batch that waits for values to be loaded from disk.</summary>
/// <param name="FindUncached">The values that it would read from files if it ran now.</param>
/// <param name="Run">Executes the operation.</param>
/// <param name="Fail">Fails the operation because a value is lost; null for a batch, which waits indefinitely.</param>
internal sealed record PrefetchRequest(Func<List<ColdValue>> FindUncached, Action Run, Action<ValueName>? Fail)
{
    public List<(ValueName Name, byte[] Bytes)> Loaded { get; } = [];

    public long Bytes { get; set; }

    public int Rounds { get; set; }

    /// <summary>When it first needed a missing value; null if it never has.</summary>
    public Instant? MissingSince { get; set; }
}

/// <summary>
/// Loads the values that an operation needs into the cache, and runs it before they can be evicted. So the event loop does not block on the
/// disk, however small the cache is. A "cold" value is one that is not cached; its "place" is its location in a value file.
/// </summary>
internal sealed class ValuePrefetcher(BaseNode node, AppliedState state, ValueReads reads, ValueRepair repair)
{
    // Several rounds may be needed: a value comparison or a concurrent write can change which values the operation reads.
    private const int RoundsMax = 4;

    private readonly Queue<PrefetchRequest> queued = new();
    private List<PrefetchRequest> blocked = [];
    private long bytes;

    /// <summary>Whether one more read or watch may be queued. Otherwise it is dropped, and the client node retries.</summary>
    public bool HasCapacity => queued.Count + blocked.Count < node.Options.WaitingReadsMax;

    /// <summary>Queues an operation that needs values. It never runs before this call returns.</summary>
    public void Add(PrefetchRequest request, List<ColdValue> needs)
    {
        if (request.Fail is null || (queued.Count == 0 && bytes < node.Options.Values.QueueBytes))
        {
            Load(request, needs);
        }
        else
        {
            queued.Enqueue(request);
        }
    }

    /// <summary>Starts queued operations while the memory limit allows.</summary>
    public void Flush()
    {
        while (bytes < node.Options.Values.QueueBytes && queued.TryDequeue(out var request))
        {
            Attempt(request);
        }
    }

    /// <summary>Retries the operations that wait for values from other learners.</summary>
    public void RetryMissing()
    {
        if (blocked.Count > 0)
        {
            var requests = blocked;
            blocked = [];
            requests.ForEach(Attempt);
        }
    }

    private void Attempt(PrefetchRequest request)
    {
        request.Loaded.ForEach(value => state.Machine.Store.Values.Cache(value.Name, value.Bytes));
        var needs = request.FindUncached();
        var missing = needs.Find(value => value.IsMissing);
        if (missing is not null && request.Fail is not null && repair.IsUnrecoverable)
        {
            Release(request);
            request.Fail(missing.Name);
        }
        else if (missing is null && (needs.Count == 0 || request.Rounds == RoundsMax || request.Bytes >= ValueLimits.LoadedBytesMax))
        {
            Release(request);
            request.Run();
        }
        else
        {
            Load(request, needs);
        }
    }

    private void Load(PrefetchRequest request, List<ColdValue> needs)
    {
        if (needs.Exists(value => value.IsMissing))
        {
            Release(request);
            request.MissingSince ??= node.Now;
            blocked.Add(request);
            repair.Prioritize(needs.Where(value => value.IsMissing));
            return;
        }

        var wanted = new List<(ValueName Name, ValuePlace Place)>();
        foreach (var value in needs.DistinctBy(value => value.Place.Address).TakeWhile(_ => request.Bytes < ValueLimits.LoadedBytesMax))
        {
            wanted.Add((value.Name, value.Place));
            request.Bytes += value.Place.Length;
            bytes += value.Place.Length;
        }

        request.Rounds++;
        reads.Read(wanted, values =>
        {
            request.Loaded.AddRange(wanted.Zip(values, (value, read) => (value.Name, read!)).Where(value => value.Item2 is not null));
            Attempt(request);
        });
    }

    private void Release(PrefetchRequest request)
    {
        bytes -= request.Bytes;
        request.Bytes = 0;
        request.Rounds = 0;
        request.Loaded.Clear();
    }
}
