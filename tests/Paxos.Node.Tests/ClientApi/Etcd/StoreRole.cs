using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Views;
using Paxos.Testing.Store;

namespace Paxos.Node.Tests.ClientApi.Etcd;

/// <summary>
/// Replaces the client role and everything behind it by one real store, which also serves queries that wait for a change.
/// </summary>
internal sealed class StoreRole
{
    private static readonly SessionId Session = SessionId.Of(Slot.First, 0);

    private readonly StateMachine machine = new(sessionTimeToLiveMilliseconds: long.MaxValue);
    private readonly KeyValueStore store;
    private readonly List<ClientRequest> waiting = [];
    private ViewTable views = new(ViewLimits.Default, new Prng(1));
    private ulong sequence;

    public StoreRole()
    {
        store = machine.Store;
        machine.Apply(Slot.First, Batch.Of(0, [new OpenSession(1)]));
    }

    /// <summary>Whether every result of a write counts as large.</summary>
    public bool OutlinesAll { get; set; }

    /// <summary>Returns the test's own response to a request, or null for the store's.</summary>
    public Func<ClientRequest, Operation, ClientResponse?>? Instead { get; set; }

    public int ViewCount => views.Count;

    public int SlicesRead { get; private set; }

    public long ClusterTime { get; set; }

    public long Revision => store.Revision;

    /// <summary>The oldest revision that can be read, or 0.</summary>
    public long CompactRevision => store.CompactRevision;

    /// <summary>The number of queries until now that waited for a change.</summary>
    public int WatchQueries { get; private set; }

    /// <summary>Handles a request, and returns the responses to it and to queries that waited for its change.</summary>
    public List<ClientResponse> Take(ClientRequest request)
    {
        var operation = OperationCodec.Decode(request.Operation);
        if (Instead?.Invoke(request, operation) is { } instead)
        {
            return [instead];
        }

        store.PassTime(ClusterTime);
        views.Tick(store, default);
        if (Caller.Unwrap(operation) is (var caller, var read)
            && (read is ViewOperation || (read is TimeToLiveOperation && request.Kind != RequestKind.Write)))
        {
            return [Serve(request, caller, read)];
        }

        switch (request.Kind)
        {
            case RequestKind.Write:
                List<ClientResponse> replies = [Write(request)];
                replies.AddRange(AnswerWaiting());
                return replies;
            case RequestKind.Watch:
                WatchQueries++;
                waiting.Add(request);
                return AnswerWaiting();
            default:
                return [Answer(request, store.Read(operation))];
        }
    }

    /// <summary>As when another learner takes over.</summary>
    public void LoseViews() => views = new ViewTable(ViewLimits.Default, new Prng((ulong)SlicesRead + 2));

    private ClientResponse Write(ClientRequest request)
    {
        sequence++;
        var batch = Batch.Of(ClusterTime, [new Execute(Session, sequence, sequence, request.Operation)]);
        var result = ReceivedResults.Of(machine, new Slot(sequence + 1), batch, Awaiter.ReadsOutlines, OutlinesAll ? 0 : null).Single();
        return new ClientResponse(request.RequestId, ClientResponseKind.Done, result, string.Empty);
    }

    private ClientResponse Serve(ClientRequest request, Caller? caller, Operation operation)
    {
        SlicesRead += operation is ReadSliceOperation ? 1 : 0;
        var query = new ViewQuery(default, request.RequestId);
        var (result, work) = operation is TimeToLiveOperation read
            ? views.Serve(store, query, caller, read, ClusterTime, default)
            : views.Serve(store, query, caller, (ViewOperation)operation, default);
        if (work?.Run() is not { } done)
        {
            return Answer(request, result!);
        }

        views.OnDone(done);
        return new ClientResponse(request.RequestId, ClientResponseKind.Done, done.Result, string.Empty);
    }

    private List<ClientResponse> AnswerWaiting()
    {
        var answered = waiting
            .Select(request => (Request: request, Result: store.Read(OperationCodec.Decode(request.Operation))))
            .Where(pair => pair.Result is not ChangesResult { Changes.Count: 0 } none || none.AccessVersion > KnownTo(pair.Request))
            .ToList();
        answered.ForEach(pair => waiting.Remove(pair.Request));
        return [.. answered.Select(pair => Answer(pair.Request, pair.Result))];
    }

    private static long KnownTo(ClientRequest watch) =>
        ((ChangesOperation)Caller.Unwrap(OperationCodec.Decode(watch.Operation)).Inner).KnownAccessVersion;

    private static ClientResponse Answer(ClientRequest request, OperationResult result)
    {
        var writer = new ByteWriter();
        OperationResultCodec.Encode(result, writer);
        return new ClientResponse(request.RequestId, ClientResponseKind.Done, writer.ToArray(), string.Empty);
    }
}
