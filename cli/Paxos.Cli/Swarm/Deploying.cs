using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Deployment;
using Paxos.Swarm.Rollout;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Cli.Swarm;

/// <summary>Connects the <c>swarm</c> commands to Swarm's rollout, which prints no result itself.</summary>
internal static class Deploying
{
    public static RolloutContext ForRollout(this CommandContext context) =>
        new(context.Environment, context.Environment.ReadVariable, context.Endpoints);

    /// <summary>Prints the plan of a dry run, or else the nodes and the first steps.</summary>
    /// <exception cref="CommandFailure">A node has no host.</exception>
    public static async Task PrintAsync(
        CommandContext context, DeploymentResult result, StackAccess access, CancellationToken cancellationToken)
    {
        var (cluster, hosts, plan, services) = result;
        if (services is null)
        {
            context.Printer.Print(new JsonObject { ["plan"] = plan.ToJsonArray() }, output => plan.ToList().ForEach(output.WriteLine));
            return;
        }

        var docker = DockerCli.FromEnvironment(context.Environment.ReadVariable);
        await new StackStatus(context, docker, cluster.Metadata.Name, access).PrintReadyAsync(services, hosts, cancellationToken);
        if (services.Where(service => !service.Task.Runs).Select(service => service.Node).ToArray() is [_, ..] stranded)
        {
            throw CommandFailure.Unreachable($"The store serves with the resource's settings, but no host is available for "
                + $"{string.Join(", ", stranded)}. Bring the host back, or name another and deploy again.");
        }

        context.Printer.PrintMessage(new FirstSteps(context, cluster, access, hosts).Describe(services));
    }
}
