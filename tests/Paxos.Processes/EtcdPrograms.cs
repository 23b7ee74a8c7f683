namespace Paxos.Processes;

/// <summary>Debian's etcd and etcdctl.</summary>
internal static class EtcdPrograms
{
    /// <summary>The server.</summary>
    public static string Server { get; } = Find("etcd");

    /// <summary>The command line program.</summary>
    public static string Client { get; } = Find("etcdctl");

    // ./test.sh --install unpacks them; otherwise installed ones are used.
    private static string Find(string name) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':')
            .Prepend(Path.Combine(Repository.Root, "artifacts", "etcd", "usr", "bin"))
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists)
        ?? throw new InvalidOperationException($"There is no '{name}' on this machine; './test.sh --install etcd' fetches it.");
}
