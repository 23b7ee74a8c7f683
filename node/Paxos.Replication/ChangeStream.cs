using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>Copies the keys, and then applies the changes of a watch on all keys. The store's revision is the only checkpoint.</summary>
internal sealed class ChangeStream(FeederContext context) : FeederWorker(context, FeederTask.Changes)
{
    private const long StallMillisecondsMin = 5_000;
    private const long StallMillisecondsMax = 60_000;

    // It doubles, because an etcd may need long for the first response from a large history.
    private long stallMilliseconds = StallMillisecondsMin;

    // The source's oldest revision, if the last watch was cancelled because of it.
    private long compactRevision;

    // It outlives failures, so that a retry does not survey the source again.
    private InitialCopy? copy;
    private bool isChained;

    // A locked standby gets its users first. They protect the newer keys, and could not be copied once a compaction has stopped it.
    private bool AwaitsUsers => State is { Stage: ReplicaStage.Streaming, IsLocked: true };

    private protected override IEnumerable<FeederCall> Work()
    {
        if (!Tenure.IsInContact)
        {
            return [Wait(IdleMilliseconds, () => Tenure.IsInContact)];
        }

        isChained = CollapsedChanges.MayComeFrom(Tenure.Probe!, Context.ClusterId);
        copy = State.Stage == ReplicaStage.Copying ? copy ?? new InitialCopy(Context, this) : null;
        return copy?.Run() ?? CheckAndFollow(Tenure.Breaks);
    }

    private IEnumerable<FeederCall> CheckAndFollow(long breaks)
    {
        var learners = Tenure.Probe!.Learners;
        var history = new HistoryCheck(Context, this);
        foreach (var call in history.Run())
        {
            yield return call;
        }

        if (!history.HasPassed)
        {
            // If the check has found a restore, the store keeps that fault.
            yield return Stop(ReplicaCondition.SourceCompacted, Context.Revision + 2);
            yield break;
        }

        Tenure.CheckedBreaks = breaks;
        if (history.IsConclusive)
        {
            Tenure.Report = Tenure.Report with { Witness = learners is [var first, ..] ? first : null };
        }

        var calls = AwaitsUsers ? [Wait(IdleMilliseconds, () => !AwaitsUsers || !Tenure.MayFollow)] : RecheckTooLarge().Concat(Follow());
        foreach (var call in calls)
        {
            yield return call;
        }
    }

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
        while (Tenure.MayFollow)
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
            return Apply(new ApplyChanges(read.Changes, continues, read.IsComplete));
        }

        // The earlier revisions are applied first, so that a forced promotion does not lose them.
        var earlier = read.Changes.TakeWhile(change => change.ModRevision < large.ModRevision).ToList();
        return (earlier.Count > 0 ? Apply(new ApplyChanges(earlier, continues, IsComplete: true)) : []).Append(Refuse(large));
    }

    private IEnumerable<FeederCall> Apply(ApplyChanges command)
    {
        if (!isChained || !command.Continues || command.Changes[0].ModRevision == command.Changes[^1].ModRevision)
        {
            return ExpandAndWrite(command);
        }

        // The store does not show staged changes, so their revision is completed before it is asked for later ones.
        var rest = command.Changes.TakeWhile(change => change.ModRevision == command.Changes[0].ModRevision).ToList();
        return ExpandAndWrite(command with { Changes = rest, IsComplete = true })
            .Concat(ExpandAndWrite(command with { Changes = [.. command.Changes.Skip(rest.Count)], Continues = false }));
    }

    private IEnumerable<FeederCall> ExpandAndWrite(ApplyChanges command)
    {
        if (isChained && CollapsedChanges.ListKeys(command.Changes) is { Count: > 0 } keys)
        {
            var own = new StoreCall(new ReadExistingKeys(keys));
            yield return own;
            command = command with { Changes = [.. CollapsedChanges.Expand(command.Changes, own.Result)] };
        }

        yield return Write(command);

        // A resynchronization lacks the deletions of its own revision, so no watch may start there.
        if (State.IsResynchronized && Context.Known!.CompactRevision == State.BaseRevision && Context.Revision > State.BaseRevision)
        {
            yield return Write(new CopyCompaction(State.BaseRevision + 1));
        }
    }

    private Pause Refuse(KeyValue large) => Fail(ReplicaCondition.TooLarge, Entries.DescribeTooLarge(large, Context.Options.EntryBytesMax));
}
