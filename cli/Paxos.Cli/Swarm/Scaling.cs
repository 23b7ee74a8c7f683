using System.Globalization;
using System.Text.RegularExpressions;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Cli.Swarm;

/// <summary><c>swarm scale</c>: changes the number of nodes of a role.</summary>
internal static partial class Scaling
{
    /// <summary>Deploys the resource with another number of nodes. The file stays as it is.</summary>
    public static async Task RunAsync(
        CommandContext context,
        string file,
        string change,
        AccessOptions options,
        bool allowDowntime,
        TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var (role, replicas) = Parse(change);
        var cluster = await ResourceFile.ReadAsync(context, file, cancellationToken);
        if (cluster.Spec.IsCombined && role != "acceptors")
        {
            throw CommandFailure.Usage(
                $"{file} uses the Combined layout, in which the acceptors have all roles. Use acceptors=N instead of {change}.");
        }

        var scaled = cluster with { Spec = WithReplicas(cluster.Spec, role, replicas) };

        // Parsing the changed resource checks every rule, including those of the field itself.
        if (ClusterReader.Read(ClusterWriter.Write(scaled)).Errors.FirstOrDefault() is { } error)
        {
            throw CommandFailure.Usage($"{file} with {change}: {error.Text}");
        }

        var docker = DockerCli.FromEnvironment(context.Environment.ReadVariable);
        await docker.CheckManagerAsync(cancellationToken);
        var services = await StackState.ReadAsync(docker, cluster.Metadata.Name, cancellationToken);
        if (services.Count == 0)
        {
            throw CommandFailure.Rejected(
                $"There is no stack '{cluster.Metadata.Name}' in this swarm. Deploy it: paxosctl swarm deploy -f {file}");
        }

        var acceptors = services.Count(service => service.Role == NodeNames.Acceptor);
        if (role != "acceptors" && acceptors != cluster.Spec.Acceptors.Replicas)
        {
            throw CommandFailure.Rejected($"Scaling the {role} must not change the number of acceptors, but {file} has "
                + $"{cluster.Spec.Acceptors.Replicas} and the stack has {acceptors}. Correct spec.acceptors.replicas first.");
        }

        // Called only to validate the resource for Swarm and print warnings.
        StackFile.Generate(context, file, scaled);
        var access = new StackAccess(cluster.Metadata.Name, options, file);
        var deployment = new StackDeployment(context.ForRollout(), scaled, access, new(allowDowntime) { Scales = true }, timeout);
        await Deploying.PrintAsync(context, await deployment.RunAsync(cancellationToken), access, cancellationToken);
        context.Printer.PrintMessage($"Set spec.{role}.replicas to {replicas} in {file}, or the next deployment will revert this change.");
    }

    private static (string Role, int Number) Parse(string change)
    {
        var match = ChangePattern().Match(change);
        if (!match.Success || !int.TryParse(match.Groups[2].Value, CultureInfo.InvariantCulture, out var replicas))
        {
            throw CommandFailure.Usage(
                $"The argument must be ROLE=NUMBER where ROLE is proposers, acceptors, learners or clients. It is '{change}'.");
        }

        return (match.Groups[1].Value, replicas);
    }

    private static ClusterSpec WithReplicas(ClusterSpec spec, string role, int replicas) => role switch
    {
        "proposers" => spec with { Proposers = spec.Proposers with { Replicas = replicas } },
        "acceptors" => spec with { Acceptors = spec.Acceptors with { Replicas = replicas } },
        "learners" => spec with { Learners = spec.Learners with { Replicas = replicas } },
        _ => spec with { Clients = spec.Clients with { Replicas = replicas } },
    };

    [GeneratedRegex("^(proposers|acceptors|learners|clients)=([0-9]+)$")]
    private static partial Regex ChangePattern();
}
