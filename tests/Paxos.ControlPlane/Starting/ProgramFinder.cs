namespace Paxos.ControlPlane.Starting;

/// <summary>Finds the programs of Kubernetes.</summary>
internal static class ProgramFinder
{
    private const string Server = "kube-apiserver";

    /// <summary>Looks in KUBEBUILDER_ASSETS, on the PATH, and in <c>artifacts/kubernetes/bin</c>.</summary>
    /// <exception cref="FileNotFoundException">It is in none of them; the message says how to get it.</exception>
    public static string Find(string name)
    {
        string[] folders =
        [
            .. Folders("KUBEBUILDER_ASSETS"), .. Folders("PATH"), Path.Combine(Repository.Root, "artifacts", "kubernetes", "bin"),
        ];

        // The server's folder comes first, because kubectl only works with servers of about its own version.
        return folders.Where(folder => File.Exists(Path.Combine(folder, Server))).Take(1).Concat(folders)
            .Select(folder => Path.GetFullPath(Path.Combine(folder, name)))
            .FirstOrDefault(File.Exists)
            ?? throw new FileNotFoundException(
                $"{name} is missing. Run build/install-kubernetes.sh, or put it on the PATH or into the folder KUBEBUILDER_ASSETS.");
    }

    private static string[] Folders(string variable) =>
        (Environment.GetEnvironmentVariable(variable) ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
}
