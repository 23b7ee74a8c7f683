using System.Diagnostics;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Text;
using Paxos.Node.Protos;

namespace Paxos.Administration.Reconfiguring;

/// <summary>
/// Reads and changes the set of acceptors (the voting members), retrying across leader elections and lost responses. A retry
/// names the epoch that the change started from, so a change cannot happen twice.
/// </summary>
/// <remarks>
/// An epoch numbers one configuration of the acceptors. A change creates the next epoch, which passes through the phases decided
/// (committed), switched (its acceptors vote), started (they elect a leader without the former ones) and complete (no former acceptor's
/// data is needed). Recovering means that a new leader does not know the phase yet.
/// </remarks>
public sealed class AcceptorsConnection(StoreConnection connection, IReporter reporter)
{
    private const string RuleTrailer = "paxos-rule";
    private const string UncertainText = "The membership change may or may not be committed; 'paxosctl acceptors' shows the current state.";
    private const string UnchangedText = "The acceptors were not changed.";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    // Shorter waits are not reported.
    private static readonly TimeSpan ProgressDelay = TimeSpan.FromSeconds(1);

    private readonly IProgressLine progress = reporter.StartProgress();
    private volatile bool wasConnected;
    private bool mayBeCommitted;

    /// <summary>Whether a change waits for acceptors that do not respond yet, for a caller that has just started them.</summary>
    public bool AwaitsAcceptors { get; init; }

    /// <exception cref="CommandFailure">No node can be reached, no leader responds in time, or the server is an etcd.</exception>
    public Task<AcceptorsState> ReadAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        PollAsync(state => state.Phase != AcceptorsPhase.Recovering, timeout, cancellationToken);

    /// <summary>Reads the acceptors once no change is in progress.</summary>
    /// <exception cref="CommandFailure">No leader responds, or a change does not complete in time.</exception>
    public async Task<AcceptorsState> ReadCompleteAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var state = await PollAsync(state => state.Phase == AcceptorsPhase.Complete, timeout, cancellationToken);
        return state.Phase == AcceptorsPhase.Complete ? state : throw CommandFailure.Unreachable(
            $"A change of the acceptors is not complete after {DurationText.FormatAge(timeout)}: {state.WaitsFor}. "
            + "Fix what the change is waiting for, and run the same command again.");
    }

    /// <summary>Waits until the committed (decided) change to an epoch has reached a phase.</summary>
    /// <exception cref="CommandFailure">The wait timed out.</exception>
    public async Task<AcceptorsState> WaitAsync(uint epoch, AcceptorsPhase phase, TimeSpan timeout, CancellationToken cancellationToken)
    {
        string waitError;
        try
        {
            var state = await PollAsync(state => state.HasReached(epoch, phase), timeout, cancellationToken);
            if (state.HasReached(epoch, phase))
            {
                return state;
            }

            waitError = $" after {DurationText.FormatAge(timeout)}: {state.WaitsFor}.";
        }
        catch (CommandFailure failure)
        {
            waitError = $": {failure.Message}";
        }
        catch (OperationCanceledException)
        {
            waitError = ": the wait was interrupted.";
        }

        throw CommandFailure.Unreachable($"Epoch {epoch} is decided, and not known to be {phase.ToWord()}{waitError} The cluster continues "
            + "the change by itself; the new membership is committed. Keep every acceptor's data "
            + "until 'paxosctl acceptors' says complete.");
    }

    /// <summary>Returns when the change is decided, or a dry run has passed.</summary>
    /// <param name="before">The state from which <paramref name="request"/> was made.</param>
    /// <exception cref="CommandFailure">The change was refused, another one won, or its outcome is unknown.</exception>
    public async Task<AcceptorsState> ChangeAsync(
        AcceptorsState before, ChangeAcceptorsRequest request, TimeSpan timeout, CancellationToken cancellationToken)
    {
        mayBeCommitted = false;
        try
        {
            return await ChangeWithRetriesAsync(before, request, timeout, cancellationToken);
        }
        catch (CommandFailure failure) when (mayBeCommitted)
        {
            throw CommandFailure.Unreachable($"{failure.Message} {UncertainText}");
        }
        catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable)
        {
            throw CommandFailure.Unreachable($"{failure.Message} {UnchangedText}");
        }
        catch (OperationCanceledException)
        {
            throw CommandFailure.Unreachable($"Interrupted. {(mayBeCommitted ? UncertainText : UnchangedText)}");
        }
        finally
        {
            progress.End();
        }
    }

    private async Task<AcceptorsState> ChangeWithRetriesAsync(
        AcceptorsState before, ChangeAcceptorsRequest request, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            var result = await SendAsync(request, cancellationToken);
            if (result.Failure is not { } failure)
            {
                return result.State!;
            }

            if ((await SendAsync(null, cancellationToken)).State is { } state && state.Epoch > before.Epoch)
            {
                // If exactly one change was committed, the state shows whether it was this request. After two or more, the outcome stays
                // unknown.
                mayBeCommitted &= state.Epoch > before.Epoch + 1;
                var matchesRequest = state.HasNames(request.Names)
                    && request.Replace.All(name => state.DiskOf(name)?.DiskId != before.DiskOf(name)?.DiskId);
                return matchesRequest && !request.DryRun ? state : throw CommandFailure.Rejected(
                    $"Another change was decided meanwhile: in epoch {state.Epoch} the acceptors are {string.Join(", ", state.Names)}. "
                    + "If you still want your change, run the command again.");
            }

            if (!IsRetryable(result, request) || clock.Elapsed >= timeout)
            {
                throw failure;
            }

            await PauseAsync(clock, failure.Message.Split(". ")[0], cancellationToken);
        }
    }

    // The rule is the safety check that made the leader reject the change. OneAtATime and NewestEpoch fail while another change is in
    // progress. The other four can fail just because the leader has not heard from all acceptors yet: they were just started, or a lost
    // response means that the leader may be new.
    private bool IsRetryable(CallResult result, ChangeAcceptorsRequest request) => result.Rule switch
    {
        "OneAtATime" or "NewestEpoch" => !request.DryRun,
        "BlankDisk" or "KeepsQuorum" or "HealthyToGrow" or "AllUpgraded" => AwaitsAcceptors || mayBeCommitted,
        _ => result.Failure?.ExitCode == PaxosctlExitCode.Unreachable,
    };

    // Returns the last state when the time is up.
    private async Task<AcceptorsState> PollAsync(Func<AcceptorsState, bool> isDone, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        try
        {
            while (true)
            {
                var (state, failure, _) = await SendAsync(null, cancellationToken);
                var shouldStop = state is null ? !wasConnected || failure!.ExitCode != PaxosctlExitCode.Unreachable : isDone(state);
                if (shouldStop || clock.Elapsed >= timeout)
                {
                    return state ?? throw failure!;
                }

                await PauseAsync(clock, state?.WaitsFor ?? "no leader responds", cancellationToken);
            }
        }
        finally
        {
            progress.End();
        }
    }

    private Task PauseAsync(Stopwatch clock, string reason, CancellationToken cancellationToken)
    {
        if (clock.Elapsed >= ProgressDelay)
        {
            progress.Show($"Waiting: {reason.TrimEnd('.')}.");
        }

        return Task.Delay(PollInterval, cancellationToken);
    }

    // A null change only reads the state. A change is safe to retry at another endpoint, because it names the epoch that it starts from.
    private async Task<CallResult> SendAsync(ChangeAcceptorsRequest? change, CancellationToken cancellationToken)
    {
        try
        {
            return await (change is null
                ? connection.QueryAsync((channel, options) => CallAsync(channel, null, options), cancellationToken)
                : connection.RunAsync(Effect.None, (channel, options) => CallAsync(channel, change, options), cancellationToken));
        }
        catch (CommandFailure failure)
        {
            return new CallResult(null, failure);
        }
    }

    private async Task<CallResult> CallAsync(EndpointChannel channel, ChangeAcceptorsRequest? change, CallOptions options)
    {
        try
        {
            return new CallResult(await (change is null
                ? channel.Acceptors.GetAcceptorsAsync(new GetAcceptorsRequest(), options)
                : channel.Acceptors.ChangeAcceptorsAsync(change, options)));
        }
        catch (RpcException exception) when (exception.Trailers.GetValue(RuleTrailer) is { } rule)
        {
            return new CallResult(null, CommandFailure.Rejected(exception.Status.Detail), rule);
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.Unimplemented)
        {
            return new CallResult(null, CommandFailure.Rejected(
                $"{channel.Endpoint} cannot show or change acceptors. Give this store's client nodes as --endpoints."));
        }
        catch (RpcException exception)
        {
            mayBeCommitted |= change is { DryRun: false } && channel.ToCallFailure(exception).IsConnected;
            throw;
        }
        finally
        {
            if (channel.IsHandshakeDone)
            {
                wasConnected = true;
            }
        }
    }

    /// <param name="Rule">The name of the safety check that made the leader reject the change; see acceptors.proto.</param>
    private sealed record CallResult(AcceptorsState? State, CommandFailure? Failure = null, string? Rule = null);
}
