using System.CommandLine;
using Paxos.Administration.Failures;
using Paxos.Cli.CommandLine;
using Paxos.Cli.Commands;
using Paxos.Deployment.Definition;
using Paxos.Deployment.Reading;
using Paxos.Operator.Planning.Objects;

namespace Paxos.Cli.Operator;

/// <summary>
/// <c>operator status|report</c> inspect a cluster, <c>operator restart</c> replaces its pods one by one, and <c>operator render|crd</c>
/// print what the operator and its chart would apply. As a kubectl plugin the program has only these commands.
/// </summary>
internal static class OperatorCommands
{
    public static Command Create(CommandBinder binder) => new("operator", "Runs a cluster on Kubernetes.")
    {
        ClusterStatusCommand.Create(binder), DashboardCommand.Create(binder), ReportCommand.Create(binder), RestartCommand.Create(binder),
        RecoverCommand.Create(binder),
        ConnectCommand.Create(binder), ConnectCommand.CreateDisconnect(binder), Render(binder), Definition(binder),
    };

    private static Command Render(CommandBinder binder)
    {
        var file = TypedOptions.Resource();
        var command = new Command("render", "Prints every object that the operator would apply for a new PaxosCluster.") { file };
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            var cluster = EffectiveSpec.Apply(await ResourceFile.ReadAsync(context, parsed.GetRequiredValue(file), cancellationToken));
            if (cluster.Security!.Errors is [var error, ..])
            {
                throw CommandFailure.Usage(error.Text);
            }

            // Registers the JSON serializers that a Native AOT build needs for these objects.
            RenderedJson.Register();
            var objects = DesiredObjects.Build(cluster);
            context.Printer.Print(DesiredObjects.ToList(objects), output => output.Write(DesiredObjects.ToYaml(objects)));
        });
    }

    private static Command Definition(CommandBinder binder) => binder.Bind(
        new Command("crd", "Prints the custom resource definition of PaxosCluster."),
        (_, context, _) =>
        {
            context.Printer.Print(ClusterDefinition.ToJson(), output => output.Write(ClusterDefinition.ToYaml()));
            return Task.CompletedTask;
        });
}
