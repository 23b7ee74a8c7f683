using System.Diagnostics;
using Paxos.Node.Tests.Archiving;
using Paxos.Primitives;
using Paxos.Simulator;
using Paxos.Simulator.Features;
using Paxos.Simulator.Lifecycle.Owning;
using Xunit.Abstractions;

namespace Paxos.Etcd.Tests.Lifecycle;

/// <summary>
/// The simulator's administrator and its checkers on real processes, which finds what is wired wrongly around the simulated code. A seed
/// decides the features and the administrator's choices, but not the timing.
/// </summary>
[Trait("Suite", "owner")]
public sealed class OwnerTests(MinioServer server, ITestOutputHelper output) : IClassFixture<MinioServer>
{
    private const string MinutesVariable = "PAXOS_OWNER_MINUTES";
    private const Feature Always = Feature.Users | Feature.Archive | Feature.Standby;

    private static readonly Feature[] Optional =
    [
        Feature.Faults, Feature.AcceptorChanges, Feature.Quotas, Feature.Compaction, Feature.KeyRotation, Feature.Restore, Feature.DiskLoss,
        Feature.Switchover, Feature.Failover,
    ];

    private static TimeSpan Duration => Environment.GetEnvironmentVariable(MinutesVariable) switch
    {
        null or "" => TimeSpan.FromHours(1),
        var text when uint.TryParse(text, out var minutes) => TimeSpan.FromMinutes(minutes),
        var text => throw new FormatException($"{MinutesVariable} must be a whole number of minutes. It is '{text}'."),
    };

    [Fact]
    public async Task An_administrator_moves_from_etcd_and_recovers_from_the_loss_of_all_disks()
    {
        const Feature Features = Always | Feature.EtcdSource | Feature.Encryption | Feature.Switchover | Feature.DiskLoss;

        var (exercised, failure) = await RunAsync("from-etcd", seed: 1, Features, owner => owner.Run(["Switch", "LoseAllDisks"]));

        Assert.True(failure is null, failure);
        Assert.Equal(Features, exercised);
    }

    [LongFact]
    public async Task An_administrator_operates_one_deployment_after_another()
    {
        var clock = Stopwatch.StartNew();
        var failures = new List<string>();
        var seed = (ulong)TestRun.Seed;
        do
        {
            var (_, failure) = await RunAsync($"seed-{seed}", seed, Draw(seed), owner => owner.Run(episodes: 6));
            failures.AddRange(failure is null ? [] : [$"PAXOS_SEED={seed} {MinutesVariable}=0: {failure}"]);
            seed++;
        }
        while (clock.Elapsed < Duration);

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    // An hour has time for few seeds, so each has most features.
    private static Feature Draw(ulong seed)
    {
        var random = new Prng(~seed);
        var first = seed % 2 == 1 ? Always | Feature.EtcdSource : Always;
        return FeatureDraw.WithPrerequisites(Optional.Where(_ => random.Chance(0.8)).Aggregate(first, (sum, feature) => sum | feature));
    }

    private async Task<(Feature Exercised, string? Failure)> RunAsync(string name, ulong seed, Feature features, Action<Owner> course)
    {
        var clock = Stopwatch.StartNew();
        var folder = Directory.CreateDirectory(Path.Combine(Repository.Root, "artifacts", "test-results", "owner")).FullName;
        var path = Path.Combine(folder, $"{name}.log");
        await using var log = new StreamWriter(path) { AutoFlush = true };
        await using var deployment = new ProcessDeployment(server, log);
        var owner = new Owner(deployment, features, new Prng(seed));
        var thrown = await Record.ExceptionAsync(() => Task.Factory.StartNew(
            () => course(owner), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        var (writes, restores, forbidden, advice) = owner.Judged;
        var summary = $"{name} {(thrown is null ? "passed" : "FAILED")} in {clock.Elapsed.TotalSeconds:f0} s: {owner.Episodes} episodes, "
            + $"{writes} writes, {restores} restores, {forbidden} forbidden requests, {advice} steps of advice; {owner.Exercised}";
        output.WriteLine(summary);
        deployment.Note(summary);
        if (thrown is null)
        {
            return (owner.Exercised, null);
        }

        var failure = thrown is ViolationException found ? $"found by {found.Checker}: {found.Message}" : $"{thrown}";
        deployment.Note(failure);
        await File.WriteAllLinesAsync(Path.ChangeExtension(path, "nodes.txt"), deployment.ReadLogs());
        return (owner.Exercised, $"{failure}\nAll commands are in {path}, and the nodes' logs beside it.");
    }
}
