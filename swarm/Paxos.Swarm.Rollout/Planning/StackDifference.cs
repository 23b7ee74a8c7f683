using Paxos.Deployment.Nodes;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>Compares a desired stack with the services that run.</summary>
internal sealed class StackDifference
{
    private readonly IReadOnlyList<DiskRecord> recorded;

    /// <summary>The volumes and settings that result from earlier membership changes are preserved.</summary>
    /// <param name="record">Null if the swarm has none.</param>
    public StackDifference(StackPlan desired, IReadOnlyList<StackService> services, SwarmHosts hosts, StackRecord? record)
    {
        recorded = record?.Disks ?? [];
        Services = services;
        Hosts = hosts;
        var plans = desired.Services.Select(plan => ServiceOf(plan) is { } running
            ? plan.Keep(running.Spec)
            : AcceptorVolumes.Recall(plan, hosts));
        Stack = desired with { Services = [.. plans] };
    }

    public StackPlan Stack { get; }

    public IReadOnlyList<StackService> Services { get; }

    public SwarmHosts Hosts { get; }

    public IReadOnlyList<ServicePlan> Added => [.. Stack.Services.Where(plan => ServiceOf(plan) is null)];

    /// <summary>The services that get a new container, or are removed.</summary>
    public IReadOnlyList<StackService> Restarted => [.. Services.Where(service => !IsCurrent(service, Services, Hosts))];

    /// <summary>The services that change and keep their container.</summary>
    public IReadOnlyList<StackService> Relabelled => [.. Services.Except(Restarted).Where(service => Compare(service).Count > 0)];

    /// <summary>The services of a role that the resource no longer has.</summary>
    public IReadOnlyList<StackService> Surplus(string role) => [.. Services.Where(it => it.Role == role && PlanOf(it) is null)];

    public ServicePlan? PlanOf(StackService service) => Stack.Services.FirstOrDefault(plan => plan.Name == service.Node);

    public StackService? ServiceOf(ServicePlan plan) => Services.FirstOrDefault(service => service.Node == plan.Name);

    /// <summary>The fields that differ; none for a node that the resource no longer has.</summary>
    public IReadOnlyList<ServiceDifference> Compare(StackService service) =>
        PlanOf(service) is { } plan ? ServiceComparison.Compare(plan, service.Spec) : [];

    /// <summary>Whether a service keeps its container.</summary>
    public bool IsCurrent(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts) => PlanOf(service) is { } plan
        && !Compare(service).Any(difference => difference.Restarts) && !MustMove(plan) && !IsCrowded(service, all, hosts);

    /// <summary>Whether a node with a disk leaves its host, and so its volume.</summary>
    public bool MustMove(ServicePlan plan) => plan.HasDisk && ServiceOf(plan) is { } service
        && !service.Constraints.SequenceEqual(plan.Constraints) && Hosts.HolderOf(plan.Constraints)?.Id != service.Task.Host
        && !IsOnRenamedHost(service, plan);

    public string Describe(StackService service)
    {
        if (PlanOf(service) is not { } plan)
        {
            return "is removed";
        }

        // Many variables and labels change together with the secrets, so they are not listed.
        var fields = string.Join(", ", Compare(service).Select(it => IsTlsField(it.Field) ? "TLS" : it.Field).Distinct());
        return MustMove(plan) ? $"moves to another volume, on {Hosts.HolderOf(plan.Constraints)?.Name}"
            : fields.Length > 0 ? fields
            : "spreading over the hosts";
    }

    /// <summary>One line for each group of services that change alike.</summary>
    public IEnumerable<string> Describe(IEnumerable<StackService> services) =>
        services.GroupBy(Describe, service => service.Node).Select(group => $"  {string.Join(", ", group)}: {group.Key}");

    public IReadOnlyList<ServicePlan> ListMovingLearners() => [.. Stack.Services.Where(it => it.Role == NodeNames.Learner && MustMove(it))];

    private static bool IsTlsField(string field) => ServiceTls.IsVariable(field) || CertificateLabels.ChangesWithCertificates(field);

    // Its task has no host any more, so only the record knows where it ran.
    private bool IsOnRenamedHost(StackService service, ServicePlan plan) => Hosts.HolderOf(service.Constraints) is null
        && recorded.Any(disk => disk.Node == plan.Name && disk.IsOn(Hosts.HolderOf(plan.Constraints)));

    // Whether a diskless node should move to a host with fewer nodes of its role. A difference of one node counts as balanced.
    private static bool IsCrowded(StackService service, IReadOnlyList<StackService> all, SwarmHosts hosts)
    {
        var peerHosts = service.HostsOfOthers(all);
        return !service.HasDisk && service.Task.Runs
            && hosts.AvailableFor(service.Constraints).Any(
                host => peerHosts.Count(other => other == host) < peerHosts.Count(other => other == service.Task.Host));
    }
}
