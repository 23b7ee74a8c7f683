using Paxos.Protocol.Messages;

namespace Paxos.Protocol.Learning;

/// <summary>Dispatches the messages that bring a learner batches, or show which of them are chosen.</summary>
internal sealed class LogHandler(
    AppliedState state,
    LearnWindow window,
    VoteTally tally,
    BatchApplier applier,
    LogCatchUp catchUp,
    CurrentLeader leader,
    ClientHandler clients)
{
    /// <returns>False if the message is not about the log.</returns>
    public bool TryHandle(NodeId from, Message message)
    {
        switch (message)
        {
            case Learn learn:
                OnLearn(from, learn);
                return true;
            case ForwardedVotes votes:
                tally.OnForwardedVotes(votes);
                Advance();
                return true;
            case Accepted accepted:
                tally.OnAccepted(accepted);
                Advance();
                return true;
            case FetchRequest request:
                catchUp.OnFetchRequest(from, request);
                return true;
            case FetchResponse response:
                catchUp.OnFetchResponse(from, response);
                return true;
            case VotesResponse response:
                catchUp.OnVotesResponse(from, response);
                return true;
            case LinkLost lost:
                leader.OnLinkLost(lost);
                return true;
            default:
                return false;
        }
    }

    private void OnLearn(NodeId from, Learn learn)
    {
        if (!window.Add(learn, state.AppliedTo))
        {
            return;
        }

        if (leader.Confirm(from, learn.Ballot))
        {
            clients.OnLeaderChanged();
        }

        Advance();
    }

    private void Advance()
    {
        tally.AdvanceWatermark(state.AppliedTo);
        applier.Advance();
    }
}
