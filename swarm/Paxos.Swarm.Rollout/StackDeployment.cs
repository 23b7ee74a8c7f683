using Paxos.Cli.Commands;
using Paxos.Cli.Failures;
using Paxos.Operator.Api.Nodes;
using Paxos.Operator.Api.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Creates or updates the Docker Swarm stack of a PaxosCluster file (the resource), for <c>paxosctl swarm deploy</c>, <c>scale</c> and
/// <c>renew</c>. Swarm has no operator, so this does an operator's work once.
/// </summary>
/// <remarks>
/// The steps: check that image, network and layout match the running stack; tie nodes with volumes to hosts and the image to one build;
/// issue certificates; change the membership of the acceptors (the voting members); add new services and restart changed ones; wait until
/// all nodes are ready; apply users and quotas.
/// </remarks>
/// <param name="allowDowntime">Whether all changed nodes may restart at once, although nothing can be written until most are back.</param>
internal sealed class StackDeployment(
    CommandContext context, DockerCli docker, PaxosCluster cluster, StackAccess access, bool allowDowntime)
{
    /// <summary>Whether this run only renews the certificates. Any other change is then rejected.</summary>
    public bool Renews { get; init; }

    private string Name => cluster.Metadata.Name;

    /// <summary>Deploys the stack and prints its nodes.</summary>
    /// <param name="timeout">The longest time to wait for each node.</param>
    /// <exception cref="CommandFailure">
    /// The stack of that name was not made from a PaxosCluster, would lose its quorum, or is not ready in time.
    /// </exception>
    public async Task RunAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        await docker.CheckManagerAsync(cancellationToken);
        var services = Renews
            ? await StackState.ReadExistingAsync(docker, Name, cancellationToken)
            : await StackState.ReadAsync(docker, Name, cancellationToken);
        var stack = await PlanAsync(services, cancellationToken);
        var image = stack.Services[0].Image;
        CheckImage(services, image);
        await StackReplica.CheckSecretsAsync(docker, cluster.Spec, cancellationToken);
        if (services.Count > 0)
        {
            await CheckNetworkAsync(stack, cancellationToken);
        }

        var hosts = await SwarmHosts.ReadAsync(docker, cancellationToken);
        await StackLayout.CheckAsync(docker, cluster, services, hosts, cancellationToken);
        await StackReplica.CheckRemovalsAsync(() => new(context, services, hosts, access), services, stack, cancellationToken);
        await new PlacementLabels(context, docker, hosts, Name)
            .EnsureAsync([.. stack.Services.SelectMany(service => service.Constraints)], cancellationToken);
        var pinned = await new ImageResolver(context, docker, hosts).ResolveAsync(image, cancellationToken);
        WarnOfOtherBuild(services, image, pinned);
        await StackLayout.RecordAsync(docker, cluster, stack, hosts, cancellationToken);

        // If the spec no longer has quotas, remove them first: the deployment deletes the label that records them.
        var calls = new StackCalls(context, access, hosts, timeout);
        var quotas = cluster.Spec.Quotas;
        if (!Renews && quotas.Count == 0 && services.Any(service => service.LabelOf(ServicePlan.QuotasLabel) is not null))
        {
            await calls.SetQuotasAsync(services, quotas, cancellationToken);
        }

        services = cluster.Spec.Tls.IsEnabled || services.Any(service => service.Tls != TlsStage.Off)
            ? await ApplyWithTlsAsync(stack, pinned, services, hosts, timeout, cancellationToken)
            : await ApplyAsync(stack, pinned, services, hosts, timeout, cancellationToken);
        if (!Renews && quotas.Count > 0)
        {
            await calls.SetQuotasAsync(services, quotas, cancellationToken);
        }

        await new StackReadiness(context, docker, Name, access).PrintAsync(services, hosts, cancellationToken);
    }

    // Each stage is derived from the services' current state, so an interrupted run can be repeated.
    private async Task<IReadOnlyList<StackService>> ApplyWithTlsAsync(
        StackPlan stack,
        string image,
        IReadOnlyList<StackService> services,
        SwarmHosts hosts,
        TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var desired = ServiceTls.StageOf(cluster.Spec.Tls);
        var certificates = new StackCertificates(context, cluster, access.OpenFolder(services));
        if (!allowDowntime)
        {
            using var members = new StackMembers(context, services, hosts, access);
            await ClientTlsRules.CheckAsync(members, services, desired, cancellationToken);
        }

        certificates.Ensure(stack, hosts.All);
        var users = new StackUsers(context, cluster.Spec.Auth, access, hosts, timeout);
        users.ReadPasswords();
        stack = certificates.AddInitialRoot(stack, services);
        var change = BuildChange(certificates.Secure(stack, desired), image, services, hosts);
        if (!allowDowntime)
        {
            certificates.CheckRollable(stack, services);
            CheckQuorum(change, services, hosts);
        }

        if (Renews)
        {
            CheckNothingElseChanges(change, services);
            certificates.Renew();
        }

        // Disable authentication first: the deployment removes its label, and may disable TLS, which root's certificate needs.
        if (!cluster.Spec.Auth.Enabled && services.Any(service => service.LabelOf(ServicePlan.AuthLabel) is not null))
        {
            await users.ApplyAsync(services, cancellationToken);
        }

        // Switching between plaintext and TLS needs an intermediate stage (Moving), in which nodes accept both.
        if (ServiceTls.MustMove(services.Select(service => service.Tls), desired))
        {
            context.WriteWarning(
                "TLS: moving between plaintext and TLS. Every node restarts twice, and accepts both in between.");
            services = await ApplyAsync(certificates.Secure(stack, TlsStage.Moving), image, services, hosts, timeout, cancellationToken);
        }

        services = await ApplyAsync(certificates.Secure(stack, desired), image, services, hosts, timeout, cancellationToken);
        if (cluster.Spec.Auth.Enabled && !Renews)
        {
            await users.ApplyAsync(services, cancellationToken);
        }

        await StackCertificates.RemoveUnusedAsync(context, docker, Name, cancellationToken);
        return services;
    }

    // The resource file may be outdated, and a renewal must not revert the stack to it.
    private static void CheckNothingElseChanges(StackChange change, IReadOnlyList<StackService> services)
    {
        var nodes = change.Stack.Services.Select(service => service.Name).ToHashSet();
        nodes.SymmetricExceptWith(services.Select(service => service.Node));
        var fields = services.SelectMany(change.Differences).Select(difference => difference.Field)
            .Where(field => !CertificateLabels.ChangesWithCertificates(field));
        if (nodes.Union(fields).ToArray() is [_, ..] differences)
        {
            throw CommandFailure.Rejected("A renewal changes only certificates, and the resource differs from the stack in "
                + $"{string.Join(", ", differences)}. No service was changed. Correct the file, or deploy it first.");
        }
    }

    // Membership changes come first, because the rolling update cannot proceed while an acceptor has an empty or removed disk.
    private async Task<IReadOnlyList<StackService>> ApplyAsync(
        StackPlan stack,
        string image,
        IReadOnlyList<StackService> services,
        SwarmHosts hosts,
        TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var change = BuildChange(stack, image, services, hosts);
        var acceptors = new StackAcceptors(context, docker, change, services, hosts, timeout);
        if (!allowDowntime)
        {
            CheckQuorum(change, services, hosts);
        }

        var isReconciled = services.Count > 0
            && await acceptors.TryRunAsync(access, cluster.Spec.Version, allowDowntime, cancellationToken);
        if (acceptors.HasChanged)
        {
            await ReadAgainAsync();
        }

        if (!await ChangeAsync(change, services, hosts, timeout, cancellationToken) && !acceptors.HasChanged)
        {
            context.WriteWarning("All services are up to date.");
        }

        var isMembershipPending = !isReconciled && VersionSettings.ChangesAcceptors(cluster.Spec.Version);
        return await new StackReadiness(context, docker, Name, access)
            .WaitAsync(hosts, timeout, isMembershipPending ? ReconcileMembershipAsync : null, cancellationToken);

        async Task ReadAgainAsync()
        {
            services = await StackState.ReadExistingAsync(docker, Name, cancellationToken);
            change = BuildChange(stack, image, services, hosts);
        }

        // Volumes left by a removed stack may hold a different acceptor membership, which can be corrected only once the nodes run.
        async Task ReconcileMembershipAsync()
        {
            await ReadAgainAsync();
            await new StackAcceptors(context, docker, change, services, hosts, timeout)
                .TryRunAsync(access, cluster.Spec.Version, allowDowntime, cancellationToken);
        }
    }

    // Running nodes keep their web ports, even when the number of other nodes changes.
    private async Task<StackPlan> PlanAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        var webPorts = services.Where(service => service.Ports.ContainsKey(NodeImage.WebPort))
            .ToDictionary(service => service.Node, service => service.Ports[NodeImage.WebPort], StringComparer.Ordinal);
        return StackGenerator.Generate(cluster, webPorts)
            .AdaptTo(await docker.LoggingDriverAsync(cancellationToken), await docker.MajorVersionAsync(cancellationToken));
    }

    // Builds the change to the desired stack, preserving the volumes and settings that result from earlier membership changes.
    private StackChange BuildChange(StackPlan stack, string image, IReadOnlyList<StackService> services, SwarmHosts hosts)
    {
        var plans = stack.Services.Select(desired => services.FirstOrDefault(service => service.Node == desired.Name) is { } running
            ? desired.Keep(running.Spec)
            : AcceptorVolumes.Recall(desired, hosts));
        return new StackChange(docker, stack with { Services = [.. plans] }, image);
    }

    // The resource may be older than the running stack, so a deployment never changes the image as a side effect.
    private void CheckImage(IReadOnlyList<StackService> services, string image)
    {
        if (services.FirstOrDefault(service => !ImageName.IsSame(service.NamedImage, image)) is { } other)
        {
            throw CommandFailure.Rejected(
                $"The stack '{Name}' runs {other.NamedImage} ({other.Node}), and the resource specifies {image}. Upgrade the nodes first: "
                + $"paxosctl swarm upgrade --stack {Name} --image {image}; or set spec.version to the running version.");
        }
    }

    // Swarm creates the network once and never changes it, so other options would silently have no effect.
    private async Task CheckNetworkAsync(StackPlan stack, CancellationToken cancellationToken)
    {
        var name = $"{stack.Cluster}_{ComposeFile.Network}";
        var options = await docker.ReadJsonAsync(cancellationToken, "network", "inspect", name, "--format", "{{json .Options}}");
        foreach (var (option, desired) in stack.NetworkOptions)
        {
            var found = (string?)options[option];
            if (desired != found)
            {
                throw CommandFailure.Rejected(
                    $"The network {name} has the option {option}={found ?? "(none)"}, and the resource specifies {desired ?? "none"}. "
                    + "Swarm cannot change a network. Remove the stack and deploy it again; the data stays in volumes, and the cluster is "
                    + $"unavailable meanwhile: docker stack rm {stack.Cluster}");
            }
        }
    }

    private void WarnOfOtherBuild(IReadOnlyList<StackService> services, string image, string pinned)
    {
        if (ImageName.IsPinned(pinned)
            && services.Any(service => ImageName.IsPinned(service.Image) && !ImageName.IsSame(service.Image, pinned)))
        {
            context.WriteWarning(
                $"{image} now points to a different build; the nodes keep running the old one. To upgrade the nodes to the new build: "
                + $"paxosctl swarm upgrade --stack {Name} --image {image}");
        }
    }

    // Returns whether there was anything to change.
    private async Task<bool> ChangeAsync(
        StackChange change, IReadOnlyList<StackService> services, SwarmHosts hosts, TimeSpan timeout, CancellationToken cancellationToken)
    {
        string[] added = [.. change.Stack.Services.Select(service => service.Name).Except(services.Select(service => service.Node))];
        StackService[] restarted = [.. services.Where(service => !change.IsCurrent(service, services, hosts))];
        StackService[] relabelled = [.. services.Except(restarted).Where(service => change.Differences(service).Count > 0)];
        if (added.Length > 0)
        {
            await change.AddAsync(added, cancellationToken);
        }

        if (relabelled.Length > 0)
        {
            await change.ChangeWithoutRestartAsync(relabelled, cancellationToken);
        }

        if (restarted.Length > 0)
        {
            await RestartAsync(change, restarted, timeout, cancellationToken);
        }

        return added.Length + relabelled.Length + restarted.Length > 0;
    }

    private async Task RestartAsync(
        StackChange change, IReadOnlyList<StackService> services, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var reasons = services.GroupBy(change.Describe, service => service.Node);
        context.WriteWarning($"Changes {(allowDowntime ? "at once" : "one after another")}:"
            + string.Concat(reasons.Select(reason => $"\n  {string.Join(", ", reason)}: {reason.Key}")));
        if (allowDowntime)
        {
            await change.ChangeAllAsync(services, cancellationToken);
        }
        else
        {
            await new RollingUpdate(context, docker, Name, access, change, allowDowntime: false).RunAsync(timeout, cancellationToken);
        }
    }

    // Rejects a change whose restarts would stop writes. Nodes that are already down are ignored.
    private void CheckQuorum(StackChange change, IReadOnlyList<StackService> running, SwarmHosts hosts)
    {
        StackService[] services = [.. running.Except(change.SurplusAcceptors(running))];
        var restarted = services.Where(service => Renews || !change.IsCurrent(service, running, hosts));
        foreach (var role in restarted.Where(service => service.Task.Runs).GroupBy(service => service.Role))
        {
            var names = change.Stack.Services.Where(service => service.Role == role.Key).Select(service => service.Name)
                .Union(services.Where(service => service.Role == role.Key).Select(service => service.Node));
            var total = names.Count();
            var needed = role.Key == NodeNames.Acceptor ? (total / 2) + 1 : 1;
            if (total - 1 < needed)
            {
                throw CommandFailure.Rejected(
                    $"{string.Join(", ", role.Select(service => service.Node))} must restart, but {needed} of the {total} {role.Key}s must "
                    + "be running to accept writes. To accept the outage, pass --allow-downtime.");
            }
        }
    }
}
