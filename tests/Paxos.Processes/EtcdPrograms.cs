namespace Paxos.Processes;

/// <summary>Debian's etcd and etcdctl, and the HAProxy in front of them.</summary>
internal static class EtcdPrograms
{
    /// <summary>The server.</summary>
    public static string Server { get; } = InstalledProgram.Require("etcd", "etcd/usr/bin");

    /// <summary>The command line program.</summary>
    public static string Client { get; } = InstalledProgram.Require("etcdctl", "etcd/usr/bin");

    /// <summary>The load balancer. It is looked for only when it is used, because only the area etcd has it.</summary>
    public static string HAProxy => InstalledProgram.Require("haproxy", "haproxy/usr/sbin");
}
