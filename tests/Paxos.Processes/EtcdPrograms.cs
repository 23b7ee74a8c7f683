namespace Paxos.Processes;

/// <summary>Debian's etcd and etcdctl, and the HAProxy in front of them.</summary>
internal static class EtcdPrograms
{
    /// <summary>The server.</summary>
    public static string Server { get; } = Find("etcd");

    /// <summary>The command line program.</summary>
    public static string Client { get; } = Find("etcdctl");

    /// <summary>The load balancer. It is looked for only when it is used, because only the area etcd has it.</summary>
    public static string HAProxy => Find("haproxy", "haproxy/usr/sbin");

    // ./test.sh --install unpacks them; otherwise installed ones are used.
    private static string Find(string name, string unpacked = "etcd/usr/bin") =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':')
            .Prepend(Path.Combine(Repository.Root, "artifacts", unpacked))
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists)
        ?? throw new InvalidOperationException($"There is no '{name}' on this machine; './test.sh --install etcd' fetches it.");
}
