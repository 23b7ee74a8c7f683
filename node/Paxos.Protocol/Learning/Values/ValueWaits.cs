using Paxos.Protocol.Nodes;
using Paxos.Protocol.Store;
using Paxos.Protocol.Store.Values;

namespace Paxos.Protocol.Learning.Values;

/// <summary>A read, a watch or a batch that waits for values.</summary>
/// <param name="FindNeeds">The values that it would read from files if it ran now.</param>
/// <param name="Run">Runs it.</param>
/// <param name="Fail">Ends it because a value is lost; null for a batch, which waits for as long as it takes.</param>
internal sealed record ValueWait(Func<List<ColdValue>> FindNeeds, Action Run, Action<ValueName>? Fail)
{
    public List<(ValueName Name, byte[] Bytes)> Loaded { get; } = [];

    public long Bytes { get; set; }

    public int Rounds { get; set; }

    /// <summary>Since when it has lacked values that are missing; null if it never has.</summary>
    public Instant? LacksSince { get; set; }
}

/// <summary>
/// Brings the values that some work needs into the cache, and runs it before any of them can leave again. So the event loop does not wait
/// for the disk, however small the cache is.
/// </summary>
internal sealed class ValueWaits(BaseNode node, AppliedState state, ValueReads reads, ValueMender mender)
{
    // A comparison of values decides what is needed next, and so does a write that comes in between.
    private const int RoundsMax = 4;

    private readonly Queue<ValueWait> queued = new();
    private List<ValueWait> lacking = [];
    private long bytes;

    /// <summary>Whether one more read or watch may wait. Beyond that they are dropped, and their client nodes repeat them.</summary>
    public bool HasRoom => queued.Count + lacking.Count < node.Options.WaitingReadsMax;

    /// <summary>Takes work that needs values. It does not run before this returns.</summary>
    public void Add(ValueWait wait, List<ColdValue> needs)
    {
        if (wait.Fail is null || (queued.Count == 0 && bytes < node.Options.Values.QueueBytes))
        {
            Load(wait, needs);
        }
        else
        {
            queued.Enqueue(wait);
        }
    }

    /// <summary>Begins the work that waited for room.</summary>
    public void Flush()
    {
        while (bytes < node.Options.Values.QueueBytes && queued.TryDequeue(out var wait))
        {
            Attempt(wait);
        }
    }

    /// <summary>Looks again at the work that lacks values which other learners must send.</summary>
    public void RetryLacking()
    {
        if (lacking.Count > 0)
        {
            (var waits, lacking) = (lacking, []);
            waits.ForEach(Attempt);
        }
    }

    private void Attempt(ValueWait wait)
    {
        wait.Loaded.ForEach(value => state.Machine.Store.Values.Cache(value.Name, value.Bytes));
        var needs = wait.FindNeeds();
        var missing = needs.Find(value => value.IsMissing);
        if (missing is not null && wait.Fail is not null && mender.IsHopeless)
        {
            Release(wait);
            wait.Fail(missing.Name);
        }
        else if (missing is null && (needs.Count == 0 || wait.Rounds == RoundsMax || wait.Bytes >= ValueLimits.LoadedBytesMax))
        {
            Release(wait);
            wait.Run();
        }
        else
        {
            Load(wait, needs);
        }
    }

    private void Load(ValueWait wait, List<ColdValue> needs)
    {
        if (needs.Exists(value => value.IsMissing))
        {
            Release(wait);
            wait.LacksSince ??= node.Now;
            lacking.Add(wait);
            mender.Hurry(needs.Where(value => value.IsMissing));
            return;
        }

        var wanted = new List<(ValueName Name, ValuePlace Place)>();
        foreach (var value in needs.DistinctBy(value => value.Place.Address).TakeWhile(_ => wait.Bytes < ValueLimits.LoadedBytesMax))
        {
            wanted.Add((value.Name, value.Place));
            (wait.Bytes, bytes) = (wait.Bytes + value.Place.Length, bytes + value.Place.Length);
        }

        wait.Rounds++;
        reads.Read(wanted, values =>
        {
            wait.Loaded.AddRange(wanted.Zip(values, (value, read) => (value.Name, read!)).Where(value => value.Item2 is not null));
            Attempt(wait);
        });
    }

    private void Release(ValueWait wait)
    {
        (bytes, wait.Bytes, wait.Rounds) = (bytes - wait.Bytes, 0, 0);
        wait.Loaded.Clear();
    }
}
