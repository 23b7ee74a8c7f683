namespace Paxos.Operator.EndToEnd.Tests.Testbeds;

/// <summary>The programs that are tested, as they are shipped; they are built where their sources have changed.</summary>
internal static class Programs
{
    /// <summary>Names another program of the operator, such as one that was just built for a debugger.</summary>
    private const string OperatorVariable = "PAXOS_OPERATOR_PROGRAM";

    /// <summary>Names another program of the node: one file, which the pods' user can run.</summary>
    private const string NodeVariable = "PAXOS_TEST_NODE_PROGRAM";

    /// <summary>Names another paxosctl.</summary>
    private const string ControlVariable = "PAXOS_TEST_PAXOSCTL_PROGRAM";

    private static readonly Lazy<Task<Processes.Programs>> Built = new(() => Processes.Programs.BuildAsync(Repository.Root));

    /// <summary>The command line.</summary>
    public static async Task<string> PaxosctlAsync() => Environment.GetEnvironmentVariable(ControlVariable) is { Length: > 0 } other
        ? Path.GetFullPath(other)
        : (await Built.Value).Control;

    /// <summary>The node.</summary>
    public static async Task<string> NodeAsync() => Environment.GetEnvironmentVariable(NodeVariable) is { Length: > 0 } other
        ? Path.GetFullPath(other)
        : (await Built.Value).Node;

    /// <summary>A program of a released version, built from this repository's history.</summary>
    /// <param name="program">operator, node, or native for the node as it was shipped.</param>
    public static async Task<string> ReleasedAsync(string version, string program) =>
        (await Processes.Command.RunAsync(Repository.Root, "bash", "tests/Shared/released-node.sh", version, program)).Trim();

    /// <summary>The operator.</summary>
    public static async Task<string> OperatorAsync() => Environment.GetEnvironmentVariable(OperatorVariable) is { Length: > 0 } other
        ? Path.GetFullPath(other)
        : await Processes.Programs.BuildOperatorAsync(Repository.Root);
}
