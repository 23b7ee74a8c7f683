using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Compares one page key by key, for <c>paxosctl replica compare</c>. Any client node can run it.</summary>
public sealed class PageComparison(FeederOptions options, ReadOnlyMemory<byte> from)
{
    // A call must end within its deadline at a distant source too.
    private const int ReadsMax = 8;

    /// <summary>The first key of the next page; empty after the last.</summary>
    public ReadOnlyMemory<byte> Next { get; private set; }

    /// <summary>How many of the replica's keys were compared.</summary>
    public long Keys { get; private set; }

    /// <summary>The replica's revision.</summary>
    public long Revision { get; private set; }

    /// <summary>The revision at which the source was read: its newest if it lacks the replica's. Later changes are no difference.</summary>
    public long SourceRevision { get; private set; }

    /// <summary>The first key that differs; null if none does.</summary>
    public KeyPair? Difference { get; private set; }

    /// <summary>The calls. The host must stop at one that has a failure.</summary>
    public IEnumerable<FeederCall> Run()
    {
        var own = new StoreCall(new ReadKeySummaries(from, options.PageKeys));
        yield return own;
        var page = own.Result.Summaries!;
        var probe = new ProbeSource();
        yield return probe;
        Revision = own.Result.Revision;
        var count = new ReadSourceRange(new(from, page.RangeEnd), Math.Min(Revision, probe.Result.Revision), 0) { HasCountOnly = true };
        yield return count;
        SourceRevision = count.Result.IsCompacted ? probe.Result.Revision : count.Revision;
        var isSizeKnown = SourceRevision == Revision && count.Result.Count == page.Keys.Count;
        var whole = new ReadSourceRange(count.Range, SourceRevision, options.PageKeys);
        foreach (var call in Compare(page, new SourcePager(options, whole, isSizeKnown ? null : new SourceSizes(options, Revision))))
        {
            yield return call;
        }

        // The status must not call the replica healthy any longer.
        if (Difference is not null && own.Result.State is { Mode: ClusterMode.Standby, Fault: null } state)
        {
            yield return new StoreCall(new StopReplication(new(ReplicaCondition.Diverged, Revision)) { Epoch = state.Epoch });
        }
    }

    private IEnumerable<FeederCall> Compare(SummaryPage own, SourcePager pager)
    {
        for (var reads = 0; reads < ReadsMax && !pager.IsDone && Difference is null; reads++)
        {
            var read = pager.Next();
            yield return read;
            if (read.Result.IsCompacted)
            {
                break;
            }

            if (!pager.TryAdvance(read))
            {
                continue;
            }

            if (read.Result.IsTooLarge)
            {
                yield return new Pause(0, () => true) { Failure = Entries.FindProblem(read.Result, options) };
            }

            foreach (var pair in KeyPair.Join(own, read).TakeWhile(_ => Difference is null))
            {
                Keys += pair.Own is null ? 0 : 1;
                Difference = pair.Conflicts(Revision, isSourceLater: SourceRevision > Revision) ? pair : null;
            }
        }

        Next = pager.IsDone ? own.Next : pager.From;
    }
}
