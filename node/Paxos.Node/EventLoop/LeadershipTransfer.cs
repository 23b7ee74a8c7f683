using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Asks this process's proposer to transfer the leadership, for <c>MoveLeader</c> and before a shutdown. The request is posted to the event
/// loop, and the proposer answers with an event: <c>HandOverStarted</c>, which names the successor, or <c>HandOverFailed</c>. Thread-safe.
/// </summary>
/// <param name="inbox">Brings the requests to the proposer.</param>
/// <param name="proposer">Its address; null where this process holds no proposer.</param>
internal sealed class LeadershipTransfer(Inbox inbox, NodeId? proposer, TimeProvider timeProvider) : ITickObserver, IRoleEventObserver
{
    /// <summary>The proposer chooses its successor in its next step; only a node that is too busy takes longer.</summary>
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(1);

    /// <summary>How long a shutdown waits for another leader while no transfer is in flight, as after a failed one.</summary>
    private static readonly TimeSpan StepDownTimeout = TimeSpan.FromMilliseconds(1_500);

    /// <summary>The same timeout while a transfer is in flight, for slow links or disks. It must fit into a pod's grace period.</summary>
    private static readonly TimeSpan StepDownTimeoutMax = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    private readonly Lock gate = new();
    private TaskCompletionSource<string>? pendingSuccessor;
    private volatile bool isLeading;
    private volatile bool isTransferring;

    /// <summary>Whether the proposer led after the newest tick.</summary>
    public bool IsLeading => isLeading;

    void ITickObserver.AfterTick(HostedRoles roles, Instant now)
    {
        if (roles.Find<Proposer>() is { } role)
        {
            Observe(role.Activity == ProposerActivity.Leading);
        }
    }

    void IRoleEventObserver.OnEvent(NodeId role, Event roleEvent) => Observe(roleEvent);

    /// <summary>Records whether the proposer leads. The event loop calls it after each timer tick.</summary>
    public void Observe(bool leads) => isLeading = leads;

    /// <summary>Completes the pending request if the event says that a transfer has started or failed.</summary>
    public void Observe(Event roleEvent)
    {
        var target = roleEvent switch
        {
            HandOverStarted started => started.Target,
            HandOverFailed => string.Empty,
            _ => null,
        };
        if (target is not null)
        {
            isTransferring = roleEvent is HandOverStarted;
            lock (gate)
            {
                pendingSuccessor?.TrySetResult(target);
            }
        }
    }

    /// <summary>Asks the proposer to transfer the leadership.</summary>
    /// <param name="target">The next leader; empty: the proposer chooses.</param>
    /// <param name="isPinned">Whether a user chose the target explicitly, as opposed to an automatic transfer.</param>
    /// <returns>Who was asked to take over; empty when nobody can, null when the proposer did not respond in time.</returns>
    public async Task<string?> TransferAsync(string target, bool isPinned, CancellationToken cancellationToken)
    {
        var successor = BeginTransfer();
        inbox.PostFromHost(proposer!.Value, new TransferLeadership(target) { IsPinned = isPinned });
        try
        {
            return await successor.WaitAsync(ResponseTimeout, timeProvider, cancellationToken);
        }
        catch (TimeoutException)
        {
            return null;
        }
    }

    /// <summary>Tells the proposer that the process stops, and waits until it no longer leads or has found no successor.</summary>
    public async Task StepDownAsync(CancellationToken cancellationToken)
    {
        if (proposer is not { } proposerId)
        {
            return;
        }

        var successor = BeginTransfer();
        inbox.PostFromHost(proposerId, new Stopping());
        var start = timeProvider.GetTimestamp();
        var hasNoSuccessor = false;
        while (isLeading && !hasNoSuccessor && timeProvider.GetElapsedTime(start) < (isTransferring ? StepDownTimeoutMax : StepDownTimeout))
        {
            await Task.Delay(PollInterval, timeProvider, cancellationToken);
            hasNoSuccessor = successor is { IsCompletedSuccessfully: true, Result.Length: 0 };
        }
    }

    private Task<string> BeginTransfer()
    {
        lock (gate)
        {
            // Two callers at the same time ask for one transfer and get the same result.
            pendingSuccessor = pendingSuccessor is { Task.IsCompleted: false }
                ? pendingSuccessor
                : new(TaskCreationOptions.RunContinuationsAsynchronously);
            return pendingSuccessor.Task;
        }
    }
}
