using System.Text.RegularExpressions;

namespace Paxos.Node.Settings;

/// <summary>
/// Recognizes the environment variables that Kubernetes injects for each Service. For a Service named paxos… or etcd… they have the same
/// prefix as settings, and PAXOS_WEB_PORT can only be told apart by its value.
/// </summary>
internal static partial class ServiceLinks
{
    public static bool Contains(string name, string value) =>
        LinkName().IsMatch(name)
        || (name.EndsWith("_PORT", StringComparison.Ordinal) && value.Split("://") is ["tcp" or "udp" or "sctp", _]);

    [GeneratedRegex("_SERVICE_(HOST|PORT(_.+)?)$|_PORT_[0-9]+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?$")]
    private static partial Regex LinkName();
}
