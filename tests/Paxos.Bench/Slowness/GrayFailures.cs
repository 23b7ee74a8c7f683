using System.Diagnostics;
using Grpc.Core;
using Paxos.Bench.Goals;
using Paxos.Bench.Output;
using Paxos.Bench.Systems;
using Paxos.Processes.Gray;
using Paxos.Processes.Isolation;
using Paxos.Processes.Slowness;

namespace Paxos.Bench.Slowness;

/// <summary>The part <c>gray</c>: how soon each system gets over a cut link or a sick leader. Each trial has a new cluster.</summary>
internal sealed class GrayFailures(BenchArguments arguments, TextWriter progress)
{
    private const double Loss = 0.35;
    private const int LeaseSeconds = 5;

    // A process has 1,000 ports for its clusters.
    private const int TrialsAtOnceMax = 16;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan CallTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly int[] GrowingPauses = [700, 1_200, 2_000, 3_000];

    // Client nodes spread over the learners in the order of their names.
    private static readonly (string One, string Other)[] LinksApart =
        [("leader", "client1"), ("leader", "learner1"), ("leader", "acceptor1"), ("client1", "learner1")];

    private readonly List<(string Case, string System, double Goal, double Seconds)> samples = [];

    private enum Direction
    {
        Both,
        Forth,
        Back,
    }

    /// <exception cref="NotSupportedException">The machine allows no network namespaces.</exception>
    public async Task<Report> MeasureAsync(IReadOnlyList<string> systems)
    {
        if (await Networks.ObstacleAsync() is { } obstacle)
        {
            throw new NotSupportedException($"The part gray needs network namespaces, but {obstacle}.");
        }

        var cuts =
            from system in systems
            from link in SystemStart.IsApart(system, arguments) ? LinksApart : [("leader", "follower")]
            from direction in Enum.GetValues<Direction>()
            select new Trial(system, (cluster, leader) => CutAsync(system, cluster, leader, link, direction));
        var sicknesses = Enumerable.Range(0, arguments.Rounds).SelectMany(_ => systems.SelectMany(ListSicknesses));
        var options = new ParallelOptions { MaxDegreeOfParallelism = Math.Min(Environment.ProcessorCount, TrialsAtOnceMax) };
        await Parallel.ForEachAsync(cuts.Concat(sicknesses), options, (trial, _) => RunAsync(trial));
        return Comparison.Of("the worst trial", systems.ToDictionary(system => system, Summarize));
    }

    // The seconds until a condition holds, and at most the patience.
    private static async Task<double> TimeAsync(Stopwatch clock, Func<Task<bool>> holds)
    {
        await Wait.UntilAsync("the trial ends", async () => clock.Elapsed >= Patience || await holds(), interval: CallTimeout / 10);
        return Math.Min(clock.Elapsed.TotalSeconds, Patience.TotalSeconds);
    }

    private static async Task<bool> IsGoneAsync(StoreCaller caller, string key)
    {
        try
        {
            return (await caller.GetAsync(key, isSerializable: true)).Count == 0;
        }
        catch (RpcException failure) when (failure.StatusCode is StatusCode.DeadlineExceeded or StatusCode.Unavailable)
        {
            return false;
        }
    }

    private IReadOnlyList<Figure> Summarize(string system) =>
    [
        .. from sample in samples
           where sample.System == system
           orderby sample.Case
           group sample.Seconds by (sample.Case, sample.Goal) into trials
           select new Figure(trials.Key.Case, Math.Round(trials.Max(), 1), "s", AtMost: trials.Key.Goal),
    ];

    private IEnumerable<Trial> ListSicknesses(string system)
    {
        yield return Sickness("pauses for up to 3 s at a time", turn => (GrowingPauses[Math.Min(turn, GrowingPauses.Length - 1)], 300));
        yield return Sickness("pauses for 0.4 s at a time", _ => (400, 200));
        yield return Sickness("loses 35% of its packets", rhythm: null);

        Trial Sickness(string name, Func<int, (int, int)>? rhythm) =>
            new(system, (cluster, leader) => SickenAsync(system, $"the leader {name}", cluster, leader, rhythm));
    }

    private async ValueTask RunAsync(Trial trial)
    {
        await using var cluster = new IsolatedCluster();
        await IsolatedStart.RunAsync(cluster, trial.System, arguments);
        await Task.Delay(Settling);
        await trial.RunAsync(cluster, await cluster.FindLeaderAsync() ?? throw new InvalidOperationException("No member leads."));
    }

    private async Task CutAsync(
        string system, IsolatedCluster cluster, IsolatedMember leader, (string One, string Other) link, Direction direction)
    {
        var one = Find(link.One);
        var other = Find(link.Other);
        var clock = Stopwatch.StartNew();
        await Task.WhenAll(
            direction == Direction.Back ? Task.CompletedTask : one.Network.DropCallsToAsync(other.Network.Address, other.PeerPort),
            direction == Direction.Forth ? Task.CompletedTask : other.Network.DropCallsToAsync(one.Network.Address, one.PeerPort));
        var seconds = await Task.WhenAll(
            cluster.Serving.Select(member => TimeAsync(clock, () => IsolatedCluster.ServesAsync(member, CallTimeout))));
        Record($"a link is cut {(direction == Direction.Both ? "both ways" : "one way")}: all serve after", system, goal: 3, seconds.Max());

        IsolatedMember Find(string name) =>
            name == "leader" ? leader : cluster.Members.First(member => name == "follower" ? member != leader : member.Name == name);
    }

    private async Task SickenAsync(
        string system, string name, IsolatedCluster cluster, IsolatedMember leader, Func<int, (int, int)>? rhythm)
    {
        var healthy = cluster.Serving.First(member => member != leader);
        using var caller = new StoreCaller(healthy.Client!.Another(Patience), Patience);
        var leaseAge = Stopwatch.StartNew();
        await caller.PutAsync("leased", lease: await caller.GrantAsync(LeaseSeconds));
        var clock = Stopwatch.StartNew();
        await using var stutter = rhythm is null ? null : new Stutter(leader.ProcessId, rhythm);

        // The receivers drop them, because a sender's TCP notices what its own firewall drops.
        var peers = cluster.Members.Where(member => rhythm is null && member != leader);
        await Task.WhenAll(peers.Select(peer => peer.Network.LoseFromAsync(leader.Network.Address, Loss)));
        var expiry = TimeAsync(leaseAge, () => IsGoneAsync(caller, "leased"));
        var replacement = await TimeAsync(clock, async () => await cluster.FindLeaderAsync(except: leader) is not null);
        Record($"{name}: replaced after", system, goal: 5, replacement);
        Record($"{name}: a lease of 5 s ends after", system, goal: 10, await expiry);
    }

    private void Record(string name, string system, double goal, double seconds)
    {
        lock (samples)
        {
            samples.Add((name, system, goal, seconds));
            progress.WriteLine(Table.Text($"{system}: {name} {seconds:0.0} s."));
        }
    }

    /// <param name="RunAsync">Gets the cluster and its leader.</param>
    private sealed record Trial(string System, Func<IsolatedCluster, IsolatedMember, Task> RunAsync);
}
