using Paxos.Protocol.Lifecycle;
using Paxos.Protocol.Store;

namespace Paxos.Protocol.Replicating;

/// <summary>Copies the keys, and then applies the changes of a watch on all keys. The store's revision is the only checkpoint.</summary>
internal sealed class ChangeStream(FeederContext context) : FeederWorker(context, FeederTask.Changes)
{
    private const long StallMillisecondsMin = 5_000;
    private const long StallMillisecondsMax = 60_000;

    // It doubles, because an etcd may need long for the first response from a large history.
    private long stallMilliseconds = StallMillisecondsMin;

    // The source's oldest revision, if the last watch was cancelled because of it.
    private long compactRevision;

    private protected override IEnumerable<FeederCall> Work()
    {
        if (!MayFollow())
        {
            return [Wait(IdleMilliseconds, MayFollow)];
        }

        return State.Stage == ReplicaStage.Copying ? new InitialCopy(Context, this).Run() : RecheckTooLarge().Concat(Follow());
    }

    // A locked standby gets its users first. They protect the newer keys, and could not be copied once a compaction has stopped it.
    private bool MayFollow() => Tenure.MayFollow && (State.Stage != ReplicaStage.Streaming || State.Users != LoginLock.Locked);

    // A replica may stay in this state for days, so its retries must not write the same changes to the log and the archive.
    private IEnumerable<FeederCall> RecheckTooLarge()
    {
        if (Tenure.Problems.GetValueOrDefault(FeederTask.Changes)?.Condition != ReplicaCondition.TooLarge)
        {
            yield break;
        }

        var revision = Context.Revision + 1;
        yield return new OpenSourceWatch(revision);
        for (var deadline = Context.Now.Plus(StallMillisecondsMax); !Context.Now.HasReached(deadline);)
        {
            var read = new ReadSourceChanges();
            yield return read;
            var (changes, isComplete) = read.Result;
            if (Entries.FindTooLarge(changes, Context.Options.EntryBytesMax) is { } large && large.ModRevision == revision)
            {
                yield return Refuse(large);
            }

            if (read.Result.CompactRevision > 0 || (changes is [.., var last] && (isComplete || last.ModRevision > revision)))
            {
                yield break;
            }
        }
    }

    private IEnumerable<FeederCall> Follow()
    {
        // The last applied revision is read again, so that the store notices a source that has rewritten it.
        yield return new OpenSourceWatch(compactRevision == Context.Revision + 1 ? compactRevision : Context.Revision);
        compactRevision = 0;
        var continues = false;
        var heardAt = Context.Now;
        while (State.Fault is null)
        {
            var read = new ReadSourceChanges();
            yield return read;
            compactRevision = read.Result.CompactRevision;
            if (compactRevision > 0)
            {
                yield return compactRevision > Context.Revision + 1 ? Stop(ReplicaCondition.SourceCompacted, compactRevision) : Wait(0);
                yield break;
            }

            var revisionBefore = Context.Revision;
            if (read.Result.Changes.Count > 0)
            {
                foreach (var call in Apply(read.Result, continues))
                {
                    yield return call;
                }

                continues = !read.Result.IsComplete;
                heardAt = Context.Now;
            }

            if (Context.Revision > revisionBefore || Context.Revision >= Tenure.Report.SourceRevision)
            {
                ClearProblem();
                heardAt = Context.Now;
                stallMilliseconds = StallMillisecondsMin;
            }
            else if (Context.Now.Since(heardAt) > stallMilliseconds)
            {
                stallMilliseconds = Math.Min(2 * stallMilliseconds, StallMillisecondsMax);
                yield return Fail(ReplicaCondition.SourceUnreachable, $"the watch has not delivered revision {Context.Revision + 1}");
            }
        }
    }

    private IEnumerable<FeederCall> Apply(SourceChanges read, bool continues)
    {
        if (Entries.FindTooLarge(read.Changes, Context.Options.EntryBytesMax) is not { } large)
        {
            yield return Write(new ApplyChanges(read.Changes, continues, read.IsComplete));
            yield break;
        }

        // The earlier revisions are applied first, so that a forced promotion does not lose them.
        var earlier = read.Changes.TakeWhile(change => change.ModRevision < large.ModRevision).ToList();
        if (earlier.Count > 0)
        {
            yield return Write(new ApplyChanges(earlier, continues, IsComplete: true));
        }

        yield return Refuse(large);
    }

    private Pause Refuse(KeyValue large) => Fail(ReplicaCondition.TooLarge, Entries.DescribeTooLarge(large, Context.Options.EntryBytesMax));
}
