namespace Paxos.Cli.Commands;

/// <summary>Commands that a user can type in the working folder.</summary>
internal static class ShellCommands
{
    /// <summary>paxosctl: the script of a checkout where there is one.</summary>
    public static string Program => File.Exists("paxosctl") ? "./paxosctl" : "paxosctl";

    /// <summary>The first commands to try on a new cluster.</summary>
    /// <param name="clientPort">A client node's port on this host.</param>
    public static string FirstSteps(int clientPort) =>
        $"""
        Try:
          {Program} localhost {clientPort} write "novo valor"
          {Program} localhost {clientPort} read
        """;
}
