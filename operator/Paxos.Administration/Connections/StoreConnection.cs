using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Failures;
using Paxos.Api.Network;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Administration.Connections;

/// <summary>
/// Sends each request to an endpoint that can execute it. Reads may go to several endpoints until one responds. A write goes to an endpoint
/// that has just served a read, so that it is not lost in a node that is cut off. It is repeated at another endpoint only when it certainly
/// was not executed, so a lost response never makes it happen twice.
/// </summary>
/// <param name="endpoints">At least one; the last one that responded is tried first.</param>
/// <param name="timeout">The longest time for one request, over all endpoints.</param>
/// <param name="advice">The message when no endpoint can be reached; null: the error of each endpoint.</param>
public sealed class StoreConnection(IReadOnlyList<Endpoint> endpoints, TimeSpan timeout, string? advice = null) : IDisposable
{
    // How long to wait before also sending a read to the next endpoint. Longer than a read takes in a cluster that has a leader.
    private static readonly TimeSpan HedgingDelay = TimeSpan.FromSeconds(1.5);

    // After a successful response, the endpoint's health check is skipped for this long.
    private static readonly TimeSpan HealthCacheTime = TimeSpan.FromSeconds(1);

    private readonly EndpointChannel?[] channels = new EndpointChannel?[endpoints.Count];
    private int preferredIndex;
    private DateTime healthyUntil;

    /// <param name="cancellationToken">Ends the waiting; the request may still be executed.</param>
    /// <exception cref="CommandFailure">The request was rejected, or no endpoint responded in time.</exception>
    public Task<TResponse> CallAsync<TResponse>(
        Effect effect,
        Func<EndpointChannel, CallOptions, AsyncUnaryCall<TResponse>> call,
        CancellationToken cancellationToken) => effect == Effect.None
            ? QueryAsync(async (channel, options) => await call(channel, options), cancellationToken)
            : RunAsync(effect, async (channel, options) => await call(channel, options), cancellationToken);

    /// <summary>Makes a call that changes nothing, at several endpoints at once if necessary.</summary>
    public async Task<TResult> QueryAsync<TResult>(
        Func<EndpointChannel, CallOptions, Task<TResult>> query, CancellationToken cancellationToken)
    {
        var failures = new CallFailure?[endpoints.Count];
        var (_, result) = await QueryFirstAsync(query, Effect.None, DateTime.UtcNow + timeout, failures, cancellationToken);
        return result;
    }

    /// <summary>Makes a call that consists of several messages, or that changes something.</summary>
    public async Task<TResult> RunAsync<TResult>(
        Effect effect, Func<EndpointChannel, CallOptions, Task<TResult>> run, CancellationToken cancellationToken)
    {
        var deadline = DateTime.UtcNow + timeout;
        var failures = new CallFailure?[endpoints.Count];
        while (true)
        {
            var chosen = await ChooseEndpointAsync(effect, deadline, failures, cancellationToken);
            var channel = GetChannel(chosen);
            try
            {
                var result = await channel.RunAsync(run, new CallOptions(deadline: deadline, cancellationToken: cancellationToken));
                MarkHealthy(chosen);
                return result;
            }
            catch (RpcException exception)
            {
                ThrowIfInterrupted(effect, cancellationToken);
                failures[chosen] = ResetChannel(channel, chosen, exception);
            }

            var failure = failures[chosen]!;
            if (!failure.TryAnotherEndpoint || (effect == Effect.Changes && failure.MayHaveHappened)
                || !Array.Exists(failures, other => other is null) || DateTime.UtcNow >= deadline)
            {
                throw await CreateFailureAsync(effect, failures);
            }
        }
    }

    public void Dispose() => Array.ForEach(channels, channel => channel?.Dispose());

    // A write needs an endpoint that reaches a leader and a majority. Any other request needs one that responds.
    private async Task<int> ChooseEndpointAsync(
        Effect effect, DateTime deadline, CallFailure?[] failures, CancellationToken cancellationToken)
    {
        if (DateTime.UtcNow < healthyUntil && failures[preferredIndex] is null)
        {
            return preferredIndex;
        }

        var healthRead =
            new RangeRequest { Key = ByteString.CopyFromUtf8("health"), KeysOnly = true, Serializable = effect == Effect.None };
        var (chosen, _) = await QueryFirstAsync(IsReachableAsync, effect, deadline, failures, cancellationToken);
        return chosen;

        // An endpoint that rejects the read is reachable, too.
        async Task<bool> IsReachableAsync(EndpointChannel channel, CallOptions options)
        {
            try
            {
                // An authenticated user may lack permission to read the health key, which would add a denial to the audit log for each
                // command. Use calls that need no key permission instead.
                Task probe = (channel.Endpoint.Settings.HasIdentity, effect) switch
                {
                    (false, _) => channel.Etcd.Keys.RangeAsync(healthRead, options).ResponseAsync,
                    (true, Effect.None) => channel.Etcd.Members.MemberListAsync(new(), options).ResponseAsync,
                    _ => channel.Etcd.Maintenance.AlarmAsync(new(), options).ResponseAsync,
                };
                await probe;
            }
            catch (RpcException exception) when (!channel.ToCallFailure(exception).TryAnotherEndpoint)
            {
            }

            return true;
        }
    }

    // A hedged read: queries the endpoints that have not failed yet, adding the next whenever one is slow or fails. The first response
    // wins, even a rejection. Failures are recorded by endpoint index; the effect only selects how they are reported.
    private async Task<(int Endpoint, TResult Result)> QueryFirstAsync<TResult>(
        Func<EndpointChannel, CallOptions, Task<TResult>> query,
        Effect effect,
        DateTime deadline,
        CallFailure?[] failures,
        CancellationToken cancellationToken)
    {
        var candidates = Enumerable.Range(0, endpoints.Count).Select(offset => (preferredIndex + offset) % endpoints.Count)
            .Where(index => failures[index] is null);
        try
        {
            var (chosen, result, rejection) = await Hedging.FirstResultAsync([.. candidates.Select(CreateAttempt)], cancellationToken);
            if (rejection is not null)
            {
                cancellationToken.ThrowIfCancellationRequested();
                throw CreateFailure(effect, [rejection], rejection.ClusterHealth);
            }

            MarkHealthy(chosen);
            return (chosen, result!);
        }
        catch (RpcException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw await CreateFailureAsync(effect, failures);
        }

        Hedging.Attempt<(int, TResult?, CallFailure?)> CreateAttempt(int index) => new(
            async token =>
            {
                var channel = GetChannel(index);
                try
                {
                    return (index, await channel.RunAsync(query, new CallOptions(deadline: deadline, cancellationToken: token)), null);
                }
                catch (RpcException) when (token.IsCancellationRequested)
                {
                    // Another attempt was faster, which is not a failure of this endpoint.
                    throw;
                }
                catch (RpcException exception) when (channel.ToCallFailure(exception) is { TryAnotherEndpoint: false } rejection)
                {
                    return (index, default, rejection);
                }
                catch (RpcException exception)
                {
                    // A read changes nothing, whatever happened to it.
                    failures[index] = ResetChannel(channel, index, exception) with { MayHaveHappened = false };
                    throw;
                }
            },
            async token =>
            {
                var channel = GetChannel(index);
                await channel.WaitForHandshakeAsync(token);
                if (channel.IsHandshakeDone)
                {
                    await Task.Delay(HedgingDelay < timeout / endpoints.Count ? HedgingDelay : timeout / endpoints.Count, token);
                }
            });
    }

    private EndpointChannel GetChannel(int index) =>
        channels[index] ??= new EndpointChannel(endpoints[index], timeout) { HasAlternative = endpoints.Count > 1 };

    private void MarkHealthy(int index)
    {
        preferredIndex = index;
        healthyUntil = DateTime.UtcNow + HealthCacheTime;
    }

    // A new channel replaces the broken one, because it has to learn again whether the endpoint responds.
    private CallFailure ResetChannel(EndpointChannel channel, int index, RpcException exception)
    {
        var failure = channel.ToCallFailure(exception);
        channel.Dispose();
        channels[index] = null;
        healthyUntil = default;
        return failure;
    }

    private static void ThrowIfInterrupted(Effect effect, CancellationToken cancellationToken)
    {
        if (effect == Effect.Changes && cancellationToken.IsCancellationRequested)
        {
            throw CommandFailure.Unreachable("Interrupted. The write may or may not have happened.");
        }

        cancellationToken.ThrowIfCancellationRequested();
    }

    // A node that cannot execute the request may still know the cluster's state.
    private async Task<CommandFailure> CreateFailureAsync(Effect effect, CallFailure?[] failures)
    {
        var occurred = failures.OfType<CallFailure>().ToArray();
        var health = occurred.Select(failure => failure.ClusterHealth).FirstOrDefault(health => health is not null);
        for (var index = 0; index < failures.Length && health is null; index++)
        {
            if (failures[index] is { IsConnected: true, ExitCode: PaxosctlExitCode.Unreachable })
            {
                health = await GetChannel(index).ReadServiceProblemAsync();
            }
        }

        return advice is not null && !Array.Exists(occurred, failure => failure.IsConnected || failure.WasClosedByServer)
            ? new CommandFailure(occurred[^1].ExitCode, $"{advice}{DescribeEffect(effect, occurred)}")
            : CreateFailure(effect, occurred, health);
    }

    private static CommandFailure CreateFailure(Effect effect, CallFailure[] failures, string? health)
    {
        var reasons = failures.Where(failure => health is null || !failure.IsTimeout).Select(failure => failure.Reason);
        var mainFailure = Array.Find(failures, failure => !failure.TryAnotherEndpoint) ?? failures[^1];
        string?[] sentences =
        [
            string.Join("; ", reasons) is { Length: > 0 } text ? $"{text}." : null,
            health is null ? mainFailure.Advice : $"The cluster {health}.",
        ];
        return new CommandFailure(mainFailure.ExitCode, $"{string.Join(' ', sentences.OfType<string>())}{DescribeEffect(effect, failures)}")
        {
            MayHaveHappened = effect == Effect.Changes && Array.Exists(failures, failure => failure.MayHaveHappened),
        };
    }

    private static string DescribeEffect(Effect effect, CallFailure[] failures)
    {
        if (effect == Effect.None)
        {
            return "";
        }

        if (Array.Exists(failures, failure => failure.MayHaveHappened))
        {
            return " The write may or may not have happened.";
        }

        return " Nothing was written.";
    }
}

/// <summary>Whether a request may be sent again when its response was lost.</summary>
public enum Effect
{
    /// <summary>The request is read-only or idempotent, so it may be retried at any endpoint.</summary>
    None,

    /// <summary>The request changes the store. It is sent again only when it certainly was not executed.</summary>
    Changes,
}
