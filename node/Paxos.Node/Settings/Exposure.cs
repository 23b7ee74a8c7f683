using Paxos.Primitives;

namespace Paxos.Node.Settings;

/// <summary>What a node's settings leave open to its network, and whether it may found a cluster with them.</summary>
/// <param name="PeerPortIsOpen">Whether anybody on the network can act as a node.</param>
/// <param name="ClientPortIsOpen">Whether anybody on the network can connect, so that only users keep strangers out.</param>
/// <param name="ExpectsUsers">Whether a setting gives a new store its users before it serves.</param>
internal sealed record Exposure(bool PeerPortIsOpen, bool ClientPortIsOpen, bool ExpectsUsers)
{
    /// <summary>What keeps a closed cluster's node from starting; null if nothing does.</summary>
    public string? PeerGap =>
        PeerPortIsOpen ? "its peer port admits anybody on the network, who could then read and write everything" : null;

    /// <summary>What keeps a node from founding a closed cluster; null if nothing does.</summary>
    public string? Gap =>
        PeerGap ?? (ClientPortIsOpen && !ExpectsUsers ? "its client port admits anybody on the network without a login" : null);

    public static Exposure Of(NodeOptions options)
    {
        var hasSourceLogin = options.Replica.PasswordFile is not null || options.Replica.CertFile is not null;
        return new(
            PeerPortIsOpen: !options.IsEtcd && IsOpen(PortKind.Peer),
            ClientPortIsOpen: IsOpen(PortKind.Client),
            ExpectsUsers: options.HasInitialRootPassword || hasSourceLogin);

        bool IsOpen(PortKind kind) => options.Listeners.Any(listener => listener.Kind == kind && listener.IsOnNetwork
            && (listener.TakesPlaintext || options.Tls.PairOf(kind)?.RequiresCertificate != true));
    }

    /// <summary>Why a node with these settings only joins a cluster, and founds none; null if it may found one.</summary>
    public static string? FindFoundingObstacle(NodeOptions options) =>
        options is { IsInsecure: false, Protocol.JoinOnly: false } && options.Acceptors.Any(acceptor => acceptor.Name == options.Name)
            ? Of(options).Gap
            : null;

    /// <summary>The two ways on, with the commands for this cluster's names.</summary>
    public static string Advise(NodeOptions options)
    {
        var acceptors = options.Acceptors;
        var names = acceptors.Select(node => node.Name).Append(options.Name).Distinct();
        var hosts = acceptors.Where(node => node.Name != options.Name).Select(node => node.Host)
            .Append(new Uri($"http://{options.PeerAddress}").IdnHost).Distinct().Order(StringComparer.Ordinal);
        var others = options.Roles.Count == Enum.GetValues<Role>().Length ? "" : " Name every node in that command, as NAME=ROLE.";
        return $"Make certificates once, with 'paxosctl tls create tls --node {string.Join(',', names)} --host {string.Join(',', hosts)}', "
            + $"and start each node with --tls-folder tls.{others} To admit anybody, start all nodes with --insecure.";
    }
}
