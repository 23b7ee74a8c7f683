using Paxos.Administration.Failures;
using Paxos.Cli.Commands;

namespace Paxos.Cli.Local;

/// <summary>
/// The result of <c>paxosctl local up</c>, and its error message if nodes are not ready. Acceptors are the voting members. One with a blank
/// disk (an empty data folder) cannot vote until the cluster admits it.
/// </summary>
/// <param name="Nodes">The size of the cluster.</param>
/// <param name="Started">The number of nodes that this start launched.</param>
/// <param name="Failures">The nodes that are not ready. All others keep running.</param>
internal sealed record StartReport(int Nodes, int Started, IReadOnlyList<StartFailure> Failures)
{
    /// <summary>The number of acceptors that run and are not members.</summary>
    public int NonMembers { get; init; }

    /// <summary>Whether this start changed the acceptor membership.</summary>
    public bool HasChangedAcceptors { get; init; }

    /// <summary>Lists the nodes that are not ready, with the next steps.</summary>
    public CommandFailure ToCommandFailure(LocalDirectory directory, LocalHints commands)
    {
        var lines = Failures
            .GroupBy(failure => failure.Reason)
            .Select(group => $"\n{string.Join(", ", group.Select(failure => failure.Node.Name))} {group.Key.TrimEnd('.')}.")
            .Prepend(Nodes == Failures.Count
                ? "No node is ready."
                : $"{Nodes - Failures.Count} of {Nodes} nodes are ready and keep running.")
            .ToList();
        lines.AddRange(Failures.Where(failure => failure.NeedsNewDisk).Select(failure =>
            $"\nTo give {failure.Node.Name} a blank disk: {commands.Down}, move {directory.DataOf(failure.Node)} away, {commands.Up}"));
        if (Failures.Any(failure => failure.IsBlank || failure.NeedsNewDisk))
        {
            lines.Add(
                $"\nA blank disk takes a member's place by itself while all other acceptors vote; {ShellCommands.Program} acceptors says "
                + "what it waits for. If most acceptors have lost their disks: "
                + $"{ShellCommands.Program} rescue plan, or start without the data: {commands.Up} --fresh");
        }

        // Only one log is shown. The log of a node that exited explains why others still wait.
        if (Failures.Where(failure => failure.IsExplainedByLog).OrderBy(failure => failure.ExitCode).FirstOrDefault() is { } shownFailure)
        {
            lines.Add($"\nThe end of {directory.LogOf(shownFailure.Node)}:");
            lines.AddRange(directory.LogTail(shownFailure.Node).Select(line => $"\n  {line}"));
        }

        return new CommandFailure(Failures.Min(failure => failure.ExitCode), string.Concat(lines));
    }
}

/// <summary>A node that is not ready after a start.</summary>
/// <param name="Reason">The end of a sentence that begins with the node's name.</param>
/// <param name="ExitCode">One of <see cref="PaxosctlExitCode"/>.</param>
internal sealed record StartFailure(LocalNode Node, string Reason, int ExitCode, bool IsExplainedByLog)
{
    // These conditions from the node's readiness endpoint last until a user or the leader acts. Blank: its data folder is empty. Removed:
    // it is no longer a member. Quarantined: its data cannot be trusted. NameConflict: another node has its name. Diverged: its state
    // differs from another replica's at the same log index.
    private static readonly string[] PermanentConditions = ["Blank:", "Removed:", "Quarantined:", "NameConflict:", "Diverged:"];

    public bool IsBlank => HasCondition("Blank");

    /// <summary>Whether it is an acceptor whose disk is not a member of the cluster.</summary>
    public bool IsNonMember => IsBlank || HasCondition("Removed");

    /// <summary>Whether it is an acceptor that can never vote again with its current data folder.</summary>
    public bool NeedsNewDisk => HasCondition("Quarantined") || HasCondition("Removed");

    public static StartFailure Exited(LocalNode node, int exitCode) =>
        new(node, $"exited with code {exitCode}", PaxosctlExitCode.Rejected, IsExplainedByLog: true);

    public static StartFailure NotReady(LocalNode node, string reason) => IsPermanent(reason)
        ? new StartFailure(node, $"is not ready: {reason}", PaxosctlExitCode.Rejected, IsExplainedByLog: false)
        : new StartFailure(node, $"is not ready yet: {reason}", PaxosctlExitCode.Unreachable, IsExplainedByLog: true);

    public static StartFailure NotStarted(LocalNode node, string reason) =>
        new(node, $"was not started: {reason}", PaxosctlExitCode.Rejected, IsExplainedByLog: false);

    private static bool IsPermanent(string reason) =>
        PermanentConditions.Any(condition => reason.StartsWith(condition, StringComparison.Ordinal));

    private bool HasCondition(string condition) => Node.IsAcceptor && Reason.Contains($" {condition}:", StringComparison.Ordinal);
}
