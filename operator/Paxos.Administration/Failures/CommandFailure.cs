using System.Diagnostics.CodeAnalysis;

namespace Paxos.Administration.Failures;

/// <summary>Ends a command with a message on standard error and an exit code.</summary>
/// <param name="exitCode">One of <see cref="PaxosctlExitCode"/>.</param>
/// <param name="message">One line with the value and the rule. Further lines only quote a log.</param>
[SuppressMessage("Naming", "CA1710", Justification = "It is the outcome of a command, and reads so where it is thrown.")]
public class CommandFailure(int exitCode, string message) : Exception(message)
{
    public int ExitCode { get; } = exitCode;

    /// <summary>Whether a write was sent and got no response, so that it may still be executed.</summary>
    public bool MayHaveHappened { get; init; }

    /// <summary>The command line is wrong.</summary>
    public static CommandFailure Usage(string message) => new(PaxosctlExitCode.Usage, message);

    /// <summary>The cluster or the machine rejected the command.</summary>
    public static CommandFailure Rejected(string message) => new(PaxosctlExitCode.Rejected, message);

    /// <summary>Nothing responded in time.</summary>
    public static CommandFailure Unreachable(string message) => new(PaxosctlExitCode.Unreachable, message);
}

/// <summary>The exit codes that <c>paxosctl --help</c> documents.</summary>
public static class PaxosctlExitCode
{
    public const int Done = 0;
    public const int Rejected = 1;

    /// <summary>The command line is wrong, and nothing was sent.</summary>
    public const int Usage = 2;

    /// <summary>Nothing responded in time. The message says whether a write may have been executed.</summary>
    public const int Unreachable = 3;
}
