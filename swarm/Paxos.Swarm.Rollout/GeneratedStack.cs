using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary><c>swarm generate</c>: the services for <c>docker stack deploy</c>, and the TLS folder that they refer to.</summary>
public static class GeneratedStack
{
    /// <summary>Needs no Docker. But on a manager the file keeps what the stack has, so as not to lock or open it.</summary>
    /// <exception cref="CommandFailure">The resource or the folder is refused.</exception>
    public static async Task<StackPlan> CreateAsync(
        RolloutContext context, PaxosCluster resource, StackAccess access, CancellationToken cancellationToken)
    {
        var name = resource.Metadata.Name;
        var observed = await ObserveAsync(context, resource, access, cancellationToken);
        var known = DiskRules.Recall(name, observed);
        var (cluster, former) = StackDefaults.Apply(resource, observed, known);
        var store = RecoveryRules.FindPresent(name, observed, known, followsStamps: false);
        var stack = StackGenerator.Generate(cluster);
        stack = stack with { Services = [.. stack.Services.Select(plan => plan with { Recovery = store, Choice = known?.Choice ?? 0 })] };
        if (!cluster.Spec.Tls.IsEnabled)
        {
            return stack;
        }

        var stage = ServiceTls.StageOf(cluster.Spec.Tls);
        var certificates = new StackCertificates(context, cluster, access, observed.Services, hosts: []);
        TlsRules.CheckGeneration(name, certificates.Observe(stack, stage, running: [], renews: false), known);
        certificates.Ensure(stack, renews: false);
        certificates.Remember(stack);
        if (cluster.Spec.Auth.Enabled && former is null)
        {
            context.Reporter.Warn("warning: a stack file cannot create users. A new cluster admits only root until you run: paxosctl "
                + $"swarm deploy -f {ShellWord.Quote(access.Resource)}");
        }

        return certificates.Secure(certificates.AddInitialRoot(stack, running: []), stage);
    }

    private static async Task<StackObservation> ObserveAsync(
        RolloutContext context, PaxosCluster resource, StackAccess access, CancellationToken cancellationToken)
    {
        var docker = DockerCli.FromEnvironment(context.ReadVariable);
        try
        {
            await docker.CheckManagerAsync(cancellationToken);
        }
        catch (CommandFailure)
        {
            // The file is for another machine, or for a swarm that does not exist yet.
            return new([], new([], LocalId: ""), Record: null) { LoggingDriver = ComposeFile.LogDriver, EngineMajor = 0 };
        }

        return await new StackObserver(context, docker, resource, access)
            .AskSwarmAsync(new(docker, resource.Metadata.Name), cancellationToken);
    }
}
