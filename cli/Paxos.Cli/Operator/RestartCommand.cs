using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Cli.Commands;
using Paxos.Cli.Kubernetes;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Cli.Operator;

/// <summary><c>operator restart NAME [--role ROLE]</c> asks the operator to replace pods, as for a new version.</summary>
internal static class RestartCommand
{
    /// <summary>
    /// The tolerated clock skew. Pod timestamps use the server's clock, so more skew would exclude some pods from the restart.
    /// </summary>
    private static readonly TimeSpan ClockDifferenceMax = TimeSpan.FromSeconds(30);

    public static Command Create(CommandBinder binder)
    {
        var arguments = new ClusterArguments();
        var role = new Option<string?>("--role")
        {
            Description = "Only the nodes of one role: acceptors, proposers, learners or clients. [default: all nodes]",
            HelpName = "ROLE",
        };
        var command = arguments.CreateCommand(
            "restart", "Asks the operator to replace the pods of a PaxosCluster one by one. The cluster keeps serving.",
            role);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var selectedRole = ParseRole(parsed.GetValue(role));
            using var api = new ClusterApi(arguments.Target(parsed, context.Environment), context.Timeout);
            var name = arguments.Name(parsed);
            var cluster = ApiReader.Read(await ClusterFinder.FindAsync(api, name, cancellationToken)).Cluster;
            var time = await RequestRestartAsync(api, name, selectedRole, context.Environment.Time.GetUtcNow(), cancellationToken);
            PrintRequest(context, cluster, selectedRole, time);
        });
    }

    private static string? ParseRole(string? text) => text is null
        ? null
        : NodeNames.AllRoles.FirstOrDefault(role => text == role || text == $"{role}s") ?? throw CommandFailure.Usage(
            $"--role must be acceptors, proposers, learners or clients. It is '{text}'.");

    // Sets the restart annotation to the current time. If the local clock is skewed, sets it again to the API server's time.
    private static async Task<DateTimeOffset> RequestRestartAsync(
        ClusterApi api, string name, string? role, DateTimeOffset now, CancellationToken cancellationToken)
    {
        try
        {
            var patched = await AnnotateAsync(api, name, role, now, cancellationToken);
            if (ServerTimeOf(patched) is { } serverTime && (serverTime - now).Duration() > ClockDifferenceMax)
            {
                await AnnotateAsync(api, name, role, serverTime, cancellationToken);
                return serverTime;
            }

            return now;
        }
        catch (ApiServerException failure)
        {
            throw api.ToCommandFailure(failure, $"to change the PaxosCluster '{name}' in namespace '{api.Target.Namespace}'");
        }
    }

    private static Task<JsonObject> AnnotateAsync(
        ClusterApi api, string name, string? role, DateTimeOffset time, CancellationToken cancellationToken)
    {
        var annotation = role is null ? RestartRequests.Annotation : RestartRequests.AnnotationOf(role);
        var metadata = new JsonObject { ["annotations"] = new JsonObject { [annotation] = RestartRequests.Format(time) } };
        return api.MergeAsync(ClusterApi.Clusters, name, new JsonObject { ["metadata"] = metadata }, cancellationToken);
    }

    // The server records the time of the change by its own clock.
    private static DateTimeOffset? ServerTimeOf(JsonObject patched) => (patched["metadata"]?["managedFields"] as JsonArray ?? [])
        .Where(entry => (string?)entry?["manager"] == ClusterApi.FieldManager)
        .Select(entry => (DateTimeOffset?)DateTimeOffset.Parse((string)entry!["time"]!, CultureInfo.InvariantCulture))
        .Max();

    private static void PrintRequest(CommandContext context, PaxosCluster cluster, string? role, DateTimeOffset time)
    {
        var name = cluster.Metadata.Name;
        var @namespace = cluster.Metadata.Namespace;
        var nodes = role is null ? NodeNames.Roles(cluster).Sum(one => one.Replicas) : NodeNames.CountOf(cluster.Spec, role);
        context.Printer.Print(
            new JsonObject
            {
                ["name"] = name,
                ["namespace"] = @namespace,
                ["role"] = role,
                ["nodes"] = nodes,
                ["restartedAt"] = RestartRequests.Format(time),
            },
            output =>
            {
                output.WriteLine(
                    $"The operator was asked to restart the {nodes} {role ?? "node"}s of '{name}' in namespace '{@namespace}', one by one. "
                        + $"'status {name} --watch' shows the progress.");
                if (cluster.Spec.Paused)
                {
                    output.WriteLine("spec.paused is true: nothing restarts until it is false.");
                }
            });
    }
}
