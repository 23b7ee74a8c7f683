namespace Paxos.Testing;

/// <summary>The program <c>paxos-node</c> that tests run.</summary>
public static class NodeUnderTest
{
    /// <summary>Names the program, such as the one that is shipped. Without it, the program is that of the last build.</summary>
    public const string Variable = "NODE_UNDER_TEST";

    /// <summary>The variable's value; null if it has none.</summary>
    public static string? Named => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } named ? named : null;

    public static string Path { get; } = Named
        ?? System.IO.Path.Combine([Repository.Root, "node", "Paxos.Node", .. Output, "paxos-node"]);

    // Such as bin/Release/net10.0, which is the same for every project.
    private static string[] Output => AppContext.BaseDirectory.TrimEnd('/').Split('/')[^3..];
}
