using System.Diagnostics;
using Paxos.Chaos.Claims;
using Paxos.Chaos.Faults;
using Paxos.Chaos.Machine;
using Paxos.Linearizability.Etcd;
using Paxos.Linearizability.Text;
using Paxos.Primitives;
using Paxos.Processes;
using Paxos.Processes.Isolation;
using Paxos.Processes.Load;

namespace Paxos.Chaos;

/// <summary>
/// The run of one topology. The nodes start, and faults are injected beside the workload. Then everything is repaired, every node must
/// become ready in time, and the history is judged.
/// </summary>
internal sealed class ChaosRun(ChaosArguments arguments, Topology topology, Progress progress, Report report)
{
    private const int Loops = 6;

    // Three times what an acceptor has in reserve, and far less than a learner has room for.
    private const int LargeMebibytes = 24;

    // Longer than an election, so that most calls get a response, and short enough for many calls a minute.
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(15);
    private static readonly TimeSpan SayInterval = TimeSpan.FromSeconds(10);

    private string Name => topology == Topology.Apart ? "apart" : "combined";

    // Runs of this length have time for every kind of fault; three nodes take only one at a time.
    private TimeSpan LongEnough => TimeSpan.FromMinutes(topology == Topology.Apart ? 2 : 4);

    /// <summary>Runs each topology, and removes everything that it created on the machine.</summary>
    /// <returns>The program's exit code.</returns>
    public static async Task<int> RunAsync(ChaosArguments arguments, Progress progress, CancellationToken cancellationToken)
    {
        var report = new Report(progress);
        foreach (var topology in arguments.Topologies)
        {
            var run = new ChaosRun(arguments, topology, progress, report);
            try
            {
                cancellationToken.ThrowIfCancellationRequested();
                await using var undo = new Undo(progress);
                await run.RunAsync(undo, cancellationToken);
            }
            catch (Exception failure)
                when (failure is InvalidOperationException or TimeoutException or IOException or OperationCanceledException)
            {
                run.Check("the run came to its end", failure.Message);
            }
        }

        return report.End();
    }

    private void Check(string what, string? problem) => report.Check($"{Name}: {what}", problem);

    private async Task RunAsync(Undo undo, CancellationToken cancellationToken)
    {
        var folder = Directory.CreateTempSubdirectory("chaos-").FullName;
        undo.Add($"the folder {folder}", () => Task.Run(() => Directory.Delete(folder, recursive: true)));
        var testbed = await Testbed.MakeAsync(folder, topology, arguments.IsSignalsOnly, arguments.HasNoCache, undo, progress);
        var cluster = testbed.Cluster;
        var random = new Prng(arguments.Seed);
        var failedBefore = report.Failed;
        if (arguments.Workers is { } workers)
        {
            cluster.SetVariables(RuntimeVariables.Workers(workers));
        }

        cluster.StartMissing();
        await cluster.UntilReadyAsync();
        progress.Say($"{cluster.Nodes.Count} nodes are ready. Seed {arguments.Seed}, faults for {arguments.Duration}.");

        var clients = cluster.Clients.Select(client => client.Another(CallTimeout)).ToList();
        undo.Add("the connections", () => Task.Run(() => clients.ForEach(client => client.Dispose())));
        await using var load = ClientLoad.Start("app", clients, writers: Loops, readers: Loops, Pause, random.NextBits(), Sharing.Nobody);
        load.AddQuietWatches();
        var isJudged = false;
        try
        {
            await load.UntilAcknowledgedAsync(Loops, TimeSpan.Zero);
            await InjectAsync(testbed, load, random, cancellationToken);
            await JudgeAsync(testbed, load);

            // The load has ended, and a cluster without calls has the least evidence of its health.
            await new ClaimTrials(testbed, random, progress, Check).RunAsync(arguments.ClaimTrialsMax, cancellationToken);
            isJudged = true;
        }
        finally
        {
            if (arguments.Keep || report.Failed > failedBefore || !(isJudged || cancellationToken.IsCancellationRequested))
            {
                Save(folder, load);
            }
        }
    }

    private async Task InjectAsync(Testbed testbed, ClientLoad load, Prng random, CancellationToken cancellationToken)
    {
        var source = new FaultSource(
            new Prng(random.NextBits()), testbed.Kinds, testbed.Targets, testbed.Cluster, () => load.Requests.WriteLarge(LargeMebibytes));
        var schedule = new Schedule(new Prng(random.NextBits()), source, testbed.Targets, progress);
        using var saying = new Timer(_ => progress.Say(Audit.Describe(load)), null, SayInterval, SayInterval);
        try
        {
            await schedule.RunAsync(arguments.Duration, cancellationToken);
        }
        finally
        {
            await schedule.HealAsync();
        }

        progress.Say($"Faults: {string.Join(", ", schedule.Counts.Select(pair => $"{pair.Key} {pair.Value}"))}");
        Check("nodes end only when they are made to", schedule.Complaints.Count == 0 ? null : string.Join('\n', schedule.Complaints));
        cancellationToken.ThrowIfCancellationRequested();
        if (arguments.Duration >= LongEnough)
        {
            var missing = testbed.Kinds.Append(FaultKind.Absence).Except(schedule.Counts.Keys).ToArray();
            Check("every kind of fault has struck", missing.Length == 0 ? null : $"{string.Join(", ", missing)} did not.");
        }
    }

    private async Task JudgeAsync(Testbed testbed, ClientLoad load)
    {
        const string Recovers = "every node is ready within a minute of healing, and writes and reads are answered";
        try
        {
            var clock = Stopwatch.StartNew();
            await testbed.Cluster.UntilReadyAsync();
            progress.Say($"Healed, and all ready after {clock.Elapsed.TotalSeconds:f1} s.");
            await Task.WhenAll(load.UntilAcknowledgedAsync(10 * Loops, load.Now), load.UntilReadAsync(10 * Loops, load.Now));
            Check(Recovers, null);
        }
        catch (TimeoutException failure)
        {
            Check(Recovers, failure.Message);
        }

        var verdict = await Audit.CheckAsync(load, testbed.Cluster.Clients[0], WatchPromise.Monotonic);
        progress.Say($"Failures: {string.Join(", ", load.Recorder.Failures.Select(pair => $"{pair.Key} {pair.Value}").Order())}");
        progress.Say($"{Audit.Describe(load)}; {load.AcknowledgedWrites} acknowledged writes: {verdict.Kind}");
        Check("the judge accepts the history of calls, watches and leases", verdict.IsLinearizable ? null : $"{verdict}");
    }

    // Outside the folder that is deleted with the run.
    private void Save(string folder, ClientLoad load)
    {
        var saved = Path.Combine(Environment.CurrentDirectory, "artifacts", "chaos", $"{Name}-{arguments.Seed}");
        Directory.CreateDirectory(saved);
        foreach (var log in Directory.EnumerateFiles(Path.Combine(folder, "cluster", "logs")))
        {
            File.Copy(log, Path.Combine(saved, Path.GetFileName(log)), overwrite: true);
        }

        var history = Path.Combine(saved, "history.txt");
        File.WriteAllLines(history, HistoryText.Format(HistoryKind.Etcd, load.Recorder.History));
        progress.Say($"Logs and history are in {saved}.");
        progress.Say($"To check it again: dotnet run -c Release --project tests/Paxos.Linearizability -- check {history}");
    }
}
