using Paxos.Protocol.Log;
using Paxos.Protocol.Messages;
using Paxos.Protocol.Nodes;
using Paxos.Protocol.Sessions;

namespace Paxos.Protocol.Routing;

/// <summary>
/// A client node's pending writes. Each is resent to the leader until its response arrives, always with the same session and sequence
/// number, so that it is executed exactly once.
/// </summary>
internal sealed class SessionWrites(BaseNode node, ClientRoutes routes, ClientSessions sessions)
{
    private readonly Queue<PendingRequest> unassigned = new();
    private readonly Queue<PendingRequest> urgent = new();
    private readonly Queue<(ClientSession Session, ulong Sequence, PendingRequest Write)> due = new();
    private readonly ResendTimer timer = new(node);
    private Instant nextSubmit;

    public int Count { get; private set; }

    public long Bytes { get; private set; }

    public void Add(ClientRequest request, Instant deadline)
    {
        Count++;
        Bytes += request.Operation.Length;
        sessions.WantsUrgent |= request.IsUrgent;
        QueueOf(request).Enqueue(new PendingRequest(request, deadline) { Number = timer.NextNumber() });
    }

    /// <summary>Sends commands to another leader from now on; to none if the name is empty.</summary>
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
            Resend(_ => true);
        }
    }

    public void ResendLate() => Resend(timer.IsLate);

    public void Expire()
    {
        foreach (var session in sessions.All)
        {
            foreach (var (sequence, write) in session.Pending.Where(entry => node.Now.HasReached(entry.Value.Deadline)).ToArray())
            {
                session.Pending.Remove(sequence, out _);
                TimeOut(write);
            }
        }

        Expire(urgent);
        Expire(unassigned);
    }

    /// <summary>Gives new writes their session and number, and sends what is due if there is a leader.</summary>
    public void Flush()
    {
        if (unassigned.Count == 0 && urgent.Count == 0 && due.Count == 0)
        {
            return;
        }

        Assign(urgent, toUrgentSessions: true);
        Assign(urgent, toUrgentSessions: false);
        Assign(unassigned, toUrgentSessions: false);

        // Without a leader nothing is sent, because only a write that was never sent has certainly not been stored.
        if (routes.Leader.Length > 0 && node.Now.HasReached(nextSubmit))
        {
            SubmitDue();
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
                        routes.Complete(write.Request, response.Result);
                    }

                    break;
                case CommandResponseKind.SessionExpired:
                    OnSessionExpired(session);
                    break;
                case CommandResponseKind.WindowFull:
                    // It was not executed. It is sent again when its time comes, and fits once earlier responses are acknowledged.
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

    private Queue<PendingRequest> QueueOf(ClientRequest request) => request.IsUrgent ? urgent : unassigned;

    private void Assign(Queue<PendingRequest> writes, bool toUrgentSessions)
    {
        while (writes.Count > 0 && sessions.FindOpen(toUrgentSessions) is { } session)
        {
            var write = writes.Dequeue();
            MakeDue(session, session.Add(write), write);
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
            MakeDue(session, sequence, write);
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

    private void Resend(Func<PendingRequest, bool> isWanted)
    {
        foreach (var session in sessions.All)
        {
            foreach (var (sequence, write) in session.Pending)
            {
                if (isWanted(write))
                {
                    MakeDue(session, sequence, write);
                }
            }
        }
    }

    private void MakeDue(ClientSession session, ulong sequence, PendingRequest write)
    {
        if (!write.IsDue)
        {
            write.IsDue = true;
            due.Enqueue((session, sequence, write));
        }
    }

    private void SubmitDue()
    {
        var commands = new List<Command>();
        var bytes = 0;
        while (due.TryDequeue(out var next))
        {
            var (session, sequence, write) = next;
            write.IsDue = false;
            if (!session.Pending.Contains(sequence))
            {
                continue;
            }

            var size = write.Request.Operation.Length;
            if (commands.Count == Batch.CommandsMax || (commands.Count > 0 && bytes + size > node.Options.ChunkBytesMax))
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
    }
}
