using Paxos.Deployment.Schema;

namespace Paxos.Deployment.Resource;

/// <summary>Fields that only Swarm uses.</summary>
public sealed record SwarmSpec
{
    [Field(
        "Encrypts the overlay network with IPsec, at some cost in throughput. Every host needs the IPsec kernel modules and IP protocol 50 "
            + "open. Use it on shared networks.")]
    public bool EncryptNetwork { get; init; }

    [Field(
        "The MTU of the hosts' network. Set it if it is below Docker's default of 1500, as in many clouds and VPNs. Docker subtracts the "
            + "overlay network's overhead.",
        Unit = "bytes",
        Minimum = 576,
        Maximum = 65_535)]
    public int? Mtu { get; init; }
}

public sealed record PublishSpec
{
    [Field(
        "The first published web UI port. Nodes get consecutive ports in the order proposers, acceptors, learners, clients. If unset, none "
            + "is published.",
        Minimum = 1,
        Maximum = 65_535)]
    public int? WebFrom { get; init; }

    [Field(
        "The first published client port. Client nodes get consecutive ports. If unset, none is published.",
        Minimum = 1,
        Maximum = 65_535)]
    public int? ClientFrom { get; init; }

    [Field("Host opens a port on the host that runs the node; Ingress opens it on every host and forwards connections (routing mesh).")]
    public PublishMode Mode { get; init; } = PublishMode.Host;

    [Field("What a service name resolves to inside the stack: the container's address, or a virtual IP, which Ingress requires.")]
    public EndpointMode EndpointMode { get; init; } = EndpointMode.DnsRoundRobin;
}

/// <summary>On which hosts Swarm publishes a port.</summary>
public enum PublishMode
{
    /// <summary>Only on the host that runs the node.</summary>
    Host,

    /// <summary>On every host, by the routing mesh.</summary>
    Ingress,
}

/// <summary>The address behind the name of a Swarm service.</summary>
public enum EndpointMode
{
    /// <summary>The container's own address. A connection breaks when the node stops.</summary>
    DnsRoundRobin,

    /// <summary>An address that stays the same when the container is replaced.</summary>
    VirtualIP,
}
