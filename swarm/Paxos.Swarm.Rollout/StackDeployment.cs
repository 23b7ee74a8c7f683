using System.Diagnostics;
using Paxos.Administration.Failures;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Creates or updates the Docker Swarm stack of a PaxosCluster file (the resource), for <c>paxosctl swarm deploy</c>, <c>scale</c>,
/// <c>renew</c> and <c>recover</c>. Swarm has no operator, so this does an operator's work once: it observes, plans, acts and verifies.
/// </summary>
/// <param name="timeout">The longest time to wait for each node.</param>
public sealed class StackDeployment(
    RolloutContext context, PaxosCluster resource, StackAccess access, DeploymentOptions options, TimeSpan timeout)
{
    /// <summary>One finds the last store, and one the later volumes of its acceptors. Hosts that start late may need more.</summary>
    internal const int CorrectionsMax = 5;

    private readonly DockerCli docker = DockerCli.FromEnvironment(context.ReadVariable);

    /// <summary>Whether it only plans.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>The file of a recovery from a snapshot.</summary>
    public FileStream? Snapshot { get; init; }

    private string Name => resource.Metadata.Name;

    /// <summary>Deploys the stack, and waits until it is ready.</summary>
    /// <exception cref="CommandFailure">The deployment is refused, or the stack is not ready in time.</exception>
    public async Task<DeploymentResult> RunAsync(CancellationToken cancellationToken)
    {
        var observer = new StackObserver(context, docker, resource, access);
        for (var corrections = 0; corrections <= CorrectionsMax; corrections++)
        {
            var records = new StackRecords(docker, Name);
            var observed = await observer.ReadAsync(records, cancellationToken);
            if (options.Recovery is null && StampRules.Follow(Name, observed) is { } correction)
            {
                if (IsDryRun)
                {
                    return new(new DeploymentPlanner(resource, observed, options).Cluster, observed.Hosts, [correction.Sentence]);
                }

                await CorrectAsync(correction, observed, records, cancellationToken);
                observed = await observer.ReadAsync(records, cancellationToken);
            }

            try
            {
                return await DeployAsync(observed, records, cancellationToken);
            }
            catch (RetiredVolumesException retired)
            {
                context.Reporter.Warn(retired.Message);
            }
        }

        throw CommandFailure.Unreachable($"The nodes of '{Name}' still refuse their volumes. Run the same command again.");
    }

    // The record comes first, so that no interruption leaves a swarm that has neither the refusals nor their result.
    private async Task CorrectAsync(
        StampCorrection correction, StackObservation observed, StackRecords records, CancellationToken cancellationToken)
    {
        context.Reporter.Warn(correction.Sentence);
        await records.SaveAsync(correction.Record, cancellationToken);
        foreach (var service in observed.Services.Where(service => correction.Volumes.ContainsKey(service.Node)))
        {
            var host = observed.Hosts.HolderOf(service.Constraints);
            await AcceptorVolumes.RecordAsync(docker, Name, service.Node, correction.Volumes[service.Node], host, cancellationToken);
        }

        await new StackServices(context, docker, access, observed, options.AllowsDowntime, timeout)
            .RemoveAsync(Name, correction.Removed, cancellationToken);
    }

    private async Task<DeploymentResult> DeployAsync(StackObservation observed, StackRecords records, CancellationToken cancellationToken)
    {
        var planner = new DeploymentPlanner(resource, observed, options);
        var cluster = planner.Cluster;
        if (options.Renews && !cluster.Spec.Tls.IsEnabled)
        {
            throw CommandFailure.Usage(
                $"'{Name}' has no certificates to renew. To enable TLS, set spec.tls.source to Operator and deploy.");
        }

        if (options.Renews && observed.Services.Count == 0)
        {
            throw StackState.DescribeMissing(Name);
        }

        var certificates = planner.NeedsFolder
            ? new StackCertificates(context, cluster, access, observed.Services, observed.Hosts.All)
            : null;
        var plan = planner.Plan(certificates?.Observe(planner.Stack, planner.Stage, planner.Kept, options.Renews), DateTimeOffset.UtcNow);
        var result = new DeploymentResult(cluster, observed.Hosts, [.. plan.Steps.SelectMany(step => step.Lines)]);
        if (IsDryRun)
        {
            return result;
        }

        var (services, record) = await ActAsync(plan, observed, planner, certificates, records, cancellationToken);
        if (certificates is not null)
        {
            await StackCertificates.RemoveUnusedAsync(context, docker, Name, cancellationToken);
        }

        await records.SaveAsync(await VerifyAsync(services, observed.Hosts, record, cancellationToken), cancellationToken);
        if (!await new StackCredentials(context, docker, cluster, access, observed.Hosts, timeout).SettleAsync(services, cancellationToken))
        {
            // No application can connect before that, so it loses nothing by the downtime.
            return await new StackDeployment(context, resource, access, new(AllowsDowntime: true), timeout).RunAsync(cancellationToken);
        }

        if (Snapshot is not null)
        {
            // A plain deployment takes the restore source off the learners. Otherwise the owner's next one would restart them.
            var plain = new DeploymentOptions(AllowsDowntime: !SnapshotStart.CanRollLearners(plan.Stack));
            return await new StackDeployment(context, resource, access, plain, timeout).RunAsync(cancellationToken);
        }

        return result with { Services = services };
    }

    private async Task<(IReadOnlyList<StackService> Services, StackRecord Record)> ActAsync(
        DeploymentPlan plan,
        StackObservation observed,
        DeploymentPlanner planner,
        StackCertificates? certificates,
        StackRecords records,
        CancellationToken cancellationToken)
    {
        var (stack, record, _) = plan;
        var (cluster, services) = (planner.Cluster, planner.Kept);
        var image = await ResolveImageAsync(stack.Services[0].Image, services, observed.Hosts, cancellationToken);
        var changes = new StackServices(context, docker, access, observed, options.AllowsDowntime, timeout);
        var calls = new StackCalls(context, access, observed.Hosts, timeout);
        var users = new StackUsers(context, cluster, access, calls);
        foreach (var step in plan.Steps)
        {
            switch (step)
            {
                case Warn(var text):
                    context.Reporter.Warn(text);
                    break;
                case LabelHost(var host, var labels):
                    var additions = labels.SelectMany(label => new[] { "--label-add", $"{label}=true" });
                    await docker.RunAsync(["node", "update", .. additions, host.Id], cancellationToken);
                    context.Reporter.Warn($"labelled the host {host.Name}: {string.Join(", ", labels)}.");
                    break;
                case WriteFolder(var root, _):
                    certificates!.Ensure(stack, options.Renews, readsArchive: true);
                    users.PreparePasswords();
                    stack = certificates.AddInitialRoot(stack, services);
                    certificates.Remember(stack);
                    record = record with { Credentials = certificates.ReadCredentials()!.Succeed(record.Credentials), Folder = root };
                    break;
                case RemoveServices:
                    await changes.RemoveAsync(Name, observed.Services, cancellationToken);
                    break;
                case RemoveStamps(var volume):
                    await docker.RunAsync(["volume", "rm", volume], cancellationToken);
                    break;
                case SaveRecord(var former):
                    // After an interruption between the two, the folder is known by its digest.
                    await records.SaveAsync(record with { Security = former ?? record.Security }, cancellationToken);
                    certificates?.WriteGeneration(record.Credentials!.Generation);
                    break;
                case ChangeServices(var stage, _, var former):
                    var secured = certificates?.Secure(stack, stage) ?? stack;
                    secured = former is null ? secured : secured.WhileUsersSwitch(former);
                    services = await changes.ApplyAsync(secured, image, cancellationToken);
                    break;
                case StartFromSnapshot(var stage, _):
                    services = await new SnapshotStart(context, docker, access, observed.Hosts, timeout)
                        .RunAsync(certificates?.Secure(stack, stage) ?? stack, image, Snapshot!, cancellationToken);
                    break;
                case SetUsers(var areEnabled, _):
                    await users.ApplyAsync(services, cancellationToken);
                    record = areEnabled ? record with { Users = [.. cluster.Spec.Auth.PresentUsers.Select(user => user.Name)] } : record;
                    break;
                case SetQuotas:
                    await calls.SetQuotasAsync(services, cluster.Spec.Quotas, cancellationToken);
                    break;
                default:
                    throw new UnreachableException($"Unknown step {step.GetType().Name}.");
            }
        }

        return (services, record);
    }

    // Returns the record of the stack that now runs.
    private async Task<StackRecord> VerifyAsync(
        IReadOnlyList<StackService> services, SwarmHosts hosts, StackRecord record, CancellationToken cancellationToken)
    {
        using var members = new StackMembers(context, services, hosts, access);
        var health = await members.ReadHealthAsync(cancellationToken);
        if (health.CannotAsk)
        {
            context.Reporter.Warn($"all containers run, but whether the store serves is unknown: {health.Reason}.");
        }

        if (record.ClusterId is { } former && health.ClusterId is { } present && former != present)
        {
            context.Reporter.Warn($"this is a new store, {present}. The volumes of {string.Join(", ", record.Disks)} no longer have the "
                + $"store {former}, so its keys are here only if they were restored or replicated.");
        }

        return record with { ClusterId = health.ClusterId ?? record.ClusterId, Disks = StackRecord.ListDisks(services, hosts) };
    }

    private async Task<string> ResolveImageAsync(
        string image, IReadOnlyList<StackService> services, SwarmHosts hosts, CancellationToken cancellationToken)
    {
        var pinned = await new ImageResolver(context.Reporter, docker, hosts).ResolveAsync(image, cancellationToken);
        var upgrade = $"paxosctl swarm upgrade --stack {Name} --image {image}";

        // Only a swarm of one host pins ids, and a manager that has joined since does not have those images.
        if (hosts.All is [_] && await new PinnedBuilds(docker, Name).KeepAsync(services, pinned, cancellationToken) is [_, ..] lost)
        {
            throw CommandFailure.Rejected($"This host no longer has the build of {string.Join(", ", lost.Select(it => it.Node))}, so they "
                + $"could not restart. No service was changed. Install the present build first: {upgrade}");
        }

        if (ImageName.IsPinned(pinned)
            && services.Any(service => ImageName.IsPinned(service.Image) && !ImageName.IsSame(service.Image, pinned)))
        {
            context.Reporter.Warn(
                $"{image} now points to a different build; the nodes keep running the old one. To upgrade the nodes to the new build: "
                + upgrade);
        }

        return pinned;
    }
}

/// <param name="Cluster">The resource with its defaults filled in.</param>
/// <param name="Plan">The steps, as lines for the user.</param>
/// <param name="Services">The services once the store serves; null after a dry run. One may still lack a host.</param>
public sealed record DeploymentResult(
    PaxosCluster Cluster, SwarmHosts Hosts, IReadOnlyList<string> Plan, IReadOnlyList<StackService>? Services = null);
