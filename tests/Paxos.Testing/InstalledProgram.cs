namespace Paxos.Testing;

/// <summary>Finds the programs that tests need beside the product.</summary>
public static class InstalledProgram
{
    /// <summary>Returns the path of a program on the PATH; null if there is none.</summary>
    /// <param name="unpacked">The folder in <c>artifacts</c> where <c>./test.sh --install</c> puts it. It comes before the PATH.</param>
    public static string? Find(string name, string? unpacked = null)
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':');
        return (unpacked is null ? folders : folders.Prepend(Path.Combine(Repository.Root, "artifacts", unpacked)))
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists);
    }

    /// <summary>The same for a program without which the test cannot run.</summary>
    /// <exception cref="FileNotFoundException">There is none.</exception>
    public static string Require(string name, string? unpacked = null) => Find(name, unpacked)
        ?? throw new FileNotFoundException($"There is no '{name}' on this machine. './test.sh --install' with the test's area gets it.");
}
