using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Serving.Routing;

/// <summary>What <see cref="WriteInquiries"/> has found out about the latest attempt of a write.</summary>
internal enum InquiryState
{
    None,
    Asked,
    Absent,
    Lost,
}

/// <summary>An application's request that has no response yet.</summary>
/// <param name="deadline">When it times out.</param>
internal sealed class PendingRequest(ClientRequest request, Instant deadline)
{
    public ClientRequest Request { get; } = request;

    public Instant Deadline { get; } = deadline;

    /// <summary>The sequence number that its <see cref="ResendTimer"/> assigned to a write or a read.</summary>
    public ulong Number { get; init; }

    /// <summary>The number by which an <see cref="IWriteObserver"/> knows a write.</summary>
    public long Observed { get; init; }

    /// <summary>When it is to be sent again.</summary>
    public Instant SendAt { get; set; }

    /// <summary>Whether it is queued to be sent at the end of this event loop iteration.</summary>
    public bool IsDue { get; set; }

    /// <summary>Whether the proposer rejected the latest attempt.</summary>
    public bool IsRejected { get; set; }

    public InquiryState Inquiry { get; set; }

    /// <summary>The leader's watermark when it did not have the write.</summary>
    public Slot AbsentAt { get; set; }

    public Instant FirstSentAt { get; private set; }

    public int Sends { get; private set; }

    /// <summary>Whether no leader has proposed it: it was never sent, or its only attempt was rejected.</summary>
    public bool WasNeverProposed => Sends == 0 || (Sends == 1 && IsRejected);

    /// <summary>
    /// How long to wait for a response on a local network: three resend intervals, doubled with each of the first three resends.
    /// </summary>
    public static long RetryDelay(ProtocolOptions options, int sends) => 3L * options.ResendMilliseconds << Math.Min(sends, 3);

    public void RecordSend(Instant now, long retryDelay)
    {
        IsRejected = false;
        Inquiry = InquiryState.None;
        FirstSentAt = Sends == 0 ? now : FirstSentAt;
        SendAt = now.Plus(retryDelay);
        Sends++;
    }
}
