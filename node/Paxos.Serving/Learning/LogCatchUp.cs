using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Serving.Learning;

/// <summary>
/// Fetches the slots that this learner is missing, one request at a time: from another learner, from one acceptor, or from all acceptors.
/// It keeps a source while that makes progress, and otherwise tries the next.
/// </summary>
/// <remarks>
/// Another learner returns batches that it has applied, so they are certainly chosen (committed). An acceptor returns only its votes, which
/// may have lost. One vote is enough if it is for a proposal of the current leader, in a slot that this leader reports as chosen. Older
/// slots, up to <c>window.Base</c>, need the votes of a quorum, of which the highest ballot wins. Fetched batches go into <c>window</c>,
/// the buffer of batches that are not applied yet.
/// </remarks>
internal sealed class LogCatchUp(
    ServingNode node, AppliedState state, LearnWindow window, BatchApplier applier, SnapshotWriter snapshots, CurrentLeader leader)
{
    // Sources are tried in this order: each other learner, one acceptor, all acceptors at once. This counts the last two.
    private const int AcceptorSources = 2;

    // A source with an open connection has not lost the request. It gets the time to read megabytes before another is asked for them too.
    private const int ConnectedResendIntervals = 5;

    // Lengthens ("stretches") the timeout for sources that respond slowly.
    private readonly SourceTimeouts timeouts = new(node);
    private SlotRange? missingSlots;
    private Instant missingSince;
    private Instant nextRequestAt;
    private int firstAcceptor;

    // A watermark that covers the first missing slot, and when it was known. The leader had queued that slot's batch before.
    private (Slot ChosenTo, Instant At) announced;

    // Collects the responses to the last request to all acceptors. Late responses still count (rule Q1 in protocol.md).
    private VoteCollector? votes;

    // The request in flight. requestedFrom is null for a request to all acceptors.
    private bool isRequestPending;
    private NodeId? requestedFrom;
    private Slot appliedAtRequest;
    private int nextSource;
    private int failedRequests;

    private bool HasAdvanced => state.AppliedTo > appliedAtRequest || state.IsApplying;

    /// <summary>Sends batches of this learner's log to one that lacks them, in several messages of bounded length.</summary>
    public void OnFetchRequest(NodeId from, FetchRequest request)
    {
        var slots = request.Slots;
        for (int responsesLeft = Math.Min(request.ResponsesMax, node.Options.FetchResponsesMax); responsesLeft > 0; responsesLeft--)
        {
            var batches = state.Read(slots);
            var next = slots.First.Plus((ulong)batches.Count);
            var isLastResponse = responsesLeft == 1 || batches.Count == 0 || next > slots.Last;
            node.SendAtOnce(from, new FetchResponse(slots.First, batches, isLastResponse));
            if (isLastResponse)
            {
                return;
            }

            slots = new SlotRange(next, slots.Last);
        }
    }

    public void OnFetchResponse(NodeId from, FetchResponse response)
    {
        timeouts.OnResponse(from);
        if (missingSlots is not null)
        {
            AddChosen(response.First, response.Batches);
            OnResponse(from, response.IsLast);
        }
    }

    public void OnVotesResponse(NodeId from, VotesResponse response)
    {
        if (!node.Configurations!.Contains(response.Acceptor))
        {
            return;
        }

        timeouts.OnResponse(from);
        window.AddTrimmed(response.TrimmedTo);
        if (missingSlots is null)
        {
            return;
        }

        foreach (var vote in response.Votes.Where(window.IsCertain))
        {
            window.AddChosen(vote.Slot, vote.Batch, state.AppliedTo);
        }

        AddChosen(response.Covers.First, votes?.Add(response) ?? []);

        // When all acceptors were asked, the request ends as soon as their votes let this learner advance; it does not wait for the others.
        OnResponse(requestedFrom is null ? null : from, requestedFrom is null ? HasAdvanced : response.IsLast);
    }

    public void RequestMissing()
    {
        if (window.FindMissing(state.AppliedTo, node.Options.FetchSlotsMax) is not { } slots)
        {
            if (missingSlots is not null && state.AppliedTo >= window.KnownChosenTo)
            {
                Reset();
                node.Report(new CaughtUp(state.AppliedTo));
            }

            return;
        }

        if (missingSlots is null)
        {
            missingSince = node.Now;
            firstAcceptor = (int)node.Random.Next(0, node.Configuration!.Acceptors.Count - 1);
        }

        missingSlots = slots;
        announced = slots.First > announced.ChosenTo ? (window.KnownChosenTo, node.Now) : announced;

        // Messages that are on their way usually bring the slots without a request.
        var isDue = node.Now.Since(missingSince) >= node.Options.MissingSlotDelayMilliseconds && node.Now.HasReached(nextRequestAt);
        if (isDue && !snapshots.IsFetching && !state.IsApplying && !ShouldWaitFor(slots.First))
        {
            if (isRequestPending)
            {
                EndRequest();
            }

            Request(slots, node.Context.OthersWith(Role.Learner));
            nextRequestAt = node.Now.Plus(FindTimeout());
        }
    }

    /// <summary>Forgets what was missing, because a snapshot has replaced the state.</summary>
    public void Reset()
    {
        missingSlots = null;
        votes = null;
        isRequestPending = false;
        nextSource = 0;
        failedRequests = 0;
    }

    // Rule Q8: the slot may wait on a link, in the response to the pending request or in the leader's own message.
    private bool ShouldWaitFor(Slot slot)
    {
        if (isRequestPending && !(requestedFrom is { } one ? [one] : AllAcceptors()).All(it => timeouts.HasPassed(it, nextRequestAt)))
        {
            return true;
        }

        // Until a leader is heard, votes count only from a quorum, which sends each batch several times. One is usually heard soon.
        if (window.Ballot == Ballot.Zero && failedRequests > 0 && node.Now.Since(missingSince) < node.Options.ElectionMinimumMilliseconds)
        {
            return true;
        }

        var delay = slot > window.Base ? node.Context.Links.DelayFrom(leader.Name) : 0;
        return delay > 0 && node.Now.Since(announced.At) < delay + node.Options.MissingSlotDelayMilliseconds;
    }

    private void AddChosen(Slot first, IReadOnlyList<Batch> batches)
    {
        var slot = first;
        foreach (var batch in batches)
        {
            window.AddChosen(slot, batch, state.AppliedTo);
            slot = slot.Next;
        }

        applier.Advance();
    }

    private void OnResponse(NodeId? from, bool isComplete)
    {
        if (!isRequestPending || from != requestedFrom)
        {
            return;
        }

        if (!isComplete)
        {
            nextRequestAt = from is null ? nextRequestAt : node.Now.Plus(FindTimeout());
            return;
        }

        // Send the next request at once, but back off after every source has failed.
        EndRequest();
        if (failedRequests < node.Context.OthersWith(Role.Learner).Count + AcceptorSources)
        {
            nextRequestAt = node.Now;
            RequestMissing();
        }
    }

    private void EndRequest()
    {
        isRequestPending = false;
        if (HasAdvanced)
        {
            failedRequests = 0;
        }
        else
        {
            failedRequests++;
            nextSource++;
        }
    }

    private void Request(SlotRange slots, IReadOnlyList<NodeId> learners)
    {
        var sourceCount = learners.Count + AcceptorSources;
        var isFromCurrentLeader = slots.First > window.Base;
        if (nextSource % sourceCount > learners.Count && isFromCurrentLeader && failedRequests == 0)
        {
            // Go back to a single acceptor: asking all of them is only needed for slots that earlier leaders proposed.
            nextSource--;
        }

        isRequestPending = true;
        appliedAtRequest = state.AppliedTo;
        var source = nextSource % sourceCount;
        if (source < learners.Count)
        {
            SendRequest(learners[source], new FetchRequest(slots, node.Options.FetchResponsesMax));
        }
        else if (source == learners.Count && isFromCurrentLeader)
        {
            // One acceptor is enough for slots that the current leader has proposed (rule L5).
            var acceptors = (node.Configurations!.Find(window.Ballot.Epoch) ?? node.Configuration!).Acceptors;
            var acceptor = new NodeId(acceptors[(firstAcceptor + (nextSource / sourceCount)) % acceptors.Count].Name, Role.Acceptor);
            SendRequest(acceptor, new VotesRequest(node.Random.NextBits(), slots, node.Options.FetchResponsesMax));
        }
        else
        {
            RequestFromAllAcceptors(slots);
        }

        if (failedRequests == 0)
        {
            node.Report(new CatchUpStarted(slots, requestedFrom?.Name ?? "the acceptors"));
        }
    }

    private void SendRequest(NodeId source, Message request)
    {
        requestedFrom = source;
        timeouts.OnRequest(source);
        node.SendAtOnce(source, request);
    }

    private void RequestFromAllAcceptors(SlotRange slots)
    {
        if (votes?.IsFor(slots.First, node.Configurations!, state.Machine.Reconfiguration) != true)
        {
            votes = new VoteCollector(node.Random.NextBits(), slots, node.Configurations!, state.Machine.Reconfiguration);
        }

        foreach (var acceptor in AllAcceptors())
        {
            SendRequest(acceptor, votes.Request);
        }

        requestedFrom = null;
    }

    private IEnumerable<NodeId> AllAcceptors() =>
        node.Configurations!.Acceptors.Select(acceptor => new NodeId(acceptor.Name, Role.Acceptor)).Distinct();

    private long FindTimeout() => requestedFrom is { } source ? FindTimeout(source) : AllAcceptors().Max(FindTimeout);

    private long FindTimeout(NodeId source) => timeouts.Stretch(
        source, node.Options.ResendMilliseconds * (node.Context.Links.WindowTo(source.Name) is null ? 1 : ConnectedResendIntervals));
}
