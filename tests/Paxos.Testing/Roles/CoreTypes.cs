using System.Reflection;

namespace Paxos.Testing.Roles;

/// <summary>The projects that make a node's decisions, for tests that must cover every type of a kind.</summary>
public static class CoreTypes
{
    private static readonly string[] Projects = ["Primitives", "Consensus", "Store", "Replication", "Serving"];

    public static IEnumerable<Assembly> Assemblies => Projects.Select(name => Assembly.Load($"Paxos.{name}"));

    public static IEnumerable<Type> All => Assemblies.SelectMany(assembly => assembly.GetTypes());
}
