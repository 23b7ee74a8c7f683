using System.Text.Json.Nodes;
using Paxos.ControlPlane.Client;
using Xunit.Abstractions;

namespace Paxos.Operator.Runtime.Tests.Clusters;

/// <summary>A whole operator against the API server: day one, a roll, what people break, and crashes after every write.</summary>
[Trait("Area", "kubernetes")]
public sealed class ClusterControllerTests(ITestOutputHelper output)
{
    private const int CrashStep = 20;

    /// <summary>
    /// The first write after which an operator dies; it dies after each 20th from there on. In a long run
    /// that makes every write.
    /// </summary>
    public static TheoryData<int> FirstCrashes =>
        [.. Enumerable.Range(1, TestRun.IsLong ? CrashStep : 1)];

    [Fact]
    public async Task An_applied_resource_becomes_ready_and_then_nothing_is_written_any_more()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync();

        var status = (await simulation.UntilAsync(IsReady))["status"]!;
        Assert.Equal("proposer1", (string?)status["leader"]!["name"]);
        Assert.Equal("3/3", (string?)status["acceptors"]!["summary"]);
        Assert.Equal(10, ((JsonArray)status["members"]!).Count);
        Assert.Equal("1", status["observedGeneration"]!.ToString());

        await simulation.PassesAsync(2);
        simulation.Faults.ForgetRequests();
        await simulation.PassesAsync(10);
        Assert.DoesNotContain(simulation.Faults.Requests, request => request.IsWrite);
    }

    [Fact]
    public async Task A_backup_of_a_cluster_without_an_archive_names_the_next_step_and_starts_its_timeout()
    {
        await using var simulation = await ReadyAsync();
        var kind = new Kind("paxos.dev/v1alpha1", "paxosbackups");

        await simulation.Api.ApplyAsync(
            kind, "now", "apiVersion: paxos.dev/v1alpha1\nkind: PaxosBackup\nmetadata: {name: now}\nspec: {cluster: paxos}");
        var reported = simulation.Api.UntilAsync(kind, "now", backup => backup["status"]!["conditions"] is not null);
        await simulation.RunUntilAsync(reported);

        var progressing = (await reported)["status"]!["conditions"]!.AsArray().Single(one => (string?)one!["type"] == "Progressing")!;
        Assert.Equal("False", (string?)progressing["status"]);
        Assert.Contains("Set spec.backup", (string?)progressing["message"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_limit_that_a_settled_cluster_reaches_is_in_its_conditions_after_five_seconds()
    {
        await using var simulation = await ReadyAsync();
        simulation.Nodes.Summary = new("Serves", 1, "serves");
        await Wait.UntilAsync("the leader alone is asked", () =>
        {
            simulation.Clock.Advance(TimeSpan.FromSeconds(1));
            return simulation.Nodes.LoneProbes > 0;
        });

        simulation.Nodes.Summary = new("ReadsOnly", 1, "serves reads only: the disk of learner1 is nearly full");
        simulation.Clock.Advance(TimeSpan.FromSeconds(5));

        var degraded = (await simulation.UntilObservedAsync(resource => resource.Is("Degraded"))).Condition("Degraded")!;
        Assert.Contains("the disk of learner1", (string?)degraded["message"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_version_rolls_every_pod_and_never_takes_a_second_acceptor_down()
    {
        await using var simulation = await ReadyAsync();

        await simulation.ApplyAsync("0.8.1");
        await simulation.UntilAsync(IsReady);

        Assert.Equal(10, simulation.Nodes.Stopped.Count);
        Assert.Equal(2, simulation.Nodes.FewestAcceptors);
        Assert.Equal(["learner", "learner", "acceptor", "acceptor", "acceptor", "proposer", "proposer", "proposer", "client", "client"],
            simulation.Nodes.Stopped.Select(RoleOf));
        Assert.Equal("paxos-proposer-1", simulation.Nodes.Stopped[7]);
        Assert.All(await simulation.ImagesAsync(), image => Assert.EndsWith(":0.8.1", image, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_version_that_crashes_stops_the_roll_at_its_first_pod_and_goes_back_by_the_field()
    {
        await using var simulation = await ReadyAsync();
        simulation.Nodes.BadVersions.Add("0.8.1");

        await simulation.ApplyAsync("0.8.1");
        await simulation.UntilAsync(resource => (string?)resource.Condition("Degraded")?["reason"] == "PodCrashes");
        simulation.Hurry();
        await simulation.UntilAsync(resource => resource.Is("Stalled"));
        Assert.Single(simulation.Nodes.Stopped);

        await simulation.ApplyAsync();
        await simulation.UntilAsync(IsReady);
        Assert.Equal(3, simulation.Nodes.FewestAcceptors);
    }

    [Fact]
    public async Task What_people_delete_or_edit_is_put_right()
    {
        await using var simulation = await ReadyAsync();

        foreach (var (kind, name) in new[] { (Kind.Service, "paxos-client"), (Kind.StatefulSet, "paxos-acceptor2") })
        {
            var deleted = await simulation.Api.GetAsync(kind, name);
            await simulation.Api.DeleteAsync(kind, name);
            await simulation.RunUntilAsync(simulation.Api.UntilAsync(kind, name, made => made.Uid != deleted.Uid));
        }

        await simulation.UntilAsync(IsReady);
    }

    [Fact]
    public async Task A_deleted_resource_keeps_its_claims_and_one_that_is_made_again_finds_them()
    {
        await using var simulation = await ReadyAsync();
        var claims = await ClaimsAsync();
        Assert.Equal(5, claims.Count);

        await simulation.Api.DeleteAsync(Kind.Cluster, SimulatedKubernetes.Name);
        await simulation.RunUntilAsync(simulation.Api.UntilAsync(Kind.Pod, pods => pods.Count == 0));
        Assert.Equal(claims, await ClaimsAsync());

        await simulation.ApplyAsync();
        await simulation.UntilAsync(IsReady);
        Assert.Equal(claims, await ClaimsAsync());

        async Task<List<string>> ClaimsAsync() => [.. (await simulation.Api.ListAsync(Kind.Claim)).Select(claim => claim.Uid)];
    }

    [Fact]
    public async Task A_name_that_somebody_else_uses_is_left_alone_and_reported()
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        await simulation.Api.CreateAsync(
            Kind.Service, "metadata: {name: paxos-client, labels: {owner: somebody}}\nspec: {ports: [{port: 1}]}");
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync();

        await simulation.RunUntilAsync(simulation.Api.UntilAsync(Kind.Event, events => events.Any(one =>
            (string?)one["reason"] == "ActionFailed"
            && ((string)one["message"]!).Contains("exists but does not belong to this cluster", StringComparison.Ordinal))));
        Assert.Equal("somebody", (string?)(await simulation.Api.GetAsync(Kind.Service, "paxos-client"))["metadata"]!["labels"]!["owner"]);
    }

    [Theory]
    [MemberData(nameof(FirstCrashes))]
    public async Task An_operator_that_dies_after_any_write_leaves_what_the_next_one_finishes(int first)
    {
        var expected = await FinalAsync(int.MaxValue);
        Assert.InRange(expected.Writes, 30, 300);

        // Each run has a namespace of its own, and mostly waits for the control plane.
        var writes = Enumerable.Range(1, expected.Writes).Where(write => write % CrashStep == first % CrashStep);
        await Parallel.ForEachAsync(writes, new ParallelOptions { MaxDegreeOfParallelism = 3 }, async (write, _) =>
        {
            output.WriteLine($"An operator dies after write {write}.");
            var found = await FinalAsync(write);
            Assert.True(found.FewestAcceptors >= 2, $"after write {write} only {found.FewestAcceptors} acceptors ran");
            Assert.True(expected.Objects.SequenceEqual(found.Objects), $"after write {write} other objects are there");
        });
    }

    // Day one and a roll, with an operator that dies after so many writes and another one after it.
    private static async Task<(int Writes, int FewestAcceptors, IReadOnlyList<string> Objects)> FinalAsync(int diesAfter)
    {
        await using var simulation = await SimulatedKubernetes.StartAsync();
        var died = simulation.DieAfter(diesAfter);
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync();
        await simulation.UntilAsync(IsReady, died);
        await simulation.ApplyAsync("0.8.1");
        await simulation.UntilAsync(IsReady, died);
        return (simulation.WritesOfOperators, simulation.Nodes.FewestAcceptors, await simulation.ObjectsAsync());
    }

    private static async Task<SimulatedKubernetes> ReadyAsync()
    {
        var simulation = await SimulatedKubernetes.StartAsync();
        await simulation.ApplyAsync();
        await simulation.StartOperatorAsync();
        await simulation.UntilAsync(IsReady);
        return simulation;
    }

    private static bool IsReady(JsonObject resource) => resource.Is("Ready");

    private static string RoleOf(string pod) => pod.Split('-')[1].TrimEnd('1', '2', '3');
}
