namespace Paxos.ControlPlane.Starting;

/// <summary>Finds the programs of Kubernetes, and the store.</summary>
internal static class ProgramFinder
{
    private const string Server = "kube-apiserver";

    /// <summary>The <c>paxos-node</c> that NODE_UNDER_TEST names, else that of the build to which this program belongs.</summary>
    public static string Node => Environment.GetEnvironmentVariable("NODE_UNDER_TEST") is { Length: > 0 } named
        ? named
        : Path.Combine([Root, "node", "Paxos.Node", .. AppContext.BaseDirectory.TrimEnd('/').Split('/')[^3..], "paxos-node"]);

    /// <summary>The top folder of the sources.</summary>
    public static string Root
    {
        get
        {
            var folder = AppContext.BaseDirectory;
            while (!File.Exists(Path.Combine(folder, "PaxosOperator.sln")))
            {
                folder = Path.GetDirectoryName(folder) ?? throw new InvalidOperationException("This program is not within its sources.");
            }

            return folder;
        }
    }

    /// <summary>Looks in KUBEBUILDER_ASSETS, on the PATH, and in <c>artifacts/kubernetes/bin</c>.</summary>
    /// <exception cref="FileNotFoundException">It is in none of them; the message says how to get it.</exception>
    public static string Find(string name)
    {
        string[] folders =
        [
            .. Folders("KUBEBUILDER_ASSETS"), .. Folders("PATH"), Path.Combine(Root, "artifacts", "kubernetes", "bin"),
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
