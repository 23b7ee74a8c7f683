using System.Diagnostics;
using Grpc.Core;
using Paxos.Node.Protos.Etcd;
using Paxos.Processes;
using Paxos.Processes.Crowds;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>The callers of a phase. They connect first, and then all send their first request at the same moment.</summary>
internal sealed class Callers : IDisposable
{
    // Cheap calls would otherwise measure this process, and fill the store.
    private const int CallsMax = 5;

    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan PauseAfterRefusal = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(100);

    private readonly Phase phase;
    private readonly string name;
    private readonly DrawnStore store;
    private readonly IReadOnlyList<StoreClient> nodes;
    private readonly List<Caller> callers = [];
    private readonly TaskCompletionSource start = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource over = new();

    /// <param name="name">Begins the names of its calls.</param>
    public Callers(Phase phase, string name, DrawnStore store, IReadOnlyList<StoreClient> nodes)
    {
        (this.phase, this.name, this.store, this.nodes) = (phase, name, store, nodes);
        Tallies = [.. phase.Kinds.Select(kind => new Tally(kind))];
        var shared = nodes.Select(_ => Connect()).ToArray();
        var random = new Random(phase.Seed);
        for (var number = 0; number < phase.Callers; number++)
        {
            var node = random.Next(nodes.Count);
            var transport = phase.Transport == Transport.Any ? (Transport)random.Next(3) : phase.Transport;
            var manner = (Manner)Math.Min(random.Next(10), (int)Manner.Reads);
            callers.Add(new(
                number,
                node,
                transport == Transport.Streams ? shared[node] : Connect(),
                transport == Transport.Json,
                phase.HasRudeCallers ? manner : Manner.Reads,
                Tallies[number % Tallies.Count],
                new Random(random.Next())));
        }

        static HttpMessageInvoker Connect() => new(TestHandler.Create(tls: null));
    }

    private enum Manner
    {
        Leaves,
        NeverReads,
        Reads,
    }

    public IReadOnlyList<Tally> Tallies { get; }

    /// <summary>Makes a cheap call on each connection.</summary>
    public Task ConnectAsync() => Parallel.ForEachAsync(
        callers.DistinctBy(caller => caller.Http), new ParallelOptions { MaxDegreeOfParallelism = 32 }, async (caller, _) =>
        {
            using var limit = new CancellationTokenSource(TimeLimits.Response);
            var call = Call.Of<MemberListResponse>(new MemberListRequest());
            var isJson = caller.PrefersJson && Draw(caller, 0).JsonPath is not null;
            using var request = call.Encode(nodes[caller.Node].Endpoint, isJson);
            using var response = await caller.Http.SendAsync(request, limit.Token);
            await response.Content.CopyToAsync(Stream.Null, limit.Token);
        });

    /// <summary>Returns when each caller has an outcome for its last call, or a member has ended.</summary>
    /// <returns>How late this process itself was at worst, which tells a busy machine from a slow store.</returns>
    public async Task<TimeSpan> RunAsync(ProcessCluster cluster)
    {
        using var abort = new CancellationTokenSource();

        // The node's own timeout is at most 7 s, 12 s more for its first writes, and 30 s more on a slow cluster.
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(abort.Token);
        patience.CancelAfter(TimeLimits.Process);
        var running = Task.WhenAll(callers.Select(caller => RunAsync(caller, patience.Token, abort.Token)));
        over.CancelAfter(Duration);
        start.SetResult();
        var lag = TimeSpan.Zero;
        while (!running.IsCompleted)
        {
            var before = Stopwatch.GetTimestamp();
            await Task.Delay(LookInterval);
            lag = new[] { lag, Stopwatch.GetElapsedTime(before) - LookInterval }.Max();
            if (cluster.Nodes.Any(node => !node.IsRunning))
            {
                await abort.CancelAsync();
            }
        }

        await running;
        return lag;
    }

    public void Dispose()
    {
        callers.ForEach(caller => caller.Http.Dispose());
        over.Dispose();
    }

    private Call Draw(Caller caller, int count) =>
        caller.Tally.Kind.Draw(new Operations(store, caller.Random, $"{name}/{caller.Number}-{count}", caller.Number));

    private async Task RunAsync(Caller caller, CancellationToken patience, CancellationToken abort)
    {
        // A kind that the others crowd out must be served once they have gone.
        for (var count = 0; !patience.IsCancellationRequested && (count == 0 || GoesOn(count)); count++)
        {
            if (await CallAsync(caller, Draw(caller, count), patience, abort) != Outcome.Answered && !IsDone(caller))
            {
                await Task.Delay(PauseAfterRefusal, CancellationToken.None);
            }
        }

        bool GoesOn(int count) => (count < CallsMax && !over.IsCancellationRequested)
            || (caller.Manner == Manner.Reads && !caller.Tally.HasAnswer && caller.Tally[Outcome.Failed] == 0);
    }

    private bool IsDone(Caller caller) => over.IsCancellationRequested && (caller.Tally.HasAnswer || caller.Manner != Manner.Reads);

    private async Task<Outcome> CallAsync(Caller caller, Call call, CancellationToken patience, CancellationToken abort)
    {
        var isJson = caller.PrefersJson && call.JsonPath is not null;
        using var request = call.Encode(nodes[caller.Node].Endpoint, isJson);
        await start.Task;
        using var leaving = CancellationTokenSource.CreateLinkedTokenSource(patience);
        if (caller.Manner == Manner.Leaves)
        {
            leaving.CancelAfter(caller.Random.Next(500));
        }

        var sentAt = Stopwatch.GetTimestamp();
        var (outcome, reason, answer) = (Outcome.Left, "", default(ResponseReader));
        try
        {
            var sending = caller.Http.SendAsync(request, leaving.Token);
            using var response = await (caller.Tally.Kind.Waits ? UntilDoneAsync(caller, sending, leaving) : sending);
            if (caller.Manner == Manner.NeverReads)
            {
                await Task.Delay(Timeout.Infinite, over.Token);
            }

            var begins = response.IsSuccessStatusCode && !response.Headers.Contains("grpc-status");
            var isSample = begins && caller.Manner == Manner.Reads && caller.Tally.TakesSample();
            var reader = new ResponseReader(call, isJson, isSample);

            // The large responses of a thousand callers would take minutes, so only the samples are sure to be read to their end.
            var reading = reader.ReadAsync(response, leaving.Token);
            var status = await (isSample && !call.IsEndless ? reading : UntilDoneAsync(caller, reading, leaving));
            outcome = status.StatusCode == call.Accepted ? Outcome.Answered : Tally.OutcomeOf(status);
            (reason, answer) = ($"{status.StatusCode}: {status.Detail}", status.StatusCode == StatusCode.OK ? reader : null);
        }
        catch (Exception failure) when (RawWatcher.IsBroken(failure))
        {
            (outcome, reason) = abort.IsCancellationRequested ? (Outcome.Left, "")
                : patience.IsCancellationRequested ? (Outcome.Failed, $"no whole response within {TimeLimits.Process.TotalSeconds} s")
                : failure is OperationCanceledException || leaving.IsCancellationRequested ? (Outcome.Left, "")
                : (Outcome.Failed, $"the call broke: {failure.GetBaseException().Message}");
        }

        // This also finds false timeouts of calls without a marker.
        if (outcome == Outcome.TimedOut && Stopwatch.GetElapsedTime(sentAt) < Markers.Promptly)
        {
            (outcome, reason) = (Outcome.Failed, $"a timeout before its time: {reason}");
        }

        if (call.Marker is { } marker)
        {
            caller.Tally.Add(new MarkedCall(marker, caller.Node, sentAt, outcome));
        }

        if (answer is null)
        {
            caller.Tally.Add(outcome, reason);
            return outcome;
        }

        caller.Tally.AddAnswer(call, answer);
        return call.Then is { } then ? await CallAsync(caller, then(answer.Parse()[0]), patience, abort) : outcome;
    }

    /// <summary>Awaits a part of a call, and leaves the call when the caller is done.</summary>
    private async Task<T> UntilDoneAsync<T>(Caller caller, Task<T> work, CancellationTokenSource leaving)
    {
        while (!work.IsCompleted && await Task.WhenAny(work, Task.Delay(PauseAfterRefusal)) != work)
        {
            if (IsDone(caller))
            {
                await leaving.CancelAsync();
            }
        }

        return await work;
    }

    private sealed record Caller(
        int Number, int Node, HttpMessageInvoker Http, bool PrefersJson, Manner Manner, Tally Tally, Random Random);
}
