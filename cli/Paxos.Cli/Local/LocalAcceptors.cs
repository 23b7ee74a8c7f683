using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reconfiguring;
using Paxos.Administration.Security;
using Paxos.Cli.Commands;
using Paxos.Cli.Reconfiguring;
using Paxos.Cli.Streams;
using Paxos.Deployment.Changing;
using Paxos.Node.Protos;

namespace Paxos.Cli.Local;

/// <summary>
/// The membership steps of <c>paxosctl local up</c>, once the node processes run: readmitting acceptors (voting members) that have lost
/// their data, and changing their number.
/// </summary>
/// <remarks>
/// An acceptor's disk is its data folder, and is blank if it was empty at the start. A blank acceptor cannot vote until a membership change
/// admits it, and a removed one must be wiped first. Neither is ready, so both are among the start report's failures.
/// </remarks>
/// <param name="timeout">The longest time for each step.</param>
internal sealed class LocalAcceptors(
    IReadOnlyList<LocalNode> layout, LocalDirectory directory, LocalCluster cluster, CommandEnvironment environment, TimeSpan timeout)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(5);

    /// <summary>The login for a cluster that has authentication enabled but no TLS.</summary>
    public Credentials? Credentials { get; init; }

    /// <summary>Waits until the cluster readmits members that restarted blank. A removed acceptor does not count as a failure.</summary>
    public async Task<StartReport> HealAsync(StartReport report, CancellationToken cancellationToken)
    {
        using var connection = Connect();
        AcceptorsState state;
        try
        {
            state = await new AcceptorsConnection(connection, environment).ReadAsync(CallTimeout, cancellationToken);
        }
        catch (CommandFailure failure)
        {
            environment.Error.WriteLine($"The acceptors cannot be read from a leader: {failure.Message}");
            return report;
        }

        string[] blankMembers =
            [.. report.Failures.Where(failure => failure.IsBlank).Select(failure => failure.Node.Name).Intersect(state.Names)];
        if (blankMembers.Length > 0)
        {
            environment.Error.WriteLine(
                $"The cluster is available, and replaces the lost disk of {string.Join(", ", blankMembers)} by itself 30 s after "
                + $"it last responded. To replace it now: {ShellCommands.Program} acceptors replace {string.Join(' ', blankMembers)}");
            report = report with { Failures = await cluster.WaitForAdmissionAsync(blankMembers, timeout, cancellationToken) };
        }

        StartFailure[] nonMembers =
            [.. report.Failures.Where(failure => failure.IsNonMember && !state.Names.Contains(failure.Node.Name))];
        foreach (var failure in nonMembers)
        {
            var resetSteps = failure.IsBlank ? "" : $"stop it, delete {directory.DataOf(failure.Node)}, start it, then ";
            environment.Error.WriteLine($"{failure.Node.Name} runs and does not vote: the acceptors are {string.Join(", ", state.Names)}. "
                + $"To let it join: {resetSteps}{ShellCommands.Program} acceptors add {failure.Node.Name}");
        }

        return report with { Failures = [.. report.Failures.Except(nonMembers)], NonMembers = nonMembers.Length };
    }

    /// <summary>Reconfigures the cluster to the acceptors in <paramref name="desired"/>, then stops and deletes the others.</summary>
    /// <exception cref="CommandFailure">The change is refused, or does not end in time.</exception>
    public async Task<StartReport> ChangeAsync(StartReport report, IReadOnlyList<LocalNode> desired, CancellationToken cancellationToken)
    {
        using var connection = Connect();

        // A removed disk is needed until its change is complete.
        await new AcceptorsConnection(connection, environment).ReadCompleteAsync(timeout, cancellationToken);

        // The desired acceptors that are not members yet. Those that have data were removed earlier, and must be wiped to rejoin.
        StartFailure[] joining = [.. report.Failures.Where(failure => desired.Contains(failure.Node))];
        if (joining.Where(failure => !failure.IsBlank).Select(failure => failure.Node).ToArray() is [_, ..] removed)
        {
            await StopAndDeleteAsync(removed);
            await cluster.UpAsync(timeout, cancellationToken);
        }

        var change = new AcceptorChange(
            [.. desired.Where(node => node.IsAcceptor).Select(node => node.Name)], [.. joining.Select(failure => failure.Node.Name)]);
        string[] clients = [.. layout.Where(node => node.ClientPort is not null).Select(node => node.Name)];
        var completed = await new AcceptorChangeRun(connection, environment, clients).RunAsync(change, timeout, cancellationToken);
        if (completed is not null)
        {
            foreach (var line in AcceptorsOutput.Warnings(completed.Names.Count).Prepend(completed.Summarise()))
            {
                environment.Error.WriteLine(line);
            }
        }

        var failures = joining.Length > 0 ? await cluster.WaitForAdmissionAsync(change.Names, timeout, cancellationToken) : [];
        await StopAndDeleteAsync([.. layout.Except(desired)]);
        new LocalDirectory(directory.Root, desired).WriteClusterFile();
        return new StartReport(desired.Count, report.Started, [.. failures.Where(failure => desired.Contains(failure.Node))])
        {
            HasChangedAcceptors = completed is not null || layout.Count != desired.Count,
        };
    }

    private async Task StopAndDeleteAsync(LocalNode[] nodes)
    {
        await cluster.StopAsync(nodes, timeout);
        foreach (var node in nodes)
        {
            Directory.Delete(directory.DataOf(node), recursive: true);
            environment.Error.WriteLine($"Deleted {directory.DataOf(node)}: the cluster no longer needs that disk.");
        }
    }

    private StoreConnection Connect() =>
        new([.. directory.Endpoints.Select(one => one with { Settings = one.Settings with { Credentials = Credentials } })], CallTimeout);
}
