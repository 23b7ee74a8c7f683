using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Rules about the services in Kubernetes.</summary>
internal static class ServiceRules
{
    public const string ClientsRule = "spec.networkPolicy.clientsFrom needs spec.networkPolicy.enabled, or it would keep nobody out.";

    private const string Path = "spec.clients.service";
    private const string Type = $"{Path}.type";

    public static void Check(ClusterSpec spec, FindingList findings)
    {
        var service = spec.Clients.Service;
        CheckType("loadBalancerClass", service.LoadBalancerClass, service.Type == ServiceType.LoadBalancer, "LoadBalancer");
        CheckType(
            "loadBalancerSourceRanges",
            service.LoadBalancerSourceRanges.Count == 0 ? null : string.Join(", ", service.LoadBalancerSourceRanges),
            service.Type == ServiceType.LoadBalancer,
            "LoadBalancer");
        CheckType(
            "externalTrafficPolicy", service.ExternalTrafficPolicy, service.Type != ServiceType.ClusterIP, "LoadBalancer or NodePort");
        if (spec.Network.IpFamilies is [var first, var second]
            && (first == second || spec.Network.IpFamilyPolicy is null or IPFamilyPolicy.SingleStack))
        {
            findings.AddError("ip-families", "spec.network.ipFamilies",
                "spec.network.ipFamilies may have two entries only if they differ and spec.network.ipFamilyPolicy is PreferDualStack or "
                    + $"RequireDualStack. They are {first} and {second}, and the policy is "
                    + $"{spec.Network.IpFamilyPolicy?.ToString() ?? "not given"}.",
                "spec.network.ipFamilyPolicy");
        }

        if (spec.NetworkPolicy is { Enabled: false, ClientsFrom: not null })
        {
            findings.AddError("policy-clients", "spec.networkPolicy.clientsFrom", $"{ClientsRule} That is false.");
        }

        void CheckType(string field, object? value, bool isAllowed, string types)
        {
            if (value is not null && !isAllowed)
            {
                findings.AddError(
                    "service-type",
                    $"{Path}.{field}",
                    $"{Path}.{field} must be omitted unless {Type} is {types}. It is {value}, and the type is {service.Type}.",
                    Type);
            }
        }
    }
}
