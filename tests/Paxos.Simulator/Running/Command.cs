namespace Paxos.Simulator.Running;

/// <summary>The commands that repeat a run.</summary>
internal static class Command
{
    private static readonly string Program = $"dotnet run -c Release --project tests/{typeof(Command).Assembly.GetName().Name} --";

    /// <summary>Runs a seed again.</summary>
    public static string Format(ulong seed, RunOptions options) => $"{Program} --seed {seed} {options}".TrimEnd();

    /// <summary>Finds the smallest run of a seed that fails.</summary>
    public static string Minimise(ulong seed, RunOptions options) => $"{Program} --minimise {seed} {options}".TrimEnd();
}
