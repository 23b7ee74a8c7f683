using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Cli.Output;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Commands;

/// <summary>
/// What one run of a paxosctl command works with: its standard streams, its output format, and a connection to the client nodes (the
/// servers that accept API requests).
/// </summary>
/// <remarks>
/// Each call states its <c>Effect</c>: <c>None</c> if it is safe to repeat, <c>Changes</c> if it must not be executed twice.
/// </remarks>
/// <param name="endpoints">The client nodes, in the order in which they are tried.</param>
/// <param name="timeout">The value of <c>--timeout</c>; null if it is not given.</param>
/// <param name="advice">The error message for when no default endpoint can be reached; null if the user chose the endpoints.</param>
internal sealed class CommandContext(
    CommandEnvironment environment, IReadOnlyList<Endpoint> endpoints, OutputFormat format, TimeSpan? timeout, string? advice)
        : IDisposable
{
    /// <summary>How often a command that follows the cluster polls it.</summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>The time between attempts of commands that retry after a failure.</summary>
    public static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMilliseconds(250);

    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(5);

    private readonly StoreConnection connection = new(endpoints, timeout ?? DefaultTimeout, advice);

    public CommandEnvironment Environment => environment;

    public IReadOnlyList<Endpoint> Endpoints => endpoints;

    public StoreConnection Connection => connection;

    public Printer Printer { get; } = new(format, environment.Output);

    public TimeSpan Timeout => timeout ?? DefaultTimeout;

    /// <summary>The value of <c>--timeout</c>, or <paramref name="fallback"/>.</summary>
    public TimeSpan TimeoutOr(TimeSpan fallback) => timeout ?? fallback;

    /// <inheritdoc cref="StoreConnection.CallAsync"/>
    public Task<TResponse> CallAsync<TResponse>(
        Effect effect,
        Func<EndpointChannel, CallOptions, AsyncUnaryCall<TResponse>> call,
        CancellationToken cancellationToken) =>
        connection.CallAsync(effect, call, cancellationToken);

    /// <inheritdoc cref="StoreConnection.QueryAsync"/>
    public Task<TResult> QueryAsync<TResult>(
        Func<EndpointChannel, CallOptions, Task<TResult>> query, CancellationToken cancellationToken) =>
        connection.QueryAsync(query, cancellationToken);

    /// <inheritdoc cref="StoreConnection.RunAsync"/>
    public Task<TResult> RunAsync<TResult>(
        Effect effect, Func<EndpointChannel, CallOptions, Task<TResult>> run, CancellationToken cancellationToken) =>
        connection.RunAsync(effect, run, cancellationToken);

    /// <summary>Makes a read-only call at one given endpoint. Returns a failure instead of throwing it.</summary>
    public async Task<(TResponse? Response, CommandFailure? Failure)> TryCallAsync<TResponse>(
        Endpoint endpoint, Func<EndpointChannel, CallOptions, AsyncUnaryCall<TResponse>> call, CancellationToken cancellationToken)
    {
        using var endpointConnection = new StoreConnection([endpoint], Timeout);
        try
        {
            return (await endpointConnection.CallAsync(Effect.None, call, cancellationToken), null);
        }
        catch (CommandFailure failure)
        {
            return (default, failure);
        }
    }

    /// <summary>A context with connections of its own, for concurrent work: a connection serves one request at a time.</summary>
    public CommandContext Fork(TimeSpan? otherTimeout = null) => new(environment, endpoints, format, otherTimeout ?? timeout, advice);

    public void WriteWarning(string text) => environment.Warn(text);

    /// <summary>Writes a line to standard error; forks may do so concurrently.</summary>
    public void WriteError(string line) => environment.Note(line);

    /// <summary>Retries a call while no endpoint is available, and warns once. A write with an unknown outcome is not retried.</summary>
    public async Task<TResult> RetryAsync<TResult>(Func<Task<TResult>> call, CancellationToken cancellationToken)
    {
        for (var isFirstAttempt = true; ; isFirstAttempt = false)
        {
            try
            {
                return await call();
            }
            catch (CommandFailure failure) when (failure is { ExitCode: PaxosctlExitCode.Unreachable, MayHaveHappened: false })
            {
                await Task.Delay(PauseAfterFailure, cancellationToken);
                if (isFirstAttempt)
                {
                    WriteWarning($"{failure.Message} Still trying.");
                }
            }
        }
    }

    /// <summary>
    /// Runs a command that ends only by Ctrl-C, or when the reader of standard output has closed it. Neither is a failure.
    /// </summary>
    public async Task FollowAsync(Func<CancellationToken, Task> follow, CancellationToken cancellationToken)
    {
        using var stopSource = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, environment.OutputClosed);
        try
        {
            await follow(stopSource.Token);
        }
        catch (OperationCanceledException) when (stopSource.IsCancellationRequested)
        {
        }
    }

    /// <summary>
    /// Returns the endpoints for commands that call each of them. Default endpoints that do not listen are dropped, because a local cluster
    /// may have fewer client nodes.
    /// </summary>
    public async Task<IReadOnlyList<Endpoint>> FindEndpointsAsync(CancellationToken cancellationToken)
    {
        if (advice is null)
        {
            return endpoints;
        }

        var isListening = await Task.WhenAll(endpoints.Select(endpoint => endpoint.IsListeningAsync(cancellationToken)));
        return isListening.Contains(true)
            ? [.. endpoints.Where((_, index) => isListening[index])]
            : throw CommandFailure.Unreachable(advice);
    }

    public void Dispose() => connection.Dispose();
}
