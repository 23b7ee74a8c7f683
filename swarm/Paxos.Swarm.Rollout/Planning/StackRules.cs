using Paxos.Administration.Failures;
using Paxos.Deployment.Changing;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Refuses changes that Swarm would ignore, or stop halfway through.</summary>
internal static class StackRules
{
    /// <summary>The resource may be older than the running stack, so a deployment never changes the image as a side effect.</summary>
    public static void CheckImage(StackDifference difference)
    {
        var (name, image) = (difference.Stack.Cluster, difference.Stack.Services[0].Image);
        if (difference.Services.FirstOrDefault(service => !ImageName.IsSame(service.NamedImage, image)) is { } other)
        {
            throw CommandFailure.Rejected(
                $"The stack '{name}' runs {other.NamedImage} ({other.Node}), and the resource specifies {image}. Upgrade the nodes first: "
                + $"paxosctl swarm upgrade --stack {name} --image {image}; or set spec.version to the running version.");
        }
    }

    /// <summary>Swarm creates the network once and never changes it, so other options would silently have no effect.</summary>
    public static void CheckNetwork(StackPlan stack, StackObservation observed)
    {
        foreach (var (option, desired) in observed.NetworkOptions is null ? [] : stack.NetworkOptions)
        {
            var found = (string?)observed.NetworkOptions![option];
            if (desired != found)
            {
                var name = $"{stack.Cluster}_{ComposeFile.Network}";
                var removal = observed.Services.Count > 0 ? $"docker stack rm {stack.Cluster}" : $"docker network rm {name}";
                throw CommandFailure.Rejected(
                    $"The network {name} has the option {option}={found ?? "(none)"}, and the resource specifies {desired ?? "none"}. "
                    + "Swarm cannot change a network. Remove the applications that use it, and the stack; then deploy again. The data "
                    + $"stays in volumes: {removal}");
            }
        }
    }

    /// <summary>Docker would notice a missing secret only when it reaches such a node, in the middle of a rolling update.</summary>
    public static void CheckSecrets(ClusterSpec spec, StackObservation observed)
    {
        var needed = NodeArchive.SecretsOf(spec).Concat(NodeReplica.SecretsOf(spec)).Select(secret => secret.Name);
        if (needed.Except(observed.Secrets).ToArray() is [var first, ..] missing)
        {
            throw CommandFailure.Rejected($"The resource names secrets that the swarm does not have: {string.Join(", ", missing)}. "
                + $"No service was changed. Create each, as in: docker secret create {first} FILE");
        }
    }

    /// <summary>A replica that waits or copies cannot tell which disks it needs.</summary>
    public static void CheckRemovals(StackDifference difference, StackObservation observed)
    {
        var removed = difference.Services.Where(it => it.HasDisk && difference.PlanOf(it) is null).Select(it => it.Node).ToList();
        if (removed.Count > 0 && observed.IncompleteReplica is { } replica)
        {
            throw CommandFailure.Rejected($"{string.Join(", ", removed)} cannot be removed before the replica has its copy. No service was "
                + $"changed. Keep the number of nodes until then. {ReplicaDescription.Describe(replica)}");
        }
    }

    /// <summary>Refuses restarts that would stop writes. Nodes that are already down are ignored.</summary>
    public static void CheckQuorum(StackDifference difference)
    {
        var surplus = difference.Surplus(NodeNames.Acceptor);
        foreach (var role in difference.Restarted.Except(surplus).Where(service => service.Task.Runs).GroupBy(service => service.Role))
        {
            var total = difference.Stack.Services.Where(plan => plan.Role == role.Key).Select(plan => plan.Name)
                .Union(difference.Services.Except(surplus).Where(service => service.Role == role.Key).Select(service => service.Node))
                .Count();
            var needed = Quorums.Needed(role.Key, total);
            if (Quorums.Spare(role.Key, total) < 1)
            {
                throw CommandFailure.Rejected(
                    $"{string.Join(", ", role.Select(service => service.Node))} must restart, but {needed} of the {total} {role.Key}s must "
                    + "be running to accept writes. To accept the outage, pass --allow-downtime.");
            }
        }
    }

    /// <summary>The resource file may be outdated, and a renewal must not revert the stack to it.</summary>
    public static void CheckOnlyCertificatesChange(StackDifference difference)
    {
        var nodes = difference.Stack.Services.Select(service => service.Name).ToHashSet();
        nodes.SymmetricExceptWith(difference.Services.Select(service => service.Node));
        var fields = difference.Services.SelectMany(difference.Compare).Select(it => it.Field)
            .Where(field => !CertificateLabels.ChangesWithCertificates(field) && !StackPlan.DependsOnEngine(field));
        if (nodes.Union(fields).ToArray() is [_, ..] others)
        {
            throw CommandFailure.Rejected("A renewal changes only certificates, and the resource differs from the stack in "
                + $"{string.Join(", ", others)}. No service was changed. Correct the file, or deploy it first.");
        }
    }
}
