using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;

namespace Paxos.Serving.Routing;

/// <summary>
/// Finds out whether late writes are lost before they are sent again (rule Q8 in protocol.md). They may wait on links that this node cannot
/// see: from the leader to the acceptors, or to the learner. A write is lost if the leader does not have it, and the learner has applied
/// all that was chosen by then without responding.
/// </summary>
internal sealed class WriteInquiries(ServingNode node, ClientRoutes routes, ClientSessions sessions)
{
    private bool hasAbsentWrites;

    /// <summary>Whether to ask first. A few short writes cost no more than the question.</summary>
    public bool AreWorthwhile(long pendingBytes) => pendingBytes >= node.Options.InquiryBytesMin && routes.Leader.Length > 0;

    /// <summary>Asks about the late writes that are not known to be lost, and restarts their timers.</summary>
    public void Ask(Func<PendingRequest, bool> isLate)
    {
        List<CommandKey>? keys = null;
        foreach (var session in sessions.All)
        {
            foreach (var (sequence, write) in session.Pending)
            {
                if (write is { IsDue: false, Inquiry: not InquiryState.Lost } && isLate(write))
                {
                    write.SendAt = node.Now.Plus(PendingRequest.RetryDelay(node.Options, sends: 0));
                    write.Inquiry = write.Inquiry == InquiryState.None ? InquiryState.Asked : write.Inquiry;
                    (keys ??= []).Add(new CommandKey(session.Id, sequence));
                }
            }
        }

        if (keys is not null)
        {
            node.SendAtOnce(new NodeId(routes.LeaderRoute.FirstHop, Role.Proposer), new CommandsInquiry(node.Id.Name, keys));
        }
    }

    public void OnAbsent(CommandsAbsent absent)
    {
        foreach (var key in absent.Commands)
        {
            if (sessions.Find(key.Session) is { } session && session.Pending.TryGetValue(key.Sequence, out var write)
                && write.Inquiry == InquiryState.Asked)
            {
                write.Inquiry = InquiryState.Absent;
                write.AbsentAt = absent.ChosenTo;
                hasAbsentWrites = true;
            }
        }
    }

    public void OnLearnerProgress(Slot appliedTo)
    {
        if (!hasAbsentWrites)
        {
            return;
        }

        hasAbsentWrites = false;
        foreach (var (_, write) in sessions.All.SelectMany(session => session.Pending))
        {
            if (write.Inquiry == InquiryState.Absent && write.AbsentAt <= appliedTo)
            {
                // The learner's report may have overtaken the response.
                write.Inquiry = InquiryState.Lost;
                write.SendAt = node.Now.Plus(node.Options.ResendMilliseconds);
            }

            hasAbsentWrites |= write.Inquiry == InquiryState.Absent;
        }
    }
}
