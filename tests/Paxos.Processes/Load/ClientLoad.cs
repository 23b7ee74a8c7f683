using Paxos.Linearizability.Models;
using Paxos.Primitives;
using Paxos.Store;

namespace Paxos.Processes.Load;

/// <summary>
/// The recorded workload on etcd's API: loops that write and read, one that keeps leases, one that compacts, and three watches. A call that
/// fails is not repeated. <see cref="Audit"/> judges it; docs/internals/testing-histories.md describes both.
/// </summary>
internal sealed partial class ClientLoad : IAsyncDisposable
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(5);

    private readonly IReadOnlyList<IRoute> routes;
    private readonly TimeSpan pause;
    private readonly CancellationTokenSource finishing = new();
    private readonly CancellationTokenSource stopping = new();
    private readonly List<Task> loops = [];
    private readonly Task begun;
    private readonly Prng random;
    private volatile bool hasQuietWatches;
    private int visitors;
    private int acknowledgedWrites;

    private ClientLoad(string prefix, IReadOnlyList<IRoute> routes, TimeSpan pause, ulong seed, bool isAlone)
    {
        random = new Prng(seed);
        Prefix = prefix;
        Requests = new Requests(prefix);
        this.routes = routes;
        this.pause = pause;
        Keys = isAlone ? StoreCalls.Everything : Requests.All;
        Witness = new Follower("witness", Recorder, Keys, hasPrevious: true);
        begun = BeginAsync();
    }

    /// <summary>The load's clock.</summary>
    public TimeSpan Now => Recorder.Now;

    /// <summary>What every key and value begins with.</summary>
    public string Prefix { get; }

    /// <summary>Everything that was called so far.</summary>
    public CallRecorder Recorder { get; } = new();

    public Requests Requests { get; }

    /// <summary>The keys that it answers for.</summary>
    public RangeOperation Keys { get; }

    /// <summary>The watch that misses nothing, because compactions wait for it.</summary>
    public Follower Witness { get; }

    /// <summary>The puts, deletions and transactions so far.</summary>
    public IReadOnlyList<WriteRecord> Writes => [.. Recorder.Calls.Where(WriteRecord.IsOfKeys).Select(WriteRecord.FromCall)];

    /// <summary>How many of them were acknowledged.</summary>
    public int AcknowledgedWrites => Volatile.Read(ref acknowledgedWrites);

    /// <summary>So that a loop does not spin on a node that is down.</summary>
    private TimeSpan PauseAfterFailure => TimeSpan.FromMilliseconds(Math.Max(20, 10 * pause.TotalMilliseconds));

    /// <summary>Starts the loops.</summary>
    /// <param name="prefix">What every key and value begins with; no earlier load on the store has had it.</param>
    /// <param name="routes">Each loop keeps to one of them, and each stream of a watch takes any.</param>
    /// <param name="writers">How many loops write.</param>
    /// <param name="readers">How many read.</param>
    /// <param name="pause">How long those wait after each answer; zero for as fast as they can.</param>
    /// <param name="seed">It decides what each loop asks for.</param>
    /// <param name="sharing">Who else uses the store.</param>
    public static ClientLoad Start(
        string prefix, IReadOnlyList<IRoute> routes, int writers, int readers, TimeSpan pause, ulong seed = 1, Sharing sharing = default)
    {
        var load = new ClientLoad(prefix, routes, pause, seed, sharing is Sharing.Nobody or Sharing.Replica);
        var objects = load.Requests.Family("objects");
        var group = load.Requests.Family("group");
        Enumerable.Range(1, writers).ToList().ForEach(number => load.Repeat($"writer{number}", load.WriteAsync));
        Enumerable.Range(1, readers).ToList().ForEach(number => load.Repeat($"reader{number}", load.ReadAsync));
        load.Repeat("leases", load.LeaseAsync);
        Follow(load.Witness);
        Follow(new Follower("objects", load.Recorder, objects, hasPrevious: false));
        Follow(new Follower("group", load.Recorder, group, hasPrevious: true));
        if (sharing is Sharing.Clients or Sharing.Nobody)
        {
            load.AddCompactor(() => Task.FromResult(long.MaxValue));
        }

        return load;

        void Follow(Follower follower) => load.Repeat("watch", loop => load.FollowAsync(loop, follower));
    }

    /// <summary>Adds the loop that compacts, never beyond the revision that <paramref name="readLimit"/> gives.</summary>
    public void AddCompactor(Func<Task<long>> readLimit) => Repeat("compactor", loop => CompactAsync(loop, readLimit));

    /// <summary>Adds watches of disjoint keys that are rarely written. They have one route to themselves, if there are several.</summary>
    public void AddQuietWatches()
    {
        hasQuietWatches = true;
        Repeat("quiet-writer", WriteQuietAsync);
        foreach (var number in Enumerable.Range(1, QuietWatches))
        {
            var follower = new Follower($"quiet{number}", Recorder, Requests.Family($"quiet/{number}"), hasPrevious: number % 2 == 0);
            Repeat("watch", loop => FollowQuietAsync(loop, follower));
        }
    }

    /// <summary>One more write, at once, beside those of the loops.</summary>
    public async Task WriteAsync(IRoute route)
    {
        await begun;
        await CallAsync($"visitor{Interlocked.Increment(ref visitors)}", route, Requests.Record());
    }

    /// <summary>Waits until so many writes that were issued at some time or later are acknowledged.</summary>
    /// <exception cref="TimeoutException">They are not within <see cref="ProcessCluster.Timeout"/>.</exception>
    public Task UntilAcknowledgedAsync(int count, TimeSpan issuedSince) =>
        UntilAsync($"{count} writes of {Prefix} are acknowledged", count, issuedSince, WriteRecord.IsOfKeys);

    /// <summary>Waits until so many linearizable reads that were issued at some time or later are answered.</summary>
    /// <exception cref="TimeoutException">They are not within <see cref="ProcessCluster.Timeout"/>.</exception>
    public Task UntilReadAsync(int count, TimeSpan issuedSince) =>
        UntilAsync($"{count} reads are answered", count, issuedSince, call => call is { Operation: RangeOperation, IsSerializable: false });

    /// <summary>Ends the loops when their calls have ended, so that every failure is the cluster's.</summary>
    public async Task FinishAsync()
    {
        await finishing.CancelAsync();
        await Task.WhenAll(loops);
    }

    /// <summary>Ends the loops. Calls that are under way may or may not take effect.</summary>
    public Task StopAsync() => Task.WhenAll(FinishAsync(), stopping.CancelAsync());

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        finishing.Dispose();
        stopping.Dispose();
    }

    private void Repeat(string name, Func<Loop, Task> round) =>
        loops.Add(RepeatAsync(new Loop(name, routes[loops.Count % routes.Count], new Prng(random.NextBits())), round));

    private Task UntilAsync(string what, int count, TimeSpan issuedSince, Func<StoreCall, bool> counts) => Wait.UntilAsync(
        what,
        async () =>
        {
            if (loops.Find(loop => loop.IsFaulted) is { } broken)
            {
                await broken;
            }

            var answered = Recorder.Calls.Where(call => call.IsAnswered && CallRecorder.Time(call.InvokedAt) >= issuedSince);
            return answered.Count(counts) >= count;
        },
        interval: LookInterval,
        evidence: () => Task.FromResult($"Failures: {string.Join(", ", Recorder.Failures)}"));
}

/// <summary>Who else uses the store of a load.</summary>
internal enum Sharing
{
    /// <summary>Clients that write other keys, and compact nothing during the load.</summary>
    Clients,

    /// <summary>Nobody ever has, so the load must account for every revision.</summary>
    Nobody,

    /// <summary>Other loads, at the same time. None of them compacts, for that would take events from the others.</summary>
    Loads,

    /// <summary>Only a replica cluster. As with <see cref="Nobody"/>, but without compactions, which could overtake the replica.</summary>
    Replica,
}
