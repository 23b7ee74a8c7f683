using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Swarm;

/// <summary>Refuses the fields of a switchover that need an operator. If they were ignored, a deployment would seem to switch.</summary>
internal static class SwitchoverRules
{
    private const string Command = "Run 'paxosctl replica switchover";

    public static void Check(ClusterSpec spec, FindingList findings)
    {
        Refuse("spec.replicaOf.promote", spec.ReplicaOf?.Promote == true ? "true" : null, "has no operator", $"{Command} --yes'");
        Refuse("spec.replicaOf.timeoutSeconds", spec.ReplicaOf?.TimeoutSeconds, "has no operator", $"{Command} --timeout'");
        Refuse("spec.replicaOf.statefulSet", spec.ReplicaOf?.StatefulSet, "has no StatefulSets", $"{Command} --stop-command'");
        Refuse(
            "spec.inheritFrom",
            spec.InheritFrom is [var first, ..] ? first : null,
            "cannot read secrets or move an address",
            "Put a load balancer in front of both stacks, and let applications trust both CAs");
        Refuse("spec.tls.clientCaSecret", spec.Tls.ClientCaSecret, "cannot read secrets", "Let paxosctl issue the users' certificates");

        void Refuse(string path, object? value, string cause, string remedy)
        {
            if (value is not null)
            {
                findings.AddError("swarm-switchover", path, $"{path} must not be set for Swarm, which {cause}. It has {value}. {remedy}.");
            }
        }
    }
}
