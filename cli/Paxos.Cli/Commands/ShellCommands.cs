namespace Paxos.Cli.Commands;

/// <summary>Builds the example commands that messages suggest, so that they work from the current directory.</summary>
internal static class ShellCommands
{
    /// <summary>How to invoke paxosctl: by the wrapper script when in a source checkout, otherwise from the PATH.</summary>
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
