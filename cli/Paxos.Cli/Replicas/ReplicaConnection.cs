using System.Diagnostics;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Node.Protos;

namespace Paxos.Cli.Replicas;

/// <summary>The calls of replica.proto. All are idempotent, so they are retried across elections and restarts of nodes.</summary>
internal sealed class ReplicaConnection(CommandContext context)
{
    private const string UncertainText = "The change may or may not have been made. It is safe to run the same command again.";

    // Long enough for an election, or the restart of the only endpoint.
    private static readonly TimeSpan OutageMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(50);

    // Endpoints that have never responded are probably wrong, so they are retried only for 'status --wait'.
    private volatile bool expectsResponse;
    private volatile bool isReplicaService;

    private delegate AsyncUnaryCall<ReplicaInfo> ReplicaCall(Replica.ReplicaClient client, CallOptions options);

    public Task<ReplicaInfo> ReadAsync(CancellationToken cancellationToken) => ReadAsync(context.Timeout, cancellationToken);

    public Task<ReplicaInfo> FenceAsync(FenceRequest request, CancellationToken cancellationToken) =>
        ChangeAsync((client, options) => client.FenceAsync(request, options), request.DryRun, cancellationToken, request.DryRun);

    public Task<ReplicaInfo> SwitchoverAsync(FenceRequest request, CancellationToken cancellationToken) =>
        ChangeAsync((client, options) => client.SwitchoverAsync(request, options), request.DryRun, cancellationToken, request.DryRun);

    /// <summary>Adds the result of one rehearsal to a status.</summary>
    public async Task AddRehearsalAsync(ReplicaInfo info, CancellationToken cancellationToken)
    {
        using var patient = context.Fork(context.TimeoutOr(OutageMax));
        try
        {
            var response = await SendAsync(patient, (client, it) => client.FenceAsync(new() { DryRun = true }, it), cancellationToken);
            info.FenceBlocker = response.Refusal;
            info.Rehearsal = response.Info?.Rehearsal;
        }
        catch (CommandFailure failure)
        {
            info.FenceBlocker = $"the rehearsal has no result. {failure.Message}";
        }
    }

    public Task<ReplicaInfo> PromoteAsync(PromoteRequest request, CancellationToken cancellationToken) =>
        ChangeAsync((client, options) => client.PromoteAsync(request, options), request.DryRun, cancellationToken);

    public Task<ReplicaInfo> ForgetAsync(ForgetRequest request, CancellationToken cancellationToken) =>
        ChangeAsync((client, options) => client.ForgetAsync(request, options), request.DryRun, cancellationToken);

    public async Task<ReplicaInfo> RetireAsync(RetireRequest request, CancellationToken cancellationToken)
    {
        await ReadAsync(cancellationToken);
        return await ChangeAsync((client, options) => client.RetireAsync(request, options), request.DryRun, cancellationToken);
    }

    public async Task<ReplicaInfo> ReinitializeAsync(ReinitializeRequest request, CancellationToken cancellationToken)
    {
        // This chooses the endpoint. A stopped replica that serves nobody would fail the usual health check.
        await ReadAsync(cancellationToken);
        return await ChangeAsync((client, options) => client.ReinitializeAsync(request, options), request.DryRun, cancellationToken);
    }

    public async Task<ReplicaInfo> ResynchronizeAsync(ResynchronizeRequest request, CancellationToken cancellationToken)
    {
        await ReadAsync(cancellationToken);
        return await ChangeAsync((client, options) => client.ResynchronizeAsync(request, options), request.DryRun, cancellationToken);
    }

    public Task<ReplicaInfo> CompareAsync(CompareReplicaRequest request, CancellationToken cancellationToken) =>
        ChangeAsync((client, options) => client.CompareAsync(request, options), isDryRun: true, cancellationToken);

    /// <summary>Waits for a healthy replica, whose nodes may still be starting.</summary>
    public async Task<ReplicaInfo> WaitForCopyAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        expectsResponse = true;
        var info = await ReadAsync(limit, cancellationToken);
        return await WaitAsync(ReplicaGoal.Copy, info, limit - clock.Elapsed, cancellationToken);
    }

    /// <summary>Polls from the state <paramref name="info"/> on, and shows the progress.</summary>
    /// <exception cref="CommandFailure">The goal cannot be reached, or the wait ended before it was.</exception>
    public async Task<ReplicaInfo> WaitAsync(ReplicaGoal goal, ReplicaInfo info, TimeSpan limit, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        using var progress = new SlowProgress(context.Environment, () => ReplicaText.Progress(info));
        while (!goal.IsReached(info))
        {
            if (goal.FindFailure(info) is { } reason)
            {
                throw CommandFailure.Rejected(reason);
            }

            if (clock.Elapsed >= limit)
            {
                throw CommandFailure.Unreachable($"The time of --wait is over. {ReplicaText.State(info)} {goal.Advice}");
            }

            progress.Update();
            info = await PollAsync(goal, limit - clock.Elapsed, cancellationToken);
        }

        return info;
    }

    private async Task<ReplicaInfo> PollAsync(ReplicaGoal goal, TimeSpan timeLeft, CancellationToken cancellationToken)
    {
        try
        {
            await Task.Delay(goal.PollInterval, cancellationToken);
            return await ReadAsync(timeLeft < OutageMax || goal == ReplicaGoal.Copy ? timeLeft : OutageMax, cancellationToken);
        }
        catch (CommandFailure failure)
        {
            throw new CommandFailure(failure.ExitCode, $"{failure.Message} {goal.Advice}");
        }
        catch (OperationCanceledException)
        {
            throw CommandFailure.Unreachable($"Interrupted. {goal.Advice}");
        }
    }

    private Task<ReplicaInfo> ReadAsync(TimeSpan retryTime, CancellationToken cancellationToken) => RetryAsync(
        () => context.QueryAsync(
            (channel, options) => CallAsync((client, it) => client.GetStatusAsync(new(), it), channel, options), cancellationToken),
        retryTime,
        cancellationToken);

    // A change goes to one endpoint at a time: a hedged copy could arrive after the user's next command.
    private async Task<ReplicaInfo> ChangeAsync(
        ReplicaCall call, bool isDryRun, CancellationToken cancellationToken, bool isRehearsal = false)
    {
        // A rehearsal takes many round trips to the source.
        using var patient = isRehearsal && context.Timeout == CommandContext.DefaultTimeout ? context.Fork(OutageMax) : null;
        try
        {
            return await RetryAsync(
                () => SendAsync(patient ?? context, call, cancellationToken), context.TimeoutOr(OutageMax), cancellationToken);
        }
        catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable && expectsResponse && !isDryRun)
        {
            throw CommandFailure.Unreachable($"{failure.Message} {UncertainText}");
        }
        catch (OperationCanceledException) when (!isDryRun)
        {
            throw CommandFailure.Unreachable($"Interrupted. {UncertainText}");
        }
    }

    private async Task<ReplicaInfo> RetryAsync(Func<Task<Response>> send, TimeSpan retryTime, CancellationToken cancellationToken)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                var response = await send();
                return response.Info ?? throw CommandFailure.Rejected(response.Refusal);
            }
            catch (CommandFailure failure)
                when (failure.ExitCode == PaxosctlExitCode.Unreachable && expectsResponse && clock.Elapsed < retryTime)
            {
                await Task.Delay(RetryInterval, cancellationToken);
            }
        }
    }

    private Task<Response> SendAsync(CommandContext via, ReplicaCall call, CancellationToken cancellationToken) =>
        via.RunAsync(Effect.None, (channel, options) => CallAsync(call, channel, options), cancellationToken);

    private async Task<Response> CallAsync(ReplicaCall call, EndpointChannel channel, CallOptions options)
    {
        try
        {
            var info = await call(new(channel.Invoker), options);
            isReplicaService = true;
            return new(info);
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.FailedPrecondition)
        {
            return new(null, PrintableText.FromText(exception.Status.Detail));
        }
        catch (RpcException exception) when (exception.StatusCode == StatusCode.Unimplemented)
        {
            return new(null, isReplicaService
                ? $"{channel.Endpoint} is too old for this command. Upgrade the replica's nodes."
                : $"{channel.Endpoint} is an etcd. Give the replica's client nodes as --endpoints.");
        }
        finally
        {
            if (channel.IsHandshakeDone)
            {
                expectsResponse = true;
            }
        }
    }

    private sealed record Response(ReplicaInfo? Info, string Refusal = "");
}
