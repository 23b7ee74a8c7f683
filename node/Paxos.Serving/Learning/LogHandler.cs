using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Serving.Learning;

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
                ApplyChosenBatches();
                return true;
            case Accepted accepted:
                tally.OnAccepted(accepted);
                ApplyChosenBatches();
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
            case ReportsMissing:
                leader.OnReportsMissing(from);
                return true;
            case LinkLost lost:
                leader.OnLinkLost(lost);
                return true;
            default:
                return false;
        }
    }

    /// <summary>A learner that is cut off from the leader follows the others, so that it stays a recent copy of the store.</summary>
    public void OnStateReport(StateReport report)
    {
        if (leader.Node is null)
        {
            window.AddAppliedElsewhere(report.AppliedTo);
        }
    }

    // Learn carries the leader's batches and its watermark (commit index). The window buffers them, unless that leader is outdated.
    private void OnLearn(NodeId from, Learn learn)
    {
        if (!window.Add(learn, state.AppliedTo))
        {
            return;
        }

        // Confirm records the contact, and returns true if the leader has changed.
        if (leader.Confirm(from, learn.Ballot))
        {
            clients.OnLeaderChanged();
        }

        ApplyChosenBatches();
    }

    private void ApplyChosenBatches()
    {
        tally.AdvanceWatermark(state.AppliedTo);
        applier.Advance();
    }
}
