namespace Paxos.Processes;

/// <summary>
/// The programs as <c>./run.sh</c> starts them, built by the same script.
/// </summary>
/// <param name="Root">The top folder of the sources.</param>
/// <param name="Folder">The folder of the programs.</param>
internal sealed record Programs(string Root, string Folder)
{
    public string Node => Path.Combine(Folder, "paxos-node", "paxos-node");

    public string Control => Path.Combine(Folder, "paxosctl", "paxosctl");

    /// <summary>The top folder of the sources that this program was built from.</summary>
    /// <exception cref="InvalidOperationException">It is not there.</exception>
    public static string FindRoot()
    {
        var root = AppContext.BaseDirectory;
        while (!File.Exists(Path.Combine(root, "PaxosOperator.sln")))
        {
            root = Path.GetDirectoryName(root)
                ?? throw new InvalidOperationException("PaxosOperator.sln is in no folder above this program.");
        }

        return root;
    }

    /// <summary>Builds them, unless programs of the same sources exist.</summary>
    /// <exception cref="InvalidOperationException">The build fails.</exception>
    public static async Task<Programs> BuildAsync(string root)
    {
        const string Script = "set -euo pipefail; source build/programs.sh; build_programs \"$PWD\"; echo \"$PROGRAMS\"";
        return new Programs(root, (await Command.RunAsync(root, "bash", "-c", Script)).Trim());
    }

    /// <summary>Builds the operator as it is in its image, unless one of the same sources exists.</summary>
    /// <returns>The program.</returns>
    /// <exception cref="InvalidOperationException">The build fails.</exception>
    public static async Task<string> BuildOperatorAsync(string root)
    {
        const string Script = "set -euo pipefail; source build/programs.sh; build_program \"$PWD\" paxos-operator";
        return (await Command.RunAsync(root, "bash", "-c", Script)).Trim();
    }
}
