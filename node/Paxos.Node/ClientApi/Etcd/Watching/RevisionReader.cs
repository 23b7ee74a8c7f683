using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Users;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Store;

namespace Paxos.Node.ClientApi.Etcd.Watching;

/// <summary>What the <see cref="ChangeFeed"/> has read.</summary>
/// <param name="Result">A <see cref="ChangesResult"/> that ends with a whole revision, or a <see cref="FailedResult"/>.</param>
/// <param name="Omitted">If the revision is too large to be held: a range that has all its keys. The result has no changes then.</param>
internal readonly record struct WholeRevisions(OperationResult Result, WatchRange? Omitted = null);

/// <summary>
/// Reads changes in whole revisions, because a watch gets all changes of a revision at once. The store splits a revision that is too long
/// for one result; this class joins the parts, up to a size.
/// </summary>
internal sealed class RevisionReader(EtcdStore store)
{
    /// <summary>The largest revision that is joined: a request of the default size, with the previous values.</summary>
    public const int JoinedBytesMax = 4 << 20;

    /// <summary>Reads changes in the node's name; the deadline and the kind hold for the first part.</summary>
    /// <exception cref="RpcException">No learner answered.</exception>
    public async Task<WholeRevisions> ReadAsync(
        ChangesOperation operation, RequestKind kind, TimeSpan deadline, CancellationToken cancellationToken)
    {
        var result = await store.TryRunAsync(Credentials.Node, operation, kind, deadline, cancellationToken);
        if (result is not ChangesResult { NextOrder: > 0, Next: var revision })
        {
            return new(result);
        }

        var (changes, bytes, version) = (new List<Change>(), 0L, 0L);
        WatchRange? omitted = null;
        while (result is ChangesResult part)
        {
            changes.AddRange(part.Changes);
            bytes += part.Changes.Sum(change => change.Bytes);
            version = Math.Max(version, part.AccessVersion);
            if (bytes > JoinedBytesMax)
            {
                omitted = Widen(omitted, changes.Where(change => change.Current.ModRevision == revision));
                changes.Clear();
            }

            if (part.NextOrder == 0 || part.Next != revision)
            {
                var next = omitted is null && part.NextOrder == 0 ? part.Next : revision + 1;
                return new(new ChangesResult(part.Revision, next, changes) { AccessVersion = version }, omitted);
            }

            var hasPrevious = operation.ReturnsPrevious && omitted is null;
            var rest = operation with { From = revision, FromOrder = part.NextOrder, ReturnsPrevious = hasPrevious };
            result = await store.TryRunAsync(
                Credentials.Node, rest, RequestKind.SerializableRead, EtcdStatus.Conventions.DefaultDeadline, cancellationToken);
        }

        return new(result);
    }

    private static WatchRange? Widen(WatchRange? range, IEnumerable<Change> changes)
    {
        foreach (var key in changes.Select(change => change.Current.Key))
        {
            var single = new WatchRange(ByteString.CopyFrom(key.Span), ByteString.Empty);
            range = range?.With(single) ?? single;
        }

        return range;
    }
}
