using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Serving.Watching;

/// <summary>
/// Reassembles a revision that a learner split over several results, for the read of changes that all synced watches share
/// (<see cref="SharedFeed"/>). If the revision is too large to buffer, it keeps only a range that covers its keys.
/// </summary>
/// <param name="done">Receives the result, and the range of what was omitted.</param>
internal sealed class RevisionJoiner(WatchHub hub, ChangesOperation read, Action<OperationResult?, KeyRange?> done)
{
    private readonly List<Change> changes = [];
    private KeyRange? omitted;

    // The revision that is being reassembled; 0 before its first part.
    private long revision;
    private long totalBytes;

    public void OnResult(OperationResult? result)
    {
        // Next and NextOrder are the revision and sub-revision at which to continue (From and FromOrder in a request). A first result with
        // NextOrder 0 was not split, and is passed on unchanged.
        if (result is not ChangesResult part || (revision == 0 && part.NextOrder == 0))
        {
            done(result, null);
            return;
        }

        revision = revision == 0 ? part.Next : revision;
        if (part.Revision < revision)
        {
            // Another learner has taken over, which does not have the revision yet.
            done(null, null);
            return;
        }

        Add(part.Changes.TakeWhile(change => change.Current.ModRevision == revision));
        if (part.Next > revision)
        {
            done(new ChangesResult(part.Revision, revision + 1, changes), omitted);
            return;
        }

        var rest = read with { From = revision, FromOrder = part.NextOrder, ReturnsPrevious = read.ReturnsPrevious && omitted is null };
        hub.ReadChanges(rest, RequestKind.SerializableRead, OnResult);
    }

    private void Add(IEnumerable<Change> part)
    {
        foreach (var change in part)
        {
            changes.Add(change);
            totalBytes += change.Bytes;
        }

        if (totalBytes > hub.Limits.RevisionBytesMax)
        {
            foreach (var key in changes.Select(change => new KeyRange(change.Current.Key, default)))
            {
                omitted = omitted?.With(key) ?? key;
            }

            changes.Clear();
        }
    }
}
