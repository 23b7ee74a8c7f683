using System.Text.RegularExpressions;

namespace Paxos.Node.Settings;

/// <summary>
/// The variables that Kubernetes gives a pod for each Service of its namespace. Those of a Service named paxos… or etcd… begin like
/// settings, and PAXOS_WEB_PORT may even be either.
/// </summary>
internal static partial class ServiceLinks
{
    public static bool Contains(string name, string value) =>
        LinkName().IsMatch(name)
        || (name.EndsWith("_PORT", StringComparison.Ordinal) && value.Split("://") is ["tcp" or "udp" or "sctp", _]);

    [GeneratedRegex("_SERVICE_(HOST|PORT(_.+)?)$|_PORT_[0-9]+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?$")]
    private static partial Regex LinkName();
}
