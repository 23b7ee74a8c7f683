using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Sessions;

namespace Paxos.Serving.Routing;

/// <summary>
/// A client node's pending writes. Each is resent to the leader until its response arrives, always with the same session and sequence
/// number, so that it is executed exactly once.
/// </summary>
internal sealed class SessionWrites(ServingNode node, ClientRoutes routes, ClientSessions sessions)
{
    // The leader keeps a session's order. Behind so many bytes, the first urgent write does better to wait until its own session is open.
    private const int OvertakenBytesMin = 64 << 10;

    // Writes that have no session and sequence number yet. Urgent ones, such as lease renewals, have their own queue and sessions.
    private readonly Queue<PendingRequest> unassigned = new();
    private readonly Queue<PendingRequest> unassignedUrgent = new();
    private readonly Queue<(ClientSession Session, ulong Sequence, PendingRequest Write)> sendQueue = new();
    private readonly ResendTimer timer = new(node);
    private Instant nextSubmit;

    public WriteInquiries Inquiries { get; } = new(node, routes, sessions);

    public int Count { get; private set; }

    public long Bytes { get; private set; }

    public void Add(ClientRequest request, Instant deadline)
    {
        Count++;
        Bytes += request.Operation.Length;
        sessions.WantsUrgent |= request.IsUrgent;
        var observed = node.Context.WriteObserver?.OnReceived(request.Operation) ?? 0;
        QueueOf(request).Enqueue(new PendingRequest(request, deadline) { Number = timer.NextNumber(), Observed = observed });
    }

    /// <summary>Switches to another leader and resends all pending writes. An empty name pauses sending.</summary>
    public void SetLeader(string leader)
    {
        if (string.Equals(leader, routes.Leader, StringComparison.Ordinal))
        {
            return;
        }

        routes.Leader = leader;
        if (leader.Length > 0)
        {
            node.Report(new LeaderFound(leader));
            ResendAll();
        }
    }

    public void ResendAll() => Resend(_ => true);

    public void ResendLate()
    {
        if (Inquiries.AreWorthwhile(Bytes))
        {
            Inquiries.Ask(IsLate);
        }

        Resend(IsLate);
    }

    public void Expire()
    {
        foreach (var session in sessions.All)
        {
            foreach (var (sequence, write) in session.Pending.Where(entry => IsExpired(entry.Value)).ToArray())
            {
                session.Pending.Remove(sequence, out _);
                TimeOut(write);
            }
        }

        Expire(unassignedUrgent);
        Expire(unassigned);
    }

    /// <summary>Gives new writes their session and number, and sends what is due if there is a leader.</summary>
    public void Flush()
    {
        if (unassigned.Count == 0 && unassignedUrgent.Count == 0 && sendQueue.Count == 0)
        {
            return;
        }

        AssignToSessions(unassignedUrgent, toUrgentSessions: true);
        if (unassignedUrgent.Count > 0 && (Bytes < OvertakenBytesMin || sessions.All.Any(session => session.IsUrgent)))
        {
            AssignToSessions(unassignedUrgent, toUrgentSessions: false);
        }

        AssignToSessions(unassigned, toUrgentSessions: false);

        // Hold writes back while no leader is known. If they time out unsent, the caller can be told that they were definitely not stored.
        if (routes.Leader.Length > 0 && node.Now.HasReached(nextSubmit))
        {
            SubmitQueued();
        }
    }

    public void OnCommandResponses(CommandResponses message)
    {
        foreach (var response in message.Responses)
        {
            if (sessions.Find(response.Key.Session) is not { } session)
            {
                continue;
            }

            switch (response.Kind)
            {
                case CommandResponseKind.Executed:
                    session.ConfirmedAt = node.Now;
                    if (session.Pending.Remove(response.Key.Sequence, out var write))
                    {
                        Count--;
                        Bytes -= write.Request.Operation.Length;
                        timer.OnResponse(write);
                        routes.Complete(write.Request, response.Result, visits: response.Visits);
                        node.Context.WriteObserver?.OnAnswered(write.Observed, ClientResponseKind.Done, response.Result);
                    }

                    break;
                case CommandResponseKind.SessionExpired:
                    OnSessionExpired(session);
                    break;
                case CommandResponseKind.WindowFull:
                    // The session has too many unacknowledged commands, so this one was not executed. The resend timer retries it.
                    break;
            }
        }
    }

    public void OnRejected(NodeId from, Rejected rejected)
    {
        if (rejected.Reason == RejectionReason.NotLeader)
        {
            if (string.Equals(from.Name, routes.Leader, StringComparison.Ordinal))
            {
                SetLeader(string.Equals(rejected.Leader, from.Name, StringComparison.Ordinal) ? string.Empty : rejected.Leader);
            }

            // Two proposers that name each other as the leader must not make this node send without a pause.
            nextSubmit = node.Now.Plus(node.Options.ResendMilliseconds / 2);
        }

        foreach (var key in rejected.Commands)
        {
            if (sessions.Find(key.Session) is { } session && session.Pending.TryGetValue(key.Sequence, out var write))
            {
                OnWriteRejected(session, key.Sequence, write, rejected.Reason);
            }
        }
    }

    private bool IsExpired(PendingRequest write) =>
        node.Now.HasReached(write.Deadline.Plus(write.WasNeverProposed ? 0 : write.Request.OvertimeMilliseconds));

    private bool IsLate(PendingRequest write) => timer.IsLate(write, routes.LeaderRoute.FirstHop, routes.Learner);

    private Queue<PendingRequest> QueueOf(ClientRequest request) => request.IsUrgent ? unassignedUrgent : unassigned;

    private void AssignToSessions(Queue<PendingRequest> writes, bool toUrgentSessions)
    {
        while (writes.Count > 0 && sessions.FindOpen(toUrgentSessions) is { } session)
        {
            var write = writes.Dequeue();
            var sequence = session.Add(write);
            node.Context.WriteObserver?.OnNumbered(write.Observed, new CommandKey(session.Id, sequence));
            QueueForSend(session, sequence, write);
        }
    }

    private void Expire(Queue<PendingRequest> writes)
    {
        for (var count = writes.Count; count > 0; count--)
        {
            var write = writes.Dequeue();
            if (node.Now.HasReached(write.Deadline))
            {
                TimeOut(write);
            }
            else
            {
                writes.Enqueue(write);
            }
        }
    }

    private void OnWriteRejected(ClientSession session, ulong sequence, PendingRequest write, RejectionReason reason)
    {
        write.IsRejected = true;
        if (reason == RejectionReason.NotLeader)
        {
            QueueForSend(session, sequence, write);
        }
        else if (write.WasNeverProposed)
        {
            session.Pending.Remove(sequence, out _);
            var (kind, text) = reason == RejectionReason.NoSpace
                ? (ClientResponseKind.NoSpace, "too few acceptors have space on their disks")
                : (ClientResponseKind.Overloaded, $"too many writes are queued at {routes.Leader}");
            Fail(write, kind, text);
        }
    }

    // A write that was sent under the expired session may have been executed, so it is never sent under another one.
    private void OnSessionExpired(ClientSession session)
    {
        sessions.OnSessionExpired(session);
        foreach (var (_, write) in session.Pending)
        {
            if (write.Sends == 0)
            {
                QueueOf(write.Request).Enqueue(write);
            }
            else
            {
                Fail(write, ClientResponseKind.SessionExpired, $"session {session.Id} expired");
            }
        }
    }

    private void Resend(Func<PendingRequest, bool> shouldResend)
    {
        foreach (var session in sessions.All)
        {
            foreach (var (sequence, write) in session.Pending)
            {
                if (shouldResend(write))
                {
                    QueueForSend(session, sequence, write);
                }
            }
        }
    }

    private void QueueForSend(ClientSession session, ulong sequence, PendingRequest write)
    {
        if (!write.IsDue)
        {
            write.IsDue = true;
            sendQueue.Enqueue((session, sequence, write));
        }
    }

    private void SubmitQueued()
    {
        var commands = new List<Command>(sendQueue.Count);
        var bytes = 0;
        var wasUrgent = false;
        while (sendQueue.TryDequeue(out var next))
        {
            var (session, sequence, write) = next;
            write.IsDue = false;
            if (!session.Pending.Contains(sequence))
            {
                continue;
            }

            // An urgent write does not share a message with others, so that it can overtake them on the link.
            var bytesMax = write.Request.IsUrgent == wasUrgent ? node.Options.ChunkBytesMax : 0;
            var size = write.Request.Operation.Length;
            wasUrgent = write.Request.IsUrgent;
            if (commands.Count == Batch.CommandsMax || (commands.Count > 0 && bytes + size > bytesMax))
            {
                routes.Submit(commands);
                commands = [];
                bytes = 0;
            }

            commands.Add(new Execute(session.Id, sequence, session.AckedBelow, write.Request.Operation));
            bytes += size;
            session.SentAt = node.Now;
            timer.OnSent(write);
        }

        if (commands.Count > 0)
        {
            routes.Submit(commands);
        }
    }

    private void TimeOut(PendingRequest write) => Fail(
        write, write.WasNeverProposed ? ClientResponseKind.Unavailable : ClientResponseKind.ResultUnknown, routes.TimeOutReason);

    private void Fail(PendingRequest write, ClientResponseKind kind, string reason)
    {
        Count--;
        Bytes -= write.Request.Operation.Length;
        routes.Fail(write.Request, kind, reason);
        node.Context.WriteObserver?.OnAnswered(write.Observed, kind, result: default);
    }
}
