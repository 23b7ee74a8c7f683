using Paxos.Primitives;
using Paxos.Serving.Learning.Values;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Serving.Learning;

/// <summary>
/// Serves watch queries as long polls: responds at once if there are changes, otherwise at the next change, or with an empty result at the
/// deadline.
/// </summary>
/// <remarks>
/// The etcd watch streams end at the client nodes, which poll this learner for the events. So a "watch" here is one such poll: it gets a
/// single response and is then removed. A "change" is a watch event. <c>gate</c> delays a response until the large values in its events are
/// loaded from disk.
/// </remarks>
internal sealed class WaitingWatches(ServingNode node, AppliedState state, ReadGate gate, QueryResponder responder)
{
    // How many budgets the reads after one batch may spend together.
    private const long NotifyingSteps = 4;

    private readonly WatchIndex watches = new(node.Options.WatchesMax);
    private long notifiedRevision;

    // The store's AccessVersion at the last notification. It changes with users, roles and permissions.
    private long notifiedAuthVersion;
    private long compactRevision;

    public int Count => watches.Count;

    /// <summary>
    /// Responds to a watch, or queues it from the next revision on. <c>FromOrder</c> is the index of a change within a revision.
    /// </summary>
    public void Add(NodeId client, Query query)
    {
        // Client nodes resend watches in case a message was lost. Ignore the duplicate.
        if (watches.Contains(client, query.RequestId))
        {
            return;
        }

        var (operation, failure) = StateMachine.Decode(query.Operation);

        // The changes may include large values that must first be loaded from disk.
        OperationResult? result = failure;
        if (operation is not null && !gate.TryRead(operation, out result))
        {
            LoadValuesAndRespond(operation, [(client, query.RequestId)]);
            return;
        }

        if (result is null)
        {
            responder.RespondFromView(new(client, query.RequestId), operation!);
            return;
        }

        if (query.WaitMilliseconds <= 0 || operation is null || Caller.Unwrap(operation) is not (var caller, ChangesOperation changes)
            || !IsEmpty(changes, result))
        {
            Respond(client, query.RequestId, ToResponse(result));
            return;
        }

        if (watches.Count == 0)
        {
            notifiedRevision = state.Machine.Store.Revision;
            notifiedAuthVersion = state.Machine.Store.AccessVersion;
        }

        var rest = changes with { From = ((ChangesResult)result).Next, FromOrder = 0 };
        watches.Add(new WaitingWatch(client, query.RequestId, rest, node.Now.Plus(query.WaitMilliseconds)) { Caller = caller });
    }

    /// <summary>
    /// Responds to the watches that the newest changes affect. Called after each batch, because a later batch may compact the changes of an
    /// earlier one.
    /// </summary>
    public void Notify()
    {
        var store = state.Machine.Store;
        var previousRevision = notifiedRevision;
        var hasAccessChanged = notifiedAuthVersion != store.AccessVersion;
        notifiedRevision = store.Revision;
        notifiedAuthVersion = store.AccessVersion;
        if (watches.Count == 0 || (previousRevision == notifiedRevision && !hasAccessChanged))
        {
            return;
        }

        // Only a snapshot can skip revisions that are compacted already. It is unknown then what changed, so every watch is checked.
        // So it is after more changes than a step may visit.
        var log = store.KeySpace.Changes;
        var isLarge = log.Count > node.Options.StepVisitsMax && log.RevisionAt(log.Count - node.Options.StepVisitsMax) > previousRevision;
        var affected = previousRevision + 1 < store.CompactRevision || hasAccessChanged || isLarge
            ? watches.All
            : watches.FindAffected(store.ChangedAfter(previousRevision));
        Notify(affected, previousRevision);
    }

    /// <summary>
    /// Completes the watches whose deadline has passed. After a compaction it completes all watches, because the revision from which their
    /// client nodes would resume may now be compacted. All changes were delivered before, so the empty response only reports progress.
    /// </summary>
    public void EndExpired()
    {
        while (watches.FindExpired(node.Now) is { } watch)
        {
            CompleteWithoutChanges(watch);
        }

        if (node.Options.Views.RetainedMilliseconds > 0 && compactRevision != state.Machine.Store.CompactRevision)
        {
            compactRevision = state.Machine.Store.CompactRevision;
            foreach (var watch in watches.All)
            {
                CompleteWithoutChanges(watch);
            }
        }
    }

    public void RemoveAll(NodeId client) => watches.RemoveAll(client);

    // A result without changes that does not reach the newest revision is not empty: it says from where the client node must read on.
    private static bool IsEmpty(ChangesOperation operation, OperationResult result) =>
        result is ChangesResult { Changes.Count: 0 } changes && changes.Next > changes.Revision
        && changes.AccessVersion <= operation.KnownAccessVersion;

    private static QueryResponse ToResponse(OperationResult result) => result is ChangesResult changes
        ? new(RequestId: 0, Result: default) { Changes = new(changes) }
        : new(RequestId: 0, OperationResultCodec.Encode(result));

    private void Notify(IReadOnlyList<WaitingWatch> affected, long previousRevision)
    {
        var store = state.Machine.Store;
        var visitsMax = store.Budget.Meter.Visits + (NotifyingSteps * node.Options.StepVisitsMax);
        Operation? lastRead = null;
        QueryResponse? response = null;
        List<(Operation Read, List<(NodeId, ulong)> Watches)>? uncachedReads = null;
        foreach (var watch in affected)
        {
            // The watch had no changes before this batch. Identical watches share one read.
            var read = Caller.Wrap(watch.Caller, watch.Operation with { From = Math.Max(watch.Operation.From, previousRevision + 1) });
            if (read != lastRead)
            {
                lastRead = read;
                var result = store.Budget.Meter.Visits < visitsMax ? ReadCached(read) : Defer(read);
                response = result is null || IsEmpty(watch.Operation, result) ? null : ToResponse(result);
                if (result is null)
                {
                    (uncachedReads ??= []).Add((read, []));
                }
            }

            if (response is not null)
            {
                watches.Remove(watch);
                Respond(watch.Client, watch.RequestId, response);
            }
            else if (uncachedReads is [.., var last] && ReferenceEquals(last.Read, lastRead))
            {
                watches.Remove(watch);
                last.Watches.Add((watch.Client, watch.RequestId));
            }
        }

        uncachedReads?.ForEach(identical => LoadValuesAndRespond(identical.Read, identical.Watches));
    }

    // Null if values must be loaded first.
    private OperationResult? ReadCached(Operation read) => gate.TryRead(read, out var result) ? result ?? Defer(read) : null;

    // A result that ends before the new changes. The client node asks for them at once, and that read may go to the worker thread.
    private OperationResult Defer(Operation read)
    {
        var store = state.Machine.Store;
        var (caller, changes) = Caller.Unwrap(read);
        var from = ((ChangesOperation)changes).From;
        return from < store.CompactRevision || store.FindRefusal(caller, changes) is not null
            ? store.Read(read)
            : new ChangesResult(store.Revision, from, []) { AccessVersion = store.AccessVersion };
    }

    private void CompleteWithoutChanges(WaitingWatch watch)
    {
        watches.Remove(watch);
        var revision = state.Machine.Store.Revision;
        var empty = new ChangesResult(revision, Math.Max(watch.Operation.From, revision + 1), []) { AccessVersion = notifiedAuthVersion };
        Respond(watch.Client, watch.RequestId, ToResponse(empty));
    }

    private void LoadValuesAndRespond(Operation read, List<(NodeId Client, ulong RequestId)> identical)
    {
        gate.Execute(read, Read, RespondAll);

        void Read(long arrivalRevision)
        {
            var result = state.Machine.Store.TryReadInOneStep(read, arrivalRevision);
            RespondAll(result);
            if (result is null)
            {
                identical.ForEach(watch => responder.RespondFromView(new(watch.Client, watch.RequestId), read));
            }
        }

        void RespondAll(OperationResult? result)
        {
            if (result is not null)
            {
                var response = ToResponse(result);
                identical.ForEach(watch => Respond(watch.Client, watch.RequestId, response));
            }
        }
    }

    private void Respond(NodeId client, ulong requestId, QueryResponse response) =>
        node.SendAtOnce(client, response with { RequestId = requestId });
}
