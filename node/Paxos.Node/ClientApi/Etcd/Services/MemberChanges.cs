using Grpc.Core;
using Paxos.Consensus.Messages;
using Paxos.Node.ClientApi.Reconfiguring;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry;

namespace Paxos.Node.ClientApi.Etcd.Services;

/// <summary>
/// Executes a call of etcd's member API. etcd's tools make changes back to back and never retry, so this waits for a change in progress,
/// and continues across a change of leader.
/// </summary>
internal sealed class MemberChanges(
    AcceptorsService acceptors, INodeStatusSource status, ClientRequests requests, TimeProvider timeProvider)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>etcd's request timeout, extended on a slow cluster.</summary>
    private TimeSpan Timeout => RequestTimeouts.Maximum + LatencyAllowance;

    /// <summary>
    /// How long a call waits for a change to be complete, not only started, because callers stop a removed member at once. Below
    /// etcdctl's 5 s, unless the cluster is slow.
    /// </summary>
    private TimeSpan CompletionTimeout => TimeSpan.FromSeconds(3) + LatencyAllowance;

    // The allowance is one request's extra time on a slow cluster. A change takes several commits and an election.
    private TimeSpan LatencyAllowance => 4 * requests.Timeouts.Allowance;

    /// <summary>Waits until this node's status has caught up with the leader's membership.</summary>
    public Task RefreshAsync(CancellationToken cancellationToken) =>
        RepeatAsync((state, _) => Task.FromResult(IsLocalStatusCurrent(state)), cancellationToken);

    /// <summary>
    /// Repeats a step until nothing is left to do, the new configuration (epoch) is active, and this node's status shows it.
    /// </summary>
    /// <param name="step">Makes the next call needed to reach the desired state; returns null once it is reached.</param>
    public Task RunAsync(Func<AcceptorsState, Task?> step, ServerCallContext context) => RepeatAsync(
        async (state, elapsed) =>
        {
            if (step(state) is { } call)
            {
                await call;
                return false;
            }

            return IsLocalStatusCurrent(state)
                && state.Phase >= (elapsed < CompletionTimeout ? AcceptorsPhase.Complete : AcceptorsPhase.Started);
        },
        context.CancellationToken);

    /// <summary>Replaces the list of expected members: those that were added but have not joined yet.</summary>
    public Task ExpectAsync(AcceptorsState state, IEnumerable<ExpectedMemberEntry> members, ServerCallContext context) =>
        acceptors.SetExpectedMembers(new ExpectedMemberList { Version = state.Expected.Version + 1, Members = { members } }, context);

    /// <summary>Replaces the set of voting acceptors.</summary>
    public Task ChangeAsync(AcceptorsState state, IEnumerable<string> names, ServerCallContext context) =>
        acceptors.ChangeAcceptors(new ChangeAcceptorsRequest { FromEpoch = state.Epoch, Names = { names } }, context);

    private bool IsLocalStatusCurrent(AcceptorsState state) =>
        status.Current is var local && local.Epoch >= state.Epoch && local.Expected.Version >= state.Expected.Version;

    private async Task RepeatAsync(Func<AcceptorsState, TimeSpan, Task<bool>> attempt, CancellationToken cancellationToken)
    {
        var start = timeProvider.GetTimestamp();
        while (timeProvider.GetElapsedTime(start) is var elapsed && elapsed < Timeout)
        {
            try
            {
                if (await attempt(await acceptors.ReadAsync(cancellationToken), elapsed))
                {
                    return;
                }
            }
            catch (RpcException failure) when (failure.StatusCode == StatusCode.Unavailable
                || (AcceptorsMapping.FindRule(failure) is ChangeRule.OneAtATime or ChangeRule.NewestEpoch && elapsed < CompletionTimeout))
            {
                // The leader is unavailable, or another change is running or came first. The next attempt rereads the state.
            }

            await Task.Delay(PollInterval, timeProvider, cancellationToken);
        }

        throw new RpcException(EtcdStatus.Timeout);
    }
}
