using System.Diagnostics;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Tls;
using Paxos.Cli.Streams;

namespace Paxos.Cli.Local;

/// <summary>Starts and stops the nodes of a local cluster (its layout) as processes that outlive this one.</summary>
internal sealed class LocalCluster(
    IReadOnlyList<LocalNode> layout, LocalDirectory directory, NodeProcesses processes, CommandEnvironment environment)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan KillGracePeriod = TimeSpan.FromSeconds(5);

    // Longer than ProbeTimeout, because all nodes perform their TLS handshakes at once on one machine.
    private static readonly TimeSpan TlsProbeTimeout = TimeSpan.FromSeconds(5);

    private readonly ProgressLine progress = new(environment);

    /// <summary>The number of running nodes.</summary>
    public int Running => layout.Count(node => processes.Find(node) is not null);

    private LocalNode[] StoppedNodes => [.. layout.Where(node => processes.Find(node) is null)];

    /// <summary>
    /// Starts the nodes that do not run, and waits until every node is ready or has failed. Running nodes are left alone.
    /// </summary>
    /// <param name="timeout">The longest time until all nodes are ready.</param>
    /// <param name="cancellationToken">After Ctrl-C the started nodes are stopped again.</param>
    /// <exception cref="CommandFailure">Ports are in use, and the remaining nodes could not form a cluster.</exception>
    public async Task<StartReport> UpAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        var failures = CheckPorts(isFresh: false);
        var startable = StoppedNodes.Except(failures.Select(failure => failure.Node)).ToArray();
        if (startable.Length > 0)
        {
            directory.WriteClusterFile();
            ShowStart(startable);
        }

        NativeMethods.CloseHandlesOnExec();
        var started = new Dictionary<LocalNode, Process>();
        try
        {
            failures.AddRange(startable.Select(node => Start(node, started)).OfType<StartFailure>());
            await WaitUntilReadyAsync(started, failures, [], timeout, cancellationToken);
        }
        catch (OperationCanceledException)
        {
            progress.End();
            await StopAsync([.. started.Keys], KillGracePeriod);
            throw;
        }

        progress.End();
        return new StartReport(layout.Count, started.Count, failures);
    }

    /// <summary>Stops nodes whose data was deleted under them. They would exit by themselves, but only some seconds later.</summary>
    public Task StopEmptiedAsync() =>
        StopAsync([.. layout.Except(StoppedNodes).Where(node => node.HasDisk && directory.IsEmptied(node))], KillGracePeriod);

    /// <summary>
    /// Waits until these acceptors, which started without data, become voters. Returns the nodes that are still not ready.
    /// </summary>
    public async Task<IReadOnlyList<StartFailure>> WaitForAdmissionAsync(
        IReadOnlyList<string> joining, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var failures = new List<StartFailure>();
        await WaitUntilReadyAsync([], failures, joining, timeout, cancellationToken);
        progress.End();
        return failures;
    }

    /// <summary>Asks every running node to stop, and kills those that do not stop in time.</summary>
    /// <returns>The number of nodes that ran.</returns>
    /// <exception cref="CommandFailure">A node still runs.</exception>
    public async Task<int> DownAsync(TimeSpan timeout)
    {
        var running = layout.Where(node => processes.Find(node) is not null).ToArray();
        await StopAsync(running, timeout);
        return running.Length;
    }

    public async Task<IReadOnlyList<LocalStatus>> StatusAsync(CancellationToken cancellationToken)
    {
        using var probe = CreateProbe();
        var usesTls = directory.Tls is not null;
        return await Task.WhenAll(layout.Select(async node =>
        {
            var pid = processes.Find(node);
            return new LocalStatus(
                node, pid, pid is null ? "stopped" : await ReadNotReadyReasonAsync(probe, node, cancellationToken), usesTls);
        }));
    }

    /// <summary>Returns the nodes whose ports are in use. An existing cluster can run without some of its nodes.</summary>
    /// <param name="isFresh">Whether the data is about to be deleted.</param>
    /// <exception cref="CommandFailure">Ports are in use, and either this cluster is new or another local cluster holds them.</exception>
    public List<StartFailure> CheckPorts(bool isFresh)
    {
        var stopped = StoppedNodes;
        var portConflicts = PortCheck.FindTaken(stopped);
        if (portConflicts.Count > 0 && NodeProcessFinder.FindOtherFolder(directory.Root, stopped) is { } otherFolder)
        {
            throw CommandFailure.Rejected($"A local cluster runs from '{otherFolder}' and has the same ports. Nothing was started. "
                + $"Use that one, or stop it first: {new LocalHints(otherFolder).Down}");
        }

        return portConflicts.Count == 0 || (!isFresh && (directory.HasData || stopped.Length < layout.Count))
            ? [.. portConflicts.Select(pair => StartFailure.NotStarted(pair.Key, $"{pair.Value} is in use by another process"))]
            : throw CommandFailure.Rejected(
                $"Already in use by another process: {string.Join(", ", portConflicts.Values)}. Nothing was started. "
                + "Stop that process first; 'ss -ltnp' names it.");
    }

    private StartFailure? Start(LocalNode node, Dictionary<LocalNode, Process> started)
    {
        try
        {
            started.Add(node, processes.Start(node));
            return null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return StartFailure.NotStarted(node, exception.Message);
        }
    }

    private void ShowStart(LocalNode[] stopped)
    {
        var names = string.Join(", ", stopped.Select(node => node.Name));
        progress.Show(stopped.Length == layout.Count
            ? $"Starting {stopped.Length} nodes."
            : $"{Running} of {layout.Count} nodes are already running; starting {names}.");
        progress.End();
    }

    // Waits until each node is ready or can no longer become ready. Each node has at most one entry in failures.
    private async Task WaitUntilReadyAsync(
        Dictionary<LocalNode, Process> started,
        List<StartFailure> failures,
        IReadOnlyList<string> joining,
        TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        using var probe = CreateProbe();
        var clock = Stopwatch.StartNew();
        var waiting = layout.Except(failures.Select(failure => failure.Node)).ToList();
        while (true)
        {
            var reasons = await Task.WhenAll(waiting.Select(node => ReadNotReadyReasonAsync(probe, node, cancellationToken)));

            // This checks all started nodes, because one that was ready may exit while another one starts.
            failures.AddRange(started
                .Where(pair => pair.Value.HasExited && failures.All(failure => failure.Node != pair.Key))
                .Select(pair => StartFailure.Exited(pair.Key, pair.Value.ExitCode))
                .ToList());
            var unready = waiting.Zip(reasons)
                .Where(pair => pair.Second is not null && failures.All(failure => failure.Node != pair.First))
                .Select(pair => StartFailure.NotReady(pair.First, pair.Second!))
                .ToList();
            waiting = [.. unready.Select(failure => failure.Node)];
            progress.Show($"{layout.Count - waiting.Count - failures.Count} of {layout.Count} nodes are ready.");

            // Rejected marks a node that will not become ready by waiting, unless it is an acceptor that is about to be admitted.
            if (unready.All(failure => failure.ExitCode == PaxosctlExitCode.Rejected && !joining.Contains(failure.Node.Name))
                || clock.Elapsed > timeout)
            {
                failures.AddRange(unready);
                return;
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    private ReadinessProbe CreateProbe() =>
        directory.Tls is { } tls ? new(TlsProbeTimeout, tls.ConnectAs(TlsFolder.RootUser)) : new(ProbeTimeout);

    private static Task<string?> ReadNotReadyReasonAsync(ReadinessProbe probe, LocalNode node, CancellationToken cancellationToken) =>
        probe.ReadNotReadyReasonAsync("127.0.0.1", node.WebPort, cancellationToken);

    public async Task StopAsync(IReadOnlyList<LocalNode> nodes, TimeSpan grace)
    {
        foreach (var node in nodes)
        {
            processes.Terminate(node);
        }

        var remaining = await WaitForExitAsync(nodes, grace);
        foreach (var node in remaining)
        {
            progress.Show($"{node.Name} did not exit within {grace.TotalSeconds:0.#} s and is killed.");
            processes.Kill(node);
        }

        var survivors = await WaitForExitAsync(remaining, KillGracePeriod);
        progress.End();
        foreach (var node in nodes.Except(survivors))
        {
            directory.DeletePid(node);
        }

        if (survivors.Count > 0)
        {
            throw CommandFailure.Rejected($"Still running: {string.Join(", ", survivors.Select(node => node.Name))}.");
        }
    }

    private async Task<IReadOnlyList<LocalNode>> WaitForExitAsync(IReadOnlyList<LocalNode> nodes, TimeSpan grace)
    {
        var clock = Stopwatch.StartNew();
        var stillRunning = nodes;
        while (true)
        {
            stillRunning = [.. stillRunning.Where(node => processes.Find(node) is not null)];
            if (stillRunning.Count == 0 || clock.Elapsed > grace)
            {
                return stillRunning;
            }

            progress.Show($"Stopping: {nodes.Count - stillRunning.Count} of {nodes.Count} nodes have exited.");
            await Task.Delay(PollInterval);
        }
    }
}
