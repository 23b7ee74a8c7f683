using Paxos.Deployment;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm;

/// <summary>
/// The labels that record a stack's defaults, TLS and users. Volumes get them too, because nothing else is left of a stack that was
/// deployed from a generated file and removed.
/// </summary>
public static class StackMarks
{
    public static IReadOnlyList<string> Names { get; } = [ClusterDefaults.Mark, SecurityRecord.Mark];

    /// <summary>An older stack gets no label for what its services show anyway, so that a new paxosctl alone changes nothing.</summary>
    /// <param name="cluster">With its defaults filled in.</param>
    public static OrderedDictionary<string, string> Of(PaxosCluster cluster)
    {
        var (spec, security) = (cluster.Spec, cluster.Security!.Record.ToText());
        if (cluster.Status.Defaults != ClusterDefaults.Fixed)
        {
            return new() { [ClusterDefaults.Mark] = cluster.Status.Defaults!, [SecurityRecord.Mark] = security };
        }

        return security == Implied(spec.Tls.IsEnabled, spec.Auth.Enabled).ToText()
            ? []
            : new() { [SecurityRecord.Mark] = security };
    }

    /// <summary>What services without the label have. Without users, it is the record of a resource without <c>spec.auth</c>.</summary>
    public static SecurityRecord Implied(bool hasTls, bool hasUsers) => hasUsers
        ? SecurityRecord.Of(hasTls, hasUsers)
        : EffectiveSpec.Apply(new(), ClusterDefaults.Fixed, SecurityRecord.Of(hasTls, hasUsers)).Security!.Record;

    /// <summary>Returns a stack whose users are being switched on or off. Until that is done, its labels record what it had.</summary>
    public static StackPlan WhileUsersSwitch(this StackPlan stack, string former)
    {
        KeyValuePair<string, string>[] labels = [new(ServicePlan.AuthLabel, "enabled"), new(SecurityRecord.Mark, former)];
        var services = stack.Services.Select(plan => plan with { ServiceLabels = ClusterLabels.Merge(plan.ServiceLabels, labels) });
        return stack with { Services = [.. services] };
    }
}
