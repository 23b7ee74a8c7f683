namespace Paxos.Replication;

/// <summary>Finds the source's oldest readable revision within bounds. etcd's API does not report it, so reads bisect them.</summary>
internal sealed class OldestRevisionSearch(long low, long high)
{
    /// <summary>After the search: the lowest readable revision, or the upper bound if none below it is readable.</summary>
    public long Found => low;

    // The lower bound is usually readable, so it is tried first.
    public IEnumerable<FeederCall> Run()
    {
        for (var revision = low; low < high; revision = (low + high) / 2)
        {
            var read = new ReadSourceRange(new(Entries.FirstKey, default), revision, Limit: 1);
            yield return read;
            (low, high) = read.Result.IsCompacted ? (revision + 1, high) : (low, revision);
        }
    }
}
