using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;
using System.Runtime.Versioning;
using System.Text;
using Paxos.Administration.Failures;
using Paxos.Cli.Local;
using Paxos.Cli.Streams;

namespace Paxos.Node.Tests.Cli;

/// <summary>Real processes of a stub program on free ports.</summary>
[SupportedOSPlatform("linux")]
public sealed class LocalClusterTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("paxos-local-").FullName;
    private readonly StringBuilder progress = new();
    private readonly string stub;
    private readonly IReadOnlyList<LocalNode> layout;
    private readonly LocalDirectory directory;
    private readonly NodeProcesses processes;
    private readonly LocalCluster cluster;

    public LocalClusterTests()
    {
        layout =
        [
            new("acceptor1", "acceptor", FreePorts.Take(), FreePorts.Take(), HasDisk: true),
            new("learner1", "learner", FreePorts.Take(), FreePorts.Take(), HasDisk: true),
            new("client1", "client", FreePorts.Take(), FreePorts.Take(), ClientPort: FreePorts.Take()),
        ];
        directory = new LocalDirectory(Root, layout);
        stub = StubNode.Write(folder);
        processes = new NodeProcesses(stub, directory);
        cluster = new LocalCluster(layout, directory, processes, Quiet(new StringWriter(progress)));
        directory.Lock().Dispose();
    }

    private string Root => Path.Combine(folder, "cluster");

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var node in layout)
        {
            processes.Kill(node);
        }

        await cluster.DownAsync(TimeLimits.Process);
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Up_starts_every_node_and_waits_until_all_are_ready()
    {
        var report = await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);

        Assert.Equal((3, 0), (report.Started, report.Failures.Count));
        Assert.Contains("3 of 3 nodes are ready.", progress.ToString(), StringComparison.Ordinal);
        var status = await cluster.StatusAsync(CancellationToken.None);
        Assert.All(status, node => Assert.Null(node.Reason));
        Assert.All(status, node => Assert.NotNull(node.Pid));
    }

    [Fact]
    public async Task A_node_gets_its_own_name_and_a_file_for_the_others()
    {
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);

        var client = layout[2];
        Assert.Contains(
            $"arguments: --role client --name client1 --web-port {client.WebPort} --peer-port {client.PeerPort} "
            + $"--client-ports {client.ClientPort} --config {directory.ClusterFile}",
            directory.LogTail(client, 10));
        Assert.Contains(
            $"arguments: --role acceptor --name acceptor1 --web-port {layout[0].WebPort} "
            + $"--peer-port {layout[0].PeerPort} --data {directory.DataOf(layout[0])} --config {directory.ClusterFile}",
            directory.LogTail(layout[0], 10));
        Assert.Equal(
            [
                "acceptors:", $"  - acceptor1=127.0.0.1:{layout[0].PeerPort}",
                "peers:", .. layout.Select(node => $"  - {node.Name}=127.0.0.1:{node.PeerPort}"), "pageShowKeys: true",
            ],
            File.ReadLines(directory.ClusterFile).Skip(1));
    }

    [Fact]
    public async Task Up_again_changes_nothing()
    {
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);
        var before = layout.Select(processes.Find).ToArray();

        var report = await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);

        Assert.Equal((0, 0), (report.Started, report.Failures.Count));
        Assert.Equal(before, layout.Select(processes.Find));
    }

    [Fact]
    public async Task Up_starts_only_the_nodes_that_died()
    {
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);
        var before = layout.Select(processes.Find).ToArray();
        await KillAsync(layout[1]);

        var report = await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);

        Assert.Equal((1, 0), (report.Started, report.Failures.Count));
        Assert.Contains(
            "2 of 3 nodes are already running; starting learner1.", progress.ToString(), StringComparison.Ordinal);
        Assert.Equal(before[0], processes.Find(layout[0]));
        Assert.NotEqual(before[1], processes.Find(layout[1]));
    }

    [Fact]
    public async Task A_port_in_use_is_named_and_nothing_is_started()
    {
        using var other = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, layout[1].PeerPort);
        other.Start();

        var failure = await Assert.ThrowsAsync<CommandFailure>(() => cluster.UpAsync(TimeLimits.Process, CancellationToken.None));

        Assert.Equal(1, failure.ExitCode);
        Assert.Equal(
            $"Already in use by another process: port {layout[1].PeerPort} (peer of learner1). Nothing was started. "
            + "Stop that process first; 'ss -ltnp' names it.",
            failure.Message);
        Assert.All(layout, node => Assert.Null(processes.Find(node)));
    }

    [Fact]
    public async Task A_port_in_use_keeps_only_its_own_node_from_a_cluster_that_was_formed()
    {
        Directory.CreateDirectory(directory.DataOf(layout[0]));
        using var other = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, layout[1].PeerPort);
        other.Start();

        var report = await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);

        Assert.Equal(
            "2 of 3 nodes are ready and keep running.\nlearner1 was not started: "
            + $"port {layout[1].PeerPort} (peer of learner1) is in use by "
            + "another process.",
            FailureOf(report).Message);
        Assert.Equal(1, FailureOf(report).ExitCode);
        Assert.Equal([true, false, true], layout.Select(node => processes.Find(node) is not null));
    }

    [Fact]
    public async Task A_node_that_ends_is_named_with_exit_code_and_log_and_the_others_go_on()
    {
        StubNode.SetBehaviour(folder, "learner1", StubNode.Broken);

        var failure = FailureOf(await cluster.UpAsync(TimeLimits.Process, CancellationToken.None));

        Assert.Equal(1, failure.ExitCode);
        Assert.StartsWith(
            "2 of 3 nodes are ready and keep running.\nlearner1 exited with code 7.\nThe end of ",
            failure.Message,
            StringComparison.Ordinal);
        Assert.EndsWith("\n  the disk is on fire", failure.Message, StringComparison.Ordinal);
        Assert.Equal([true, false, true], layout.Select(node => processes.Find(node) is not null));
    }

    [Fact]
    public async Task A_node_that_does_not_become_ready_in_time_is_named_with_its_reason_and_log_and_goes_on()
    {
        StubNode.SetBehaviour(folder, "client1", StubNode.Unready);

        var failure = FailureOf(await cluster.UpAsync(TimeSpan.FromSeconds(2), CancellationToken.None));

        Assert.Equal(3, failure.ExitCode);
        Assert.Contains("\nclient1 is not ready yet: no quorum.\nThe end of ", failure.Message, StringComparison.Ordinal);
        Assert.Contains("--name client1", failure.Message, StringComparison.Ordinal);
        Assert.All(layout, node => Assert.NotNull(processes.Find(node)));
    }

    [Fact]
    public async Task An_acceptor_that_lost_its_votes_is_not_waited_for_and_the_remedy_is_reported()
    {
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);
        await KillAsync(layout[0]);
        StubNode.SetBehaviour(folder, "acceptor1", StubNode.Blank);

        var failure = FailureOf(await cluster.UpAsync(TimeSpan.FromHours(1), CancellationToken.None).WaitAsync(TimeLimits.Process));

        Assert.Equal(1, failure.ExitCode);
        Assert.StartsWith(
            "2 of 3 nodes are ready and keep running.\nacceptor1 is not ready: Blank: another disk.\nA blank disk takes a member's place",
            failure.Message,
            StringComparison.Ordinal);
        Assert.Contains("rescue plan", failure.Message, StringComparison.Ordinal);
        Assert.All(layout, node => Assert.NotNull(processes.Find(node)));
    }

    [Fact]
    public async Task A_node_that_cannot_be_started_is_named_and_the_others_go_on()
    {
        // What stands where its log should be moved to cannot be replaced.
        Directory.CreateDirectory($"{directory.LogOf(layout[1])}.previous/mine");
        File.WriteAllText(directory.LogOf(layout[1]), "");

        var failure = FailureOf(await cluster.UpAsync(TimeLimits.Process, CancellationToken.None));

        Assert.Equal(1, failure.ExitCode);
        Assert.StartsWith(
            "2 of 3 nodes are ready and keep running.\nlearner1 was not started: ", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cluster_that_runs_from_another_folder_is_named()
    {
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);
        var here = Path.Combine(folder, "here");

        var status = await CommandLine.RunAsync("local", "status", "--directory", here);
        var down = await CommandLine.RunAsync("local", "down", "--directory", here);
        var empty = new LocalDirectory(here, layout);
        var beside = new LocalCluster(layout, empty, new NodeProcesses(stub, empty), Quiet(TextWriter.Null));
        var up = await Assert.ThrowsAsync<CommandFailure>(() => beside.UpAsync(TimeLimits.Process, CancellationToken.None));

        // A developer's own cluster may run on the same machine, and be the one that is found.
        Assert.Equal((1, ""), (status.ExitCode, status.Output));
        Assert.StartsWith($"paxosctl: There is no '{here}' here. A local cluster runs from '/", status.Error, StringComparison.Ordinal);
        Assert.Equal((0, "No node is running.\n"), (down.ExitCode, down.Output));
        Assert.StartsWith("A local cluster runs from '/", down.Error, StringComparison.Ordinal);
        Assert.Matches("^A local cluster runs from '/.+' and has the same ports\\. Nothing was started\\. .+ --directory /", up.Message);
        Assert.Null(NodeProcessFinder.FindOtherFolder(here, [layout[0] with { PeerPort = FreePorts.Take() }]));
    }

    [Fact]
    public async Task An_interrupted_start_stops_what_it_started()
    {
        StubNode.SetBehaviour(folder, "client1", StubNode.Unready);
        using var interrupt = new CancellationTokenSource(TimeSpan.FromMilliseconds(500));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cluster.UpAsync(TimeLimits.Process, interrupt.Token));

        Assert.All(layout, node => Assert.Null(processes.Find(node)));
    }

    [Fact]
    public async Task A_running_node_holds_no_handle_of_its_caller_and_has_its_own_session()
    {
        using var pipe = new AnonymousPipeServerStream(PipeDirection.In, HandleInheritability.Inheritable);

        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);

        // Once our own copy is closed, the pipe ends only if no node inherited another one.
        pipe.DisposeLocalCopyOfClientHandle();
        Assert.Equal(0, await pipe.ReadAsync(new byte[1]).AsTask().WaitAsync(TimeLimits.Process));
        var pid = processes.Find(layout[0])!.Value;
        Assert.Equal(pid, SessionOf(pid));
        Assert.Equal("/dev/null", File.ResolveLinkTarget($"/proc/{pid}/fd/0", returnFinalTarget: false)!.FullName);
    }

    [Fact]
    public async Task Settings_of_the_caller_are_not_handed_to_the_nodes()
    {
        Environment.SetEnvironmentVariable("PAXOS_ENDPOINTS", "elsewhere:1");
        try
        {
            await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);
        }
        finally
        {
            Environment.SetEnvironmentVariable("PAXOS_ENDPOINTS", null);
        }

        Assert.Contains("settings: ", directory.LogTail(layout[0], 10));
    }

    // It becomes the node by one program taking another's place, and has no command line of its own for a moment each time.
    [Fact]
    public async Task A_node_is_found_from_its_start_on()
    {
        for (var round = 0; round < 20; round++)
        {
            using var process = processes.Start(layout[0]);
            var clock = Stopwatch.StartNew();
            var isFound = true;
            while (isFound && clock.ElapsedMilliseconds < 20)
            {
                isFound = processes.Find(layout[0]) == process.Id;
            }

            process.Kill();
            await process.WaitForExitAsync().WaitAsync(TimeLimits.Process);
            Assert.True(isFound);
            Assert.Null(processes.Find(layout[0]));
        }
    }

    [Fact]
    public async Task Down_stops_every_node_and_keeps_the_data()
    {
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);
        Directory.CreateDirectory(directory.DataOf(layout[0]));

        var stopped = await cluster.DownAsync(TimeLimits.Process);

        Assert.Equal(3, stopped);
        Assert.All(layout, node => Assert.Null(processes.Find(node)));
        Assert.True(Directory.Exists(directory.DataOf(layout[0])));
        Assert.Equal(0, await cluster.DownAsync(TimeLimits.Process));
    }

    [Fact]
    public async Task Nodes_are_found_although_their_folder_was_deleted_while_they_ran()
    {
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);
        Directory.Delete(Root, recursive: true);
        directory.Lock().Dispose();

        Assert.Equal(0, (await cluster.UpAsync(TimeLimits.Process, CancellationToken.None)).Started);
        Assert.Equal(3, await cluster.DownAsync(TimeLimits.Process));
        Assert.All(layout, node => Assert.Null(processes.Find(node)));
    }

    [Fact]
    public async Task Down_kills_a_node_that_does_not_end()
    {
        StubNode.SetBehaviour(folder, "client1", StubNode.Stubborn);
        await cluster.UpAsync(TimeLimits.Process, CancellationToken.None);

        await cluster.DownAsync(TimeSpan.FromMilliseconds(300));

        Assert.Contains(
            "client1 did not exit within 0.3 s and is killed.", progress.ToString(), StringComparison.Ordinal);
        Assert.Null(processes.Find(layout[2]));
    }

    [Fact]
    public void A_recorded_process_that_is_something_else_by_now_is_left_alone()
    {
        directory.RecordPid(layout[0], Environment.ProcessId);

        Assert.Null(processes.Find(layout[0]));
        Assert.False(processes.Terminate(layout[0]));
    }

    [Fact]
    public async Task One_layout_is_not_started_beside_the_other()
    {
        var combined = new LocalDirectory(Root, LocalLayout.Combined);
        combined.WriteClusterFile();
        var others = new NodeProcesses(stub, combined);
        using var node2 = others.Start(LocalLayout.Combined[1] with { WebPort = FreePorts.Take() });
        try
        {
            var result = await CommandLine.RunAsync("local", "up", "--directory", Root, "--node-binary", stub);

            Assert.Equal(1, result.ExitCode);
            Assert.Contains($"1 of the nodes node1 to node3 run in '{Root}'.", result.Error, StringComparison.Ordinal);
            Assert.NotNull(others.Find(LocalLayout.Combined[1]));
        }
        finally
        {
            node2.Kill();
            await node2.WaitForExitAsync().WaitAsync(TimeLimits.Process);
            await CommandLine.RunAsync("local", "down", "--directory", Root);
        }
    }

    private CommandFailure FailureOf(StartReport report) => report.ToCommandFailure(directory, new LocalHints(Root));

    private static CommandEnvironment Quiet(TextWriter error) => new()
    {
        Input = Stream.Null,
        Output = TextWriter.Null,
        Error = error,
        ReadVariable = _ => null,
    };

    private async Task KillAsync(LocalNode node)
    {
        using var process = Process.GetProcessById(processes.Find(node)!.Value);
        process.Kill();
        using var limit = new CancellationTokenSource(TimeLimits.Process);
        await process.WaitForExitAsync(limit.Token);
    }

    // The fourth word after the program's name, which stands in brackets and may hold spaces.
    private static int SessionOf(int pid)
    {
        var stat = File.ReadAllText($"/proc/{pid}/stat");
        return int.Parse(stat[(stat.LastIndexOf(')') + 2)..].Split(' ')[3], CultureInfo.InvariantCulture);
    }
}
