using Paxos.Disk;
using Paxos.Node.Disk.Linux;
using Paxos.Node.Settings;
using Paxos.Node.Telemetry.Logging;
using Paxos.Primitives;
using Paxos.Primitives.Encoding;

namespace Paxos.Node.EventLoop;

/// <summary>
/// Exits the process immediately after a fatal error, so that no pending message is sent. The reason is logged as critical, which
/// <see cref="ConsoleLog"/> writes synchronously. Running out of memory is handled by <see cref="OutOfMemoryExit"/> instead.
/// </summary>
/// <param name="console">Disposed at the end, so that all lines are written.</param>
internal sealed partial class NodeFailure(ConsoleLog console, ILogger<NodeFailure> logger)
{
    /// <summary>Terminates the process because a call to the disk has failed, on the thread that made the call.</summary>
    public void ExitForDisk(DiskException failure) => ExitImmediately(Report(failure));

    /// <summary>Terminates the process because its settings do not fit the cluster that it has found.</summary>
    public void ExitForSettings(string reason)
    {
        LogSettings(reason);
        ExitImmediately(NodeExitCode.WrongSettings);
    }

    /// <summary>Logs what has failed and what to do about it.</summary>
    /// <returns>The exit code; only that of a broken disk tells an operator to replace it.</returns>
    public int Report(DiskException failure)
    {
        switch (failure.Cause)
        {
            case DiskErrorCause.Space:
                LogSpace(failure.Message);
                return NodeExitCode.Failed;
            case DiskErrorCause.Resources:
                LogShortage(failure.Message);
                return NodeExitCode.Failed;
            case DiskErrorCause.Folder:
                LogFolder(failure.Message);
                return NodeExitCode.WrongSettings;
            default:
                LogDisk(failure.Message);
                return NodeExitCode.DiskFailed;
        }
    }

    /// <summary>Terminates the process because of a bug, or of what only a later version knows, on the thread that has found it.</summary>
    public void ExitForBug(Exception failure)
    {
        if (failure is UnsupportedFormatException)
        {
            LogOutdated(ProgramVersion.Text, failure.Message);
            ExitImmediately(NodeExitCode.WrongSettings);
        }

        if (failure is InvariantException)
        {
            LogInvariant(failure.Message, failure);
        }
        else
        {
            LogUnexpected(failure);
        }

        ExitImmediately(NodeExitCode.BugFound);
    }

    /// <summary>Exits if the action throws anything, because the roles' state can no longer be trusted then.</summary>
    public void ExitOnException(Action action)
    {
        try
        {
            action();
        }
#pragma warning disable CA1031 // The process exits.
        catch (Exception bug)
#pragma warning restore CA1031
        {
            ExitForBug(bug);
        }
    }

    private void ExitImmediately(int exitCode)
    {
        console.Dispose();

        // No finally block, no handler and no flush runs, because any of them might send what depends on a record that is not durable.
        // (Environment.FailFast would always exit with code 134.)
        LibC.Exit(exitCode);
        throw new System.Diagnostics.UnreachableException($"_exit({exitCode}) returned.");
    }

    [LoggerMessage(3001, LogLevel.Critical, "The disk failed and the node stops: {Reason} Replace the disk; do not retry on it.")]
    private partial void LogDisk(string reason);

    [LoggerMessage(3002, LogLevel.Critical, "An invariant does not hold and the node stops: {Rule}")]
    private partial void LogInvariant(string rule, Exception failure);

    [LoggerMessage(3003, LogLevel.Critical, "An unexpected error stops the node. Restart it, and report this exception as a bug.")]
    private partial void LogUnexpected(Exception failure);

    [LoggerMessage(
        3004,
        LogLevel.Critical,
        "There is no space on the disk and the node stops: {Reason} Free some, inodes included, or enlarge the volume; "
        + "then restart the node.")]
    private partial void LogSpace(string reason);

    [LoggerMessage(
        3005,
        LogLevel.Critical,
        "The machine or the process lacks descriptors or memory and the node stops: {Reason} "
        + "Raise the limit on open files (ulimit -n) or on memory, whichever ran out; then restart the node.")]
    private partial void LogShortage(string reason);

    [LoggerMessage(
        3006,
        LogLevel.Critical,
        "The data folder was changed from outside and the node stops: {Reason} Find out what changed its files or permissions.")]
    private partial void LogFolder(string reason);

    [LoggerMessage(3007, LogLevel.Critical, "This program, {Version}, is too old for its cluster and stops. Its data is whole. {Reason}")]
    private partial void LogOutdated(string version, string reason);

    [LoggerMessage(3008, LogLevel.Critical, "The node stops. {Reason}")]
    private partial void LogSettings(string reason);
}
