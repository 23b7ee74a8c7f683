using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.FlowControl;
using Paxos.Serving.Messages;
using Paxos.Simulator.History;
using Paxos.Store;
using Paxos.Store.Codecs;

namespace Paxos.Simulator.Applications;

/// <summary>
/// The requests of a run: gives them to client nodes, takes the replies, and keeps all of them as the history. Nothing is asked again
/// here, that is the client node's work.
/// </summary>
internal sealed class RequestBook
{
    private readonly World world;
    private readonly List<HistoryEntry> entries = [];
    private readonly Dictionary<(string Client, ulong Request), Waiting> pending = [];

    // Each incarnation counts from 1, as in production, so that a late response can carry the number of a new request.
    private readonly Dictionary<string, ulong> lastRequests = new(StringComparer.Ordinal);
    private long lastPlace;

    /// <summary>A book without requests.</summary>
    public RequestBook(World world)
    {
        this.world = world;
        world.Replied += OnReply;
        world.ProcessCrashed += OnCrash;
    }

    /// <summary>Whether ranges are read from views, in small slices.</summary>
    public bool ReadsViews { get; init; }

    /// <summary>Makes the slices larger. Otherwise one list of large values could take longer than a run waits for it.</summary>
    public int SliceTimes { get; init; } = 1;

    /// <summary>Whether renewals, revocations, compactions and deletions have a session of their own.</summary>
    public bool HasUrgentWrites { get; init; }

    /// <summary>Whether writes are weighed, so that they meet lost questions and changing learners.</summary>
    public bool WeighsWrites { get; init; }

    /// <summary>Everything asked so far.</summary>
    public IReadOnlyList<HistoryEntry> Entries => entries;

    /// <summary>Requests without a reply.</summary>
    public int Outstanding => pending.Count;

    /// <summary>The first requests that have no reply so far, for messages.</summary>
    public string DescribeOutstanding() =>
        pending.Count == 0 ? "none" : string.Join(", ", pending.Values.Take(3).Select(waiting => waiting.Entry.ToString()));

    /// <summary>Gives a client node a request.</summary>
    /// <param name="client">It; it must run.</param>
    /// <param name="caller">In whose name; null for nobody's.</param>
    /// <param name="operation">What is asked.</param>
    /// <param name="kind">Whether it changes something, and how fresh a read must be.</param>
    /// <param name="deadlineMilliseconds">How long the client node may try.</param>
    /// <param name="whenOver">Called with the reply, or when the client node dies: then nobody learns what became of it.</param>
    public void Send(
        SimulatedProcess client,
        Caller? caller,
        Operation operation,
        RequestKind kind,
        long deadlineMilliseconds,
        Action<HistoryEntry> whenOver)
    {
        var writer = new ByteWriter();
        OperationCodec.Encode(Caller.Wrap(caller, operation), writer);
        var entry = new HistoryEntry
        {
            Number = entries.Count + 1,
            Client = client.Name,
            Operation = operation,
            Caller = caller,
            Bytes = writer.ToArray(),
            Kind = kind,
            InvokedAt = ++lastPlace,
        };
        entries.Add(entry);
        var call = ReadsViews && operation is RangeOperation ? CreateViewCall(operation) : null;
        var waiting = new Waiting(entry, whenOver, deadlineMilliseconds, call);
        Send(client, waiting, call is null ? entry.Bytes : OperationCodec.Encode(Caller.Wrap(caller, call.First)), kind);
    }

    private void Send(SimulatedProcess client, Waiting waiting, ReadOnlyMemory<byte> operation, RequestKind kind, long visits = 0)
    {
        var request = lastRequests[client.Name] = lastRequests.GetValueOrDefault(client.Name) + 1;
        pending.Add((client.Name, request), waiting);
        var isUrgent = HasUrgentWrites
            && waiting.Entry.Operation is RenewLeaseOperation or RevokeLeaseOperation or CompactOperation or DeleteRangeOperation;
        var isWeighed = WeighsWrites && kind == RequestKind.Write && WorkLimits.MayBeHeavy(waiting.Entry.Operation);
        client.Tell(Role.Client, new ClientRequest(request, operation, kind, waiting.DeadlineMilliseconds)
        {
            IsUrgent = isUrgent,
            Weighable = isWeighed ? waiting.Entry.Operation : null,
            Visits = visits,
        });
    }

    private ViewCall CreateViewCall(Operation operation) => new(operation, SliceTimes * (int)world.Random.Next(16, 400));

    private void OnReply(string client, ClientResponse reply)
    {
        if (!pending.Remove((client, reply.RequestId), out var waiting))
        {
            throw new ViolationException("replies", $"{client} answers request {reply.RequestId}, which waits for nothing");
        }

        if (reply.Kind == ClientResponseKind.Heavy)
        {
            Send(world.Find(client)!, waiting, waiting.Entry.Bytes, RequestKind.Write, reply.Visits);
            return;
        }

        var kind = reply.Kind;
        var result = reply.Kind == ClientResponseKind.Done ? OperationResultCodec.Decode(reply.Result) : null;
        if (result is OutlineResult)
        {
            world.Counters.Outlines++;
            waiting = waiting with { Call = CreateViewCall(waiting.Entry.Operation) };
        }

        if (result is not null && waiting.Call is { } call)
        {
            if (call.Continue(result) is { } step)
            {
                world.Counters.Slices += step is ReadSliceOperation ? 1 : 0;
                world.Counters.ViewsReopened += step is OpenViewOperation && result is FailedResult ? 1 : 0;
                var stepKind = step is ViewStep ? RequestKind.SerializableRead : RequestKind.LinearizableRead;
                Send(world.Find(client)!, waiting, OperationCodec.Encode(Caller.Wrap(waiting.Entry.Caller, step)), stepKind);
                return;
            }

            waiting.Entry.IsResultDenied = call.Result is null && result is FailedResult { Error: StoreError.PermissionDenied };
            kind = call.Result is null ? ClientResponseKind.Unavailable : kind;
            result = call.Result;
        }

        // Whatever has become of the reading, a write that had an outline is done.
        kind = waiting is { Call: not null, Entry.Kind: RequestKind.Write } && result is null ? ClientResponseKind.ResultUnknown : kind;
        waiting.Entry.Complete(++lastPlace, kind, result);
        Count(waiting.Entry);
        waiting.WhenOver(waiting.Entry);
    }

    private void OnCrash(SimulatedProcess process)
    {
        lastRequests.Remove(process.Name);
        var lost = pending.Where(waiting => waiting.Key.Client == process.Name).OrderBy(waiting => waiting.Key.Request).ToArray();
        foreach (var (key, (entry, whenOver, _, _)) in lost)
        {
            pending.Remove(key);
            Count(entry);
            whenOver(entry);
        }
    }

    private void Count(HistoryEntry entry)
    {
        var counters = world.Counters;
        counters.Compactions += entry.Result is CompactedResult ? 1 : 0;
        counters.Transactions += entry is { Kind: RequestKind.Write, Result: TransactionResult } ? 1 : 0;
        counters.Leases += entry.Operation is GrantLeaseOperation && entry.IsDone ? 1 : 0;
        counters.Changes += entry.Result is ChangesResult changes ? changes.Changes.Count : 0;
        if (entry.IsDone && entry.Kind == RequestKind.Write)
        {
            counters.Writes++;
            counters.SlowWrites += world.Conditions?.StepMilliseconds > 0 ? 1 : 0;
            counters.OldWrites += world.Checkers.Log.Find(world.Checkers.Log.Prefix)?.ClusterTime >= TimeSpan.MillisecondsPerDay ? 1 : 0;
        }
        else if (entry.IsDone)
        {
            counters.Reads++;
        }
        else if (entry.IsDenied)
        {
            counters.Refused++;
        }
        else
        {
            counters.Unknown++;
        }
    }

    private sealed record Waiting(HistoryEntry Entry, Action<HistoryEntry> WhenOver, long DeadlineMilliseconds, ViewCall? Call);
}
