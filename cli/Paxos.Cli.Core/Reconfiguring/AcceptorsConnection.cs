using System.Diagnostics;
using Grpc.Core;
using Paxos.Api.Text;
using Paxos.Cli.Connections;
using Paxos.Cli.Failures;
using Paxos.Cli.Streams;
using Paxos.Node.Protos;

namespace Paxos.Cli.Reconfiguring;

/// <summary>
/// Reads and changes the set of acceptors, retrying across leader elections and lost responses. A retry always names the original epoch, so
/// a change cannot happen twice.
/// </summary>
/// <remarks>
/// An epoch numbers one configuration of the acceptors. A change creates the next epoch, and is complete once no disk of the previous one
/// is needed.
/// </remarks>
internal sealed class AcceptorsConnection(StoreConnection connection, CommandEnvironment environment)
{
    private const string RuleTrailer = "paxos-rule";
    private const string Uncertain = "The membership change may or may not be committed; 'paxosctl acceptors' shows the current state.";
    private const string Unchanged = "The acceptors were not changed.";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    // Shorter waits are not reported.
    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(1);

    private readonly ProgressLine progress = new(environment);
    private volatile bool wasConnected;
    private bool mayBeDecided;

    /// <summary>Whether a change waits for acceptors that do not respond yet, for a caller that has just started them.</summary>
    public bool AwaitsAcceptors { get; init; }

    /// <exception cref="CommandFailure">No node can be reached, no leader responds in time, or the nodes are too old.</exception>
    public Task<AcceptorsState> ReadAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        PollAsync(state => state.Phase != AcceptorsPhase.Recovering, timeout, cancellationToken);

    /// <summary>Reads the acceptors once no change is in progress.</summary>
    /// <exception cref="CommandFailure">No leader responds, or a change does not complete in time.</exception>
    public async Task<AcceptorsState> ReadCompleteAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var state = await PollAsync(state => state.Phase == AcceptorsPhase.Complete, timeout, cancellationToken);
        return state.Phase == AcceptorsPhase.Complete ? state : throw CommandFailure.Unreachable(
            $"A change of the acceptors is not complete after {DurationText.FormatAge(timeout)}: {state.WaitsFor}. "
            + "Repair that and run the same command again.");
    }

    /// <summary>Waits until an epoch that is decided has reached a phase.</summary>
    /// <exception cref="CommandFailure">The wait timed out.</exception>
    public async Task<AcceptorsState> WaitAsync(uint epoch, AcceptorsPhase phase, TimeSpan timeout, CancellationToken cancellationToken)
    {
        string obstacle;
        try
        {
            var state = await PollAsync(state => state.HasReached(epoch, phase), timeout, cancellationToken);
            if (state.HasReached(epoch, phase))
            {
                return state;
            }

            obstacle = $" after {DurationText.FormatAge(timeout)}: {state.WaitsFor}.";
        }
        catch (CommandFailure failure)
        {
            obstacle = $": {failure.Message}";
        }
        catch (OperationCanceledException)
        {
            obstacle = ": the wait was interrupted.";
        }

        throw CommandFailure.Unreachable($"Epoch {epoch} is decided, and not known to be {phase.ToWord()}{obstacle} The cluster continues "
            + "the change by itself; keep all disks until 'paxosctl acceptors' says complete.");
    }

    /// <summary>Returns when the change is decided, or a dry run has passed.</summary>
    /// <param name="before">The state from which <paramref name="request"/> was made.</param>
    /// <exception cref="CommandFailure">The change was refused, another one won, or its outcome is unknown.</exception>
    public async Task<AcceptorsState> ChangeAsync(
        AcceptorsState before, ChangeAcceptorsRequest request, TimeSpan timeout, CancellationToken cancellationToken)
    {
        mayBeDecided = false;
        try
        {
            return await RepeatAsync(before, request, timeout, cancellationToken);
        }
        catch (CommandFailure failure) when (mayBeDecided)
        {
            throw CommandFailure.Unreachable($"{failure.Message} {Uncertain}");
        }
        catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable)
        {
            throw CommandFailure.Unreachable($"{failure.Message} {Unchanged}");
        }
        catch (OperationCanceledException)
        {
            throw CommandFailure.Unreachable($"Interrupted. {(mayBeDecided ? Uncertain : Unchanged)}");
        }
        finally
        {
            progress.End();
        }
    }

    private async Task<AcceptorsState> RepeatAsync(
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
                // After two changes it is unknown which came first.
                mayBeDecided &= state.Epoch > before.Epoch + 1;
                var isWanted = state.HasNames(request.Names)
                    && request.Replace.All(name => state.DiskOf(name)?.DiskId != before.DiskOf(name)?.DiskId);
                return isWanted && !request.DryRun ? state : throw CommandFailure.Rejected(
                    $"Another change was decided meanwhile: epoch {state.Epoch} has {string.Join(", ", state.Names)}. "
                    + "Check whether this one is still wanted, and run it again.");
            }

            if (!IsRetryable(result, request) || clock.Elapsed >= timeout)
            {
                throw failure;
            }

            await PauseAsync(clock, failure.Message.Split(". ")[0], cancellationToken);
        }
    }

    // After a lost response the leader may be a new one, which has not heard from all acceptors yet.
    private bool IsRetryable(CallResult result, ChangeAcceptorsRequest request) => result.Rule switch
    {
        "OneAtATime" or "NewestEpoch" => !request.DryRun,
        "BlankDisk" or "KeepsQuorum" or "HealthyToGrow" or "AllUpgraded" => AwaitsAcceptors || mayBeDecided,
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
                var isFinal = state is null ? !wasConnected || failure!.ExitCode != PaxosctlExitCode.Unreachable : isDone(state);
                if (isFinal || clock.Elapsed >= timeout)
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
        if (clock.Elapsed >= QuietTime)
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
                $"{channel.Endpoint} cannot show or change acceptors: that needs version 0.3.0 or later. Upgrade all nodes first."));
        }
        catch (RpcException exception)
        {
            mayBeDecided |= change is { DryRun: false } && channel.ToCallFailure(exception).IsConnected;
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
