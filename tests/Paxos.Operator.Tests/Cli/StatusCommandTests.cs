using System.Globalization;
using System.Text.Json.Nodes;
using k8s.Models;
using Microsoft.Extensions.Time.Testing;
using Paxos.ControlPlane.Client;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;
using Paxos.Deployment.Validation;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Tests.Planning;

namespace Paxos.Operator.Tests.Cli;

/// <summary><c>operator status</c> against an API server, in the states that people meet; Cli/Status has what is printed.</summary>
[Trait("Area", "kubernetes")]
public sealed class StatusCommandTests
{
    [Fact]
    public async Task A_healthy_cluster() => await CheckAsync("healthy", SimulatedClusters.Settled(), async staged =>
    {
        await staged.RecordEventAsync("Normal", "AllNodesReady", "All 10 nodes are ready, and proposer1 leads.", TimeSpan.FromMinutes(5));
        await staged.RecordEventAsync("Normal", "LeaderChanged", "proposer1 leads at ballot 0.7.1.", TimeSpan.FromHours(1), 3);
        await staged.RecordEventAsync("Normal", "LeaderChanged", "proposer1 leads at ballot 0.7.1.", TimeSpan.FromMinutes(30), 2);
    });

    [Fact]
    public async Task A_roll_that_goes_on()
    {
        var world = SimulatedClusters.Settled();
        world.Edit(spec => spec with { Version = "0.8.1" });
        world.Run(4);

        await CheckAsync("rolling", world);
    }

    [Fact]
    public async Task A_change_of_the_acceptors_after_an_earlier_one()
    {
        var world = SimulatedClusters.Changeable();
        world.AskToMove("paxos-acceptor2-g1");
        world.Run();
        world.Acceptors.HeldIn = ChangePhase.Started;
        world.Resize(5);
        world.Run(6);

        await CheckAsync("changing-acceptors", world);
    }

    [Fact]
    public async Task A_replica_that_cannot_reach_its_source()
    {
        var world = SimulatedClusters.Settled(NodeLayout.Combined);
        world.Sentence = "serves, and 1 may fail";
        world.Replicas["acceptor1"] = ReplicaTests.Streaming with
        {
            State = "SourceUnreachable",
            Healthy = false,
            Sentence = "The source does not respond.",
            LagMilliseconds = 180_000,
            ComparedAt = world.Now,
        };
        world.PlanAndReport();
        world.Now += TimeSpan.FromMinutes(3);

        await CheckAsync("replica-failing", world);
    }

    [Fact]
    public async Task A_lost_volume()
    {
        var world = SimulatedClusters.Settled();
        world.Remove<V1PersistentVolumeClaim>("paxos-acceptor2-g1");

        await CheckAsync("volume-lost", world);
    }

    [Fact]
    public async Task An_image_that_cannot_be_pulled()
    {
        var world = SimulatedClusters.Settled();
        world.Edit(spec => spec with { Version = "0.8.1" });
        world.Run(2);
        world.Set("learner1", PodState.NoImage);
        world.Now += TimeSpan.FromMinutes(11);

        await CheckAsync("image-not-pulled", world);
    }

    [Fact]
    public async Task A_cluster_that_forms()
    {
        var world = SimulatedClusters.Empty();
        world.Execute(world.Plan());
        world.MakePods();

        // The pods have their first hosts, so the operator lifts the rule that spreads them.
        world.Execute(world.Plan());

        await CheckAsync("forming", world);
    }

    [Fact]
    public async Task A_lost_quorum_and_an_operator_that_does_not_run()
    {
        var world = SimulatedClusters.Settled();
        world.Set("acceptor1", PodState.Silent);
        world.Set("acceptor3", PodState.Crashing);
        world.Leader = null;

        await CheckAsync("quorum-lost", world, operators: 0);
    }

    [Fact]
    public async Task A_spec_that_is_refused()
    {
        var world = SimulatedClusters.Settled();
        world.PlanAndReport();

        // Against a rule that the API server does not know.
        var variables = new PodPart("""[{"name": "POD_NAME", "value": "mine"}]""");
        world.Edit(spec => spec with { PodTemplate = spec.PodTemplate with { Env = variables } });
        var errors = ClusterRules.Check(world.Cluster).Where(finding => finding.Severity == Severity.Error).ToList();

        await CheckAsync("spec-refused", world, status: StatusReport.BuildRejected(world.Cluster, errors, world.Now));
    }

    [Fact]
    public async Task A_resource_that_no_operator_has_seen()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Empty(), hasStatus: false);

        Golden.Check("Paxos.Operator.Tests/Cli/Status/no-status.txt", await TextAsync(staged));
    }

    [Fact]
    public async Task The_first_line_says_whether_the_cluster_serves()
    {
        var world = SimulatedClusters.Settled();
        world.Sentence = "serves, and 1 may fail";
        Assert.StartsWith("The cluster serves, and 1 may fail.\n", await FirstAsync(world, 1), StringComparison.Ordinal);
        Assert.StartsWith("No operator is running. Last known state: The cluster serves", await FirstAsync(world, 0),
            StringComparison.Ordinal);

        foreach (var pod in world.Pods.Values)
        {
            pod.Set(PodState.Unheard, world.Now);
        }

        var unheard = await FirstAsync(world, 1);
        Assert.StartsWith(
            "No node responds to the operator, so the cluster's availability is unknown.", unheard, StringComparison.Ordinal);
        Assert.Matches("QUORUM +unknown: ", unheard);
        Assert.Contains("NodeNotHeard: Let the operator's pods connect to port 8000", unheard, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_age_counts_from_the_creation_of_the_resource()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        var later = new FakeTimeProvider(DateTimeOffset.Parse(staged.CreatedAt, CultureInfo.InvariantCulture).AddHours(2));

        var run = await CommandLine.RunAsync("paxosctl", new() { ["KUBECONFIG"] = staged.Kubeconfig }, later, Verb(staged));

        Assert.Matches("\nAGE +2h0m\n", run.Output);
    }

    [Fact]
    public async Task Advice_is_not_called_broken()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.InstallOperatorAsync();

        var text = await TextAsync(staged);

        Assert.DoesNotContain("NOT AS IT SHOULD BE", text, StringComparison.Ordinal);
        Assert.Contains("GOOD TO KNOW\nspec.publish has no effect on Kubernetes", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_spec_that_is_newer_than_the_status_is_reported_and_not_called_ready()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.InstallOperatorAsync();
        await staged.Api.MergeAsync(Kind.Cluster, StagedCluster.Name, """{"spec": {"version": "0.8.1"}}""");

        var text = await TextAsync(staged);
        var document = JsonNode.Parse((await CommandLine.RunAsync(staged, [.. Verb(staged), "-o", "json"])).Output)!;

        Assert.Matches("READY +unknown: the operator has seen generation 1 of 2", text);
        Assert.Contains("kubectl logs -n prod -l app.kubernetes.io/name=paxos-operator", text, StringComparison.Ordinal);
        Assert.False((bool)document["ready"]!);
    }

    [Fact]
    public async Task What_the_operator_was_refused_is_reported_while_the_cluster_is_not_ready()
    {
        var world = SimulatedClusters.Empty();
        await using var staged = await StagedCluster.CreateAsync(world);
        await staged.InstallOperatorAsync();
        await staged.RecordEventAsync("Warning", "ActionFailed", "ObjectMissing: exceeded quota", TimeSpan.Zero, 7);

        Assert.Contains("ActionFailed: ObjectMissing: exceeded quota. Remove the obstacle, such as a quota",
            await TextAsync(staged), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_that_keeps_another_namespace_is_none()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.InstallOperatorAsync(watchedNamespace: "elsewhere");

        Assert.Matches("OPERATOR +none is installed", await TextAsync(staged));
    }

    [Fact]
    public async Task An_operator_that_keeps_this_namespace_among_others_is_found()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        await staged.InstallOperatorAsync(watchedNamespace: $"elsewhere,{staged.Namespace}");

        Assert.DoesNotContain("none is installed", await TextAsync(staged), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_newest_events_are_shown_and_what_a_terminal_could_be_tricked_by_is_quoted()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        for (var i = 1; i <= 12; i++)
        {
            await staged.RecordEventAsync("Normal", $"Reason{i}", i == 12 ? "\u001b[2Jgone" : "text", TimeSpan.FromMinutes(20 - i));
        }

        var text = await TextAsync(staged);

        Assert.DoesNotContain("Reason2 ", text, StringComparison.Ordinal);
        Assert.Contains("Reason3 ", text, StringComparison.Ordinal);
        Assert.Contains("$'\\x1b[2Jgone'", text, StringComparison.Ordinal);
        Assert.True(text.IndexOf("Reason11", StringComparison.Ordinal) < text.IndexOf("Reason12", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Every_field_of_the_document_is_described_in_the_manual()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "reference", "paxosctl.md"));

        var document = JsonNode.Parse((await CommandLine.RunAsync(staged, [.. Verb(staged), "-o", "json"])).Output)!.AsObject();

        Assert.All(document, field => Assert.Contains($"`{field.Key}`", page, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_watch_shows_each_change_once_and_ends_well()
    {
        await using var staged = await StagedCluster.CreateAsync(SimulatedClusters.Settled());
        using var interrupt = new CancellationTokenSource();
        var time = new FakeTimeProvider(staged.Now);
        var changed = new FlushSignalWriter("Somebody");
        var watchInterval = TimeSpan.FromSeconds(2);
        var firstLook = staged.LooksAsync(1);
        var secondLook = staged.LooksAsync(2);
        var running = CommandLine.RunAsync(
            "paxosctl", new() { ["KUBECONFIG"] = staged.Kubeconfig }, time, [.. Verb(staged), "-w", "-o", "json"], changed,
            interrupt.Token);

        // The watch sets its timer before its first request.
        await firstLook;
        time.Advance(watchInterval);
        await secondLook;
        await staged.RecordEventAsync("Normal", "Somebody", "something", TimeSpan.Zero);
        time.Advance(watchInterval);
        await changed.Flushed;
        await interrupt.CancelAsync();
        var run = await running;

        Assert.Equal(0, run.ExitCode);
        Assert.Equal(2, run.Output.TrimEnd('\n').Split('\n').Length);
    }

    [Fact]
    public async Task A_combined_cluster_whose_archive_has_never_worked_and_whose_bootstrap_is_ignored()
    {
        var bucket = new DestinationSpec { S3 = new() { Bucket = "backups" } };
        var world = SimulatedClusters.Settled(NodeLayout.Combined, spec => spec with { Backup = new() { Destination = bucket } });
        world.Revision = 5;
        world.Archives["acceptor1"] = SampleReports.Archive(uploads: true, healthy: false, "There is no such bucket.");
        world.Edit(spec => spec with { Bootstrap = new() { FromBackup = new() { Destination = bucket } } });
        world.Run();
        world.Now += TimeSpan.FromMinutes(5);

        await CheckAsync("archive-failing", world);
    }

    private static string[] Verb(StagedCluster staged) => ["operator", "status", StagedCluster.Name, "-n", staged.Namespace];

    private static async Task<string> FirstAsync(SimulatedCluster world, int operators)
    {
        await using var staged = await StagedCluster.CreateAsync(world);
        await staged.InstallOperatorAsync(operators);
        return await TextAsync(staged);
    }

    private static async Task CheckAsync(
        string name, SimulatedCluster world, Func<StagedCluster, Task>? more = null, int operators = 1, ClusterStatus? status = null)
    {
        await using var staged = await StagedCluster.CreateAsync(world, status: status);
        await staged.InstallOperatorAsync(operators);
        await (more?.Invoke(staged) ?? Task.CompletedTask);

        Golden.Check($"Paxos.Operator.Tests/Cli/Status/{name}.txt", await TextAsync(staged));
        var json = await CommandLine.RunAsync(staged, [.. Verb(staged), "-o", "json"]);
        Golden.Check($"Paxos.Operator.Tests/Cli/Status/{name}.json", staged.Steady(json.Output));
        Assert.Equal(name == "healthy" ? 0 : 1, (await CommandLine.RunAsync(staged, [.. Verb(staged), "--check"])).ExitCode);
    }

    private static async Task<string> TextAsync(StagedCluster staged)
    {
        var run = await CommandLine.RunAsync(staged, Verb(staged));
        Assert.Equal((0, ""), (run.ExitCode, run.Error));
        return staged.Steady(run.Output);
    }
}
