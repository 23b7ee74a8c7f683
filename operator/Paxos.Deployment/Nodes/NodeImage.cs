using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Nodes;

/// <summary>
/// Paths and ports of the node's image, which are the same on every platform. Tests compare them with the node's defaults.
/// </summary>
public static class NodeImage
{
    /// <summary>The image's entry point.</summary>
    public const string Program = "/app/paxos-node";

    /// <summary>The mount point of an acceptor's or a learner's volume.</summary>
    public const string DataFolder = "/data";

    /// <summary>The mount point of the volume with a host's stamps. Since 0.9.0.</summary>
    public const string StampsFolder = "/stamps";

    /// <summary>The mount point of a pod's certificates.</summary>
    public const string TlsFolder = "/etc/paxos/tls";

    /// <summary>The volume that is mounted there.</summary>
    public const string TlsVolume = "paxos-tls";

    /// <summary>The port of the web page, status, metrics and probes.</summary>
    public const int WebPort = 8000;

    /// <summary>The port of a pod that has only the metrics and the probes, in plaintext and without a login. Since 0.9.0.</summary>
    public const int MetricsPort = 9090;

    /// <summary>The port of a client node for applications.</summary>
    public const int ClientPort = 6001;

    /// <summary>The port for other nodes and the admin service.</summary>
    public const int PeerPort = 7000;

    /// <summary>The prefix of the environment variables of the node's settings.</summary>
    public const string EnvironmentPrefix = "PAXOS_";

    /// <summary>Returns the environment variable of a setting, such as <c>PAXOS_WEB_PORT</c> of <c>web-port</c>.</summary>
    public static string VariableOf(string setting) => EnvironmentPrefix + setting.ToUpperInvariant().Replace('-', '_');

    /// <summary>Returns the image's name with its tag, and with its digest where the spec has one.</summary>
    public static string Reference(ClusterSpec spec) =>
        $"{spec.Image.Repository}:{spec.Version}{(spec.Image.Digest is { } digest ? $"@{digest}" : "")}";
}
