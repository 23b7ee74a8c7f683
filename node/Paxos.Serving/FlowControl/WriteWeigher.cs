using Paxos.Primitives;
using Paxos.Primitives.Encoding;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;
using Paxos.Store.Work;

namespace Paxos.Serving.FlowControl;

/// <summary>What a <see cref="WriteWeigher"/> needs of the client role.</summary>
internal interface IWeighingHost
{
    public Instant Now { get; }

    /// <summary>The store of the node's learner, if that is in the same process.</summary>
    public IStoreSizes? LocalStore { get; }

    /// <summary>The round trip to the node's learner, in milliseconds.</summary>
    public long RoundTrip { get; }

    /// <summary>Sends an encoded <see cref="WeighOperation"/> to the node's learner. It may be lost.</summary>
    public void Ask(ulong id, ReadOnlyMemory<byte> question);

    /// <summary>Sends a write to the leader.</summary>
    public void Submit(ClientRequest write, Instant deadline);

    /// <summary>Ends a write that was not submitted.</summary>
    public void Refuse(ClientRequest write, ClientResponseKind kind, long visits);
}

/// <summary>
/// Weighs a write just before it is submitted, in the store as it is then. One that takes more work than it was queued with goes back to
/// the host, which queues it by that work (rule S7 in protocol.md).
/// </summary>
/// <remarks>
/// A learner in another process is asked, once for all writes that have gathered. So that ordinary writes need not wait for that, some go
/// unweighed: as many as the learners would apply in about 0.1 s in the worst case that the store's totals allow. Ten times a second some
/// of those are weighed alongside, which renews the totals. Once a write is found heavy, all that might be heavy wait for their weight.
/// </remarks>
internal sealed class WriteWeigher(IWeighingHost host)
{
    /// <summary>The ids of questions begin here, far above those of the host's requests.</summary>
    public const ulong FirstId = 1UL << 63;

    // Each unweighed write is charged a share of this. The least share limits the harm of a value that is larger than the totals say. The
    // greatest lets two locks pass beside each other in a store of any size.
    private const long UnweighedVisitsMax = 128 * WorkBudget.UsualVisits;
    private const long ShareMin = UnweighedVisitsMax / 256;
    private const long ShareMax = UnweighedVisitsMax / 2;

    // As fast as a learner writes. Any client node may have filled the store since the totals came.
    private const long NewKeysPerMillisecond = WorkBudget.UsualVisits / WorkBudget.VisitsPerWrite;

    private const long SampleMilliseconds = 100;
    private const long TotalsMilliseconds = 250;
    private const long WaryMilliseconds = 5_000;
    private const long ResendMilliseconds = 250;

    // More writes share a question when fewer are in flight. A question fits into a frame, and holds the learner's event loop briefly.
    private const int QuestionsMax = 4;
    private const int QuestionBytesMax = 64 << 10;

    // Removing the values of a shorter write would take longer than sending them.
    private const int StrippedBytesMin = 512;

    // A learner of version 0.8 cannot weigh. In this store most transactions of single keys are light, and two sorted
    // ranges fill the smallest window.
    private static readonly StoreTotals Assumed = new(Keys: 8_192, KeyBytesMax: 256, EntryBytesMax: 32 << 10, HasColdValues: false);

    private readonly Queue<Entry> unasked = new();
    private readonly List<Question> questions = [];
    private readonly Dictionary<ulong, long> shareByRequest = [];
    private ulong nextId = FirstId;
    private long unweighedVisits;
    private StoreTotals totals;
    private bool isAssuming;
    private Instant? totalsAt;
    private Instant nextSample;
    private Instant waryUntil;

    /// <summary>How many writes wait for their weight.</summary>
    public int Count { get; private set; }

    private bool HasTotals => totalsAt is { } at && host.Now.Since(at) < TotalsMilliseconds + host.RoundTrip;

    private StoreTotals WorstTotals => HasTotals
        ? totals with { Keys = totals.Keys + (NewKeysPerMillisecond * host.Now.Since(totalsAt!.Value)) }
        : StoreTotals.Largest;

    /// <summary>Submits a write or refuses it, at once or when the learner has answered.</summary>
    public void Add(ClientRequest write, Instant deadline)
    {
        // A costly write is alone in its lane's window, whatever it weighs by now.
        if (write is not { Weighable: { } operation, Visits: < WorkLimits.CostlyVisits })
        {
            host.Submit(write, deadline);
        }
        else if (host.LocalStore is { } store)
        {
            isAssuming = false;
            Decide(write, deadline, WriteWork.Estimate(operation, store));
        }
        else if (isAssuming && HasTotals)
        {
            Sample(write);
            Decide(write, deadline, WriteWork.Estimate(operation, Assumed));
        }
        else if (TryTakeShare(write, operation))
        {
            Sample(write);
            host.Submit(write, deadline);
        }
        else
        {
            Count++;
            unasked.Enqueue(new(write, deadline));
        }
    }

    /// <summary>Records the end of a write, whatever its outcome.</summary>
    /// <param name="reportedVisits">What a learner of version 0.8 says that it took.</param>
    /// <returns>The work of a heavy write, as well as it is known.</returns>
    public long OnEnded(ClientRequest write, long reportedVisits)
    {
        if (unweighedVisits > 0 && shareByRequest.Remove(write.RequestId, out var share))
        {
            unweighedVisits -= share;
        }

        return isAssuming ? reportedVisits : write.Visits;
    }

    /// <summary>Asks about the writes that have gathered.</summary>
    public void Flush()
    {
        while (unasked.Count > 0 && questions.Count < QuestionsMax)
        {
            List<Entry> entries = [];
            List<ReadOnlyMemory<byte>> writes = [];
            for (var bytes = 0; bytes < QuestionBytesMax && unasked.TryDequeue(out var entry); bytes += writes[^1].Length)
            {
                entries.Add(entry);
                writes.Add(entry.Write.Operation.Length < StrippedBytesMin
                    ? entry.Write.Operation
                    : OperationCodec.Encode(WriteWork.WithoutValues(entry.Write.Weighable!)));
            }

            questions.Add(new(nextId++, OperationCodec.Encode(new WeighOperation(writes)), entries));
            nextSample = host.Now.Plus(SampleMilliseconds);
            Send(questions[^1]);
        }
    }

    /// <summary>Takes the answer to a question, also a late or repeated one.</summary>
    public void OnAnswer(ulong id, ReadOnlyMemory<byte> result)
    {
        if (questions.Find(question => question.Id == id) is not { } answered)
        {
            return;
        }

        questions.Remove(answered);
        var weights = ReadWeights(result) is { } given && given.Visits.Count == answered.Entries.Count ? given : null;
        isAssuming = weights is null;
        totals = weights?.Totals ?? Assumed;
        totalsAt = host.Now;
        foreach (var (index, entry) in answered.Entries.Index())
        {
            var visits = weights?.Visits[index] ?? WriteWork.Estimate(entry.Write.Weighable!, Assumed);
            if (visits > WorkLimits.FindAllowance(entry.Write.Operation.Length, queuedVisits: 0))
            {
                waryUntil = host.Now.Plus(WaryMilliseconds);
            }

            if (entry.Deadline is { } deadline)
            {
                Count--;
                Decide(entry.Write, deadline, visits);
            }
        }
    }

    /// <summary>Ends the writes whose time is up, and repeats late questions, which then go to the current learner.</summary>
    public void Tick()
    {
        for (var left = unasked.Count; left > 0; left--)
        {
            if (unasked.Dequeue() is var entry && Expire(entry))
            {
                unasked.Enqueue(entry);
            }
        }

        foreach (var question in questions)
        {
            question.Entries.ForEach(entry => Expire(entry));
            if (host.Now.HasReached(question.ResendAt))
            {
                Send(question);
            }
        }
    }

    private static WeightsResult? ReadWeights(ReadOnlyMemory<byte> result)
    {
        try
        {
            return OperationResultCodec.Decode(result) as WeightsResult;
        }
        catch (EncodingException)
        {
            return null;
        }
    }

    private bool TryTakeShare(ClientRequest write, Operation operation)
    {
        var worst = WriteWork.Estimate(operation, WorstTotals);
        var share = Math.Clamp(worst, ShareMin, ShareMax);
        var isSuspect = !host.Now.HasReached(waryUntil) && worst > WorkLimits.FindAllowance(write.Operation.Length, queuedVisits: 0);
        if (write.Visits > 0 || isSuspect || unweighedVisits + share > UnweighedVisitsMax)
        {
            return false;
        }

        unweighedVisits += share;
        shareByRequest.Add(write.RequestId, share);
        return true;
    }

    private void Sample(ClientRequest write)
    {
        if (questions.Count == 0 && host.Now.HasReached(nextSample))
        {
            unasked.Enqueue(new(write, deadline: null));
        }
    }

    private void Decide(ClientRequest write, Instant deadline, long visits)
    {
        if (visits > WorkLimits.FindAllowance(write.Operation.Length, write.Visits))
        {
            host.Refuse(write, ClientResponseKind.Heavy, visits);
        }
        else
        {
            host.Submit(write.Visits > 0 ? write with { Visits = visits } : write, deadline);
        }
    }

    private void Send(Question question)
    {
        question.ResendAt = host.Now.Plus((ResendMilliseconds << Math.Min(question.Sends++, 2)) + (2 * host.RoundTrip));
        host.Ask(question.Id, question.Encoded);
    }

    // Returns whether the write still waits.
    private bool Expire(Entry entry)
    {
        if (entry.Deadline is { } deadline && host.Now.HasReached(deadline))
        {
            entry.Deadline = null;
            Count--;
            host.Refuse(entry.Write, ClientResponseKind.Unavailable, visits: 0);
        }

        return entry.Deadline is not null;
    }

    private sealed class Entry(ClientRequest write, Instant? deadline)
    {
        public ClientRequest Write => write;

        /// <summary>Null unless the write waits for the answer.</summary>
        public Instant? Deadline { get; set; } = deadline;
    }

    private sealed record Question(ulong Id, ReadOnlyMemory<byte> Encoded, List<Entry> Entries)
    {
        public Instant ResendAt { get; set; }

        public int Sends { get; set; }
    }
}
