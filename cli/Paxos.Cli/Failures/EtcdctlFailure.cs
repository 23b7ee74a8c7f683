using Paxos.Administration.Failures;

namespace Paxos.Cli.Failures;

/// <summary>Fails an etcdctl-compatible command with etcdctl's exit code.</summary>
/// <param name="exitCode">One of <see cref="EtcdctlExitCode"/>.</param>
/// <param name="message">etcdctl's own text where it has one.</param>
internal sealed class EtcdctlFailure(int exitCode, string message) : CommandFailure(exitCode, message)
{
    public static EtcdctlFailure BadArguments(string message) => new(EtcdctlExitCode.BadArguments, message);

    public static EtcdctlFailure BadFeature(string message) => new(EtcdctlExitCode.BadFeature, message);

    public static EtcdctlFailure InvalidInput(string message) => new(EtcdctlExitCode.InvalidInput, message);

    /// <summary>Converts a failure of paxosctl's own commands.</summary>
    public static EtcdctlFailure FromCommandFailure(CommandFailure failure) => failure as EtcdctlFailure
        ?? new(ExitCodeOf(failure), failure.Message);

    private static int ExitCodeOf(CommandFailure failure)
    {
        if (failure.ExitCode == PaxosctlExitCode.Usage)
        {
            return EtcdctlExitCode.BadArguments;
        }

        if (failure.Message.Contains("etcdserver: authentication failed", StringComparison.Ordinal))
        {
            return EtcdctlExitCode.BadConnection;
        }

        return EtcdctlExitCode.Error;
    }
}

/// <summary>etcdctl's exit codes, which scripts rely on.</summary>
internal static class EtcdctlExitCode
{
    /// <summary>The request was rejected, or nothing responded.</summary>
    public const int Error = 1;

    /// <summary>The login failed, or the lease to renew does not exist. etcdctl uses its code for a bad connection.</summary>
    public const int BadConnection = 2;

    /// <summary>Standard input could not be parsed.</summary>
    public const int InvalidInput = 3;

    /// <summary>An option has an invalid value.</summary>
    public const int BadFeature = 4;

    /// <summary>A file cannot be written, or the server cancelled a watch.</summary>
    public const int Interrupted = 5;

    /// <summary>Arguments are missing, superfluous or wrong.</summary>
    public const int BadArguments = 128;
}
