namespace Paxos.ControlPlane;

/// <summary>
/// The control plane that the tests of one process share, each in a namespace of its own. It has the definition of PaxosCluster, starts
/// when the first test asks for it, and ends with the process.
/// </summary>
internal static class SharedKubernetes
{
    private static readonly Lock Gate = new();
    private static Task<LocalKubernetes>? started;

    /// <summary>The custom resource definition as users get it.</summary>
    public static string Definition => File.ReadAllText(Path.Combine(Repository.Root, "manifests", "crd", "paxosclusters.yaml"));

    public static string BackupDefinition => File.ReadAllText(Path.Combine(Repository.Root, "manifests", "crd", "paxosbackups.yaml"));

    public static Task<LocalKubernetes> GetAsync()
    {
        lock (Gate)
        {
            return started ??= Task.Run(() => LocalKubernetes.StartAsync([Definition, BackupDefinition]));
        }
    }
}
