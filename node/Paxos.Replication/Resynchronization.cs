using Paxos.Primitives.Modes;
using Paxos.Store;

namespace Paxos.Replication;

/// <summary>
/// Heals a replica that a compaction has stopped: stages what differs at one revision of the source, copies the users, and applies it all.
/// After any failure it starts again, because a source that was away may have another history.
/// </summary>
internal sealed class Resynchronization(FeederContext context) : FeederWorker(context, FeederTask.Resync)
{
    private bool wasWanted;

    private protected override bool IsObsolete => base.IsObsolete || wasWanted != ResyncRules.IsWanted(Context);

    // Each attempt reads the whole source.
    private protected override long RetryMillisecondsMax => 60_000;

    private protected override IEnumerable<FeederCall> Work()
    {
        wasWanted = ResyncRules.IsWanted(Context);
        if (State.Fault is null)
        {
            ClearProblem();
        }

        return wasWanted ? Resynchronize() : [Wait(IdleMilliseconds)];
    }

    private IEnumerable<FeederCall> Resynchronize()
    {
        var highestSeen = Tenure.Report.SourceRevision;
        var probe = new ProbeSource();
        yield return probe;
        var source = probe.Result;
        if (ResyncRules.FindDoubt(Context, source) is { } doubt)
        {
            yield return Fail(ReplicaCondition.SourceCompacted, doubt);
        }

        yield return Write(new StageDifference(Part: 0, []));
        if (ResyncRules.ShowsRestore(source, Context.Revision, highestSeen))
        {
            yield return Stop(ReplicaCondition.SourceRestored, Math.Max(Context.Revision, highestSeen));
        }

        // The last revision is left to the watch if possible, so that the replica has all of its events.
        var target = new OldestRevisionSearch(Math.Max(source.Revision - 1, Context.Revision + 2), source.Revision);
        var sizes = source.Kind == SourceKind.Etcd ? new SourceSizes(Context.Options, source.Revision) : null;
        foreach (var call in sizes is null ? target.Run() : target.Run().Prepend(new SurveySource(sizes)))
        {
            yield return call;
        }

        // The newer keys must not be served under the older rights.
        var scan = new DifferenceScan(Context, this, target.Found, sizes);
        var users = new MetadataCopy(Context, this).CopyUsers(needsPasswords: false);
        foreach (var call in scan.Run().Concat(users))
        {
            yield return call;
        }

        yield return Write(new ApplyDifference(scan.Parts, target.Found));
    }
}
