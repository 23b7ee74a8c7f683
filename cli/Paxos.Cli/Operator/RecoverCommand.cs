using System.CommandLine;
using System.Net;
using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Cli.Kubernetes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Kubernetes;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Cli.Operator;

/// <summary>
/// <c>operator recover NAME</c> shows the ways back from a lost majority. With <c>--yes</c> it writes one annotation and follows the
/// status. The operator does all the work, so the command can be interrupted and repeated at any time.
/// </summary>
internal sealed class RecoverCommand(ClusterApi api, string name, CommandContext context)
{
    /// <summary>The operator sees an annotation at its next reconciliation, and another replica takes over within a minute.</summary>
    private static readonly TimeSpan AcceptTimeout = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan StepTimeout = TimeSpan.FromMinutes(15);

    private bool ChecksScheduling { get; init; }

    private string Target => $"{name} -n {api.Target.Namespace}";

    public static Command Create(CommandBinder binder)
    {
        var arguments = new ClusterArguments();
        var yes = new Option<bool>("--yes") { Description = "Recovers the cluster, or follows a recovery that has begun." };
        var from = new Option<string?>("--from")
        {
            Description = "survivors, archive, or primary for a replica. [default: the one that loses least]",
            HelpName = "SOURCE",
        };
        var command = arguments.CreateCommand(
            "recover", "Shows what is left after most acceptors' disks are lost, and recovers it. Deletes no claim.", from);
        var skipsCheck = new Option<bool>("--skip-scheduling-check")
        {
            Description = "Recovers although hosts or volumes seem to be missing, as when an autoscaler will add them.",
        };
        command.Add(yes);
        command.Add(skipsCheck);
        return binder.Bind(command, async (parsed, context, cancellationToken) =>
        {
            using var api = new ClusterApi(arguments.Target(parsed, context.Environment), context.Timeout);
            var recover = new RecoverCommand(api, arguments.Name(parsed), context) { ChecksScheduling = !parsed.GetValue(skipsCheck) };
            await recover.RunAsync(parsed.GetValue(from), parsed.GetValue(yes), cancellationToken);
        });
    }

    private static string? Choose(RecoveryStatus recovery, string? from) =>
        recovery.Sources?.FirstOrDefault(source => source.Name == from) switch
        {
            { Obstacle: { } cause } => throw CommandFailure.Rejected($"--from {from} cannot be used. {PrintableText.FromText(cause)}"),
            null when from is not null && recovery.Sources is { } all => throw CommandFailure.Usage(
                $"--from must be {string.Join(" or ", all.Select(source => source.Name))}. It is '{from}'."),
            _ => from ?? recovery.Source,
        };

    private static string Describe(RecoveryStatus recovery)
    {
        var lines = new List<string> { recovery.Phase == RecoveryStatus.Possible ? recovery.Message : StepOf(recovery) };
        foreach (var source in (recovery.Sources ?? []).Where(source => (source.Has ?? source.Obstacle) is not null))
        {
            (string Name, string? Text)[] facts = [("has", source.Has), ("would lose", source.Loses), ("not usable", source.Obstacle)];
            lines.AddRange(["", source.Name, .. facts.Where(it => it.Text is not null).Select(it => $"  {it.Name,-10}  {it.Text}")]);
        }

        return string.Join('\n', lines.Select(line => PrintableText.FromText(line)));
    }

    private static string StepOf(RecoveryStatus recovery) => $"{recovery.Phase}: {recovery.Message}";

    private async Task RunAsync(string? from, bool isConfirmed, CancellationToken cancellationToken)
    {
        var cluster = await ReadAsync(cancellationToken);
        var recovery = cluster.Status.Recovery ?? throw CommandFailure.Rejected(
            $"The operator reports no lost majority of '{name}', so there is nothing to recover. See kubectl paxos status {Target}.");
        var source = Choose(recovery, from);
        if (!isConfirmed || recovery.Phase == RecoveryStatus.Recovered)
        {
            Print(cluster, $"{Describe(recovery)}\n\n{Advise(recovery, source)}");
            return;
        }

        context.Printer.PrintMessage($"{Describe(recovery)}\n");
        if (cluster.Spec.Paused || source is null)
        {
            throw CommandFailure.Rejected(source is null
                ? "No source is known to be the best. Name a usable one with --from."
                : "spec.paused is true, so the operator would do nothing. Set it to false first.");
        }

        var request = RecoveryRequest.Find(cluster, recovery.Outage);
        if (request is null || recovery.Phase == RecoveryStatus.Failed || (from is not null && from != request.Source))
        {
            if (ChecksScheduling && recovery.Sources?.FirstOrDefault(it => it.Name == source) is { } chosen)
            {
                await CheckSchedulingAsync(cluster.Spec, chosen.Host, cancellationToken);
            }

            request = new RecoveryRequest(recovery.Outage, source, cluster.Metadata.ResourceVersion);
            await AnnotateAsync(request.ToString(), cancellationToken);
        }

        cluster = await FollowAsync(request, cancellationToken);
        Print(cluster, $"\n{Advise(cluster.Status.Recovery!, source)}");
    }

    private async Task CheckSchedulingAsync(ClusterSpec spec, string? survivor, CancellationToken cancellationToken)
    {
        try
        {
            var scheduling = new RecoveryScheduling(
                spec,
                await ListAsync(new("", "v1", "Node", "nodes")),
                await ListAsync(new("storage.k8s.io", "v1", "StorageClass", "storageclasses")),
                await ListAsync(new("", "v1", "PersistentVolume", "persistentvolumes")));
            if (scheduling.FindObstacle(survivor) is { } obstacle)
            {
                throw CommandFailure.Rejected("The new cluster could not start, so nothing was changed. "
                    + $"{PrintableText.FromText(obstacle)} If an autoscaler adds what is missing, pass --skip-scheduling-check.");
            }
        }
        catch (ApiServerException failure) when (failure.Code == HttpStatusCode.Forbidden)
        {
            // An administrator of one namespace must still be able to recover, and the survivors' claims are kept in any case.
            context.WriteWarning($"whether the new pods can be scheduled is unknown: {failure.Detail}");
        }
        catch (ApiServerException failure)
        {
            throw api.ToCommandFailure(failure, "to list hosts, storage classes and volumes");
        }

        Task<IReadOnlyList<JsonObject>> ListAsync(EntityType type) => api.ListAsync(type, null, null, null, cancellationToken);
    }

    private async Task<PaxosCluster> FollowAsync(RecoveryRequest request, CancellationToken cancellationToken)
    {
        var time = context.Environment.Time;
        var changedAt = time.GetTimestamp();
        string? shown = null;
        while (time.GetElapsedTime(changedAt) < (shown is null ? AcceptTimeout : StepTimeout))
        {
            var cluster = await ReadAsync(cancellationToken);
            if (cluster.Status.Recovery is not { } recovery || recovery.Outage != request.Outage)
            {
                throw CommandFailure.Rejected($"The outage has ended, so the request is void. See kubectl paxos status {Target}.");
            }

            var isCurrent = recovery.Request == request.ToString()
                || recovery.Phase is not (RecoveryStatus.Possible or RecoveryStatus.Failed);
            if (isCurrent && recovery.Phase == RecoveryStatus.Failed)
            {
                // Otherwise the recovery would begin unannounced when the obstacle goes away.
                await AnnotateAsync(null, cancellationToken);
                throw CommandFailure.Rejected($"Nothing was changed. {PrintableText.FromText(recovery.Message)}");
            }

            if (isCurrent && StepOf(recovery) != shown)
            {
                shown = StepOf(recovery);
                changedAt = time.GetTimestamp();
                context.Printer.PrintMessage(PrintableText.FromText(shown));
            }

            if (recovery.Phase == RecoveryStatus.Recovered)
            {
                return cluster;
            }

            await Task.Delay(CommandContext.PollInterval, time, cancellationToken);
        }

        throw CommandFailure.Unreachable($"{(shown is null ? "No operator has taken up the request" : "The recovery makes no progress")}. "
            + $"The request stands: see kubectl paxos status {Target}, and repeat this command to follow it.");
    }

    private string Advise(RecoveryStatus recovery, string? source) => recovery.Phase switch
    {
        RecoveryStatus.Recovered => "Applications keep their Secrets and the Service. Each replica of this cluster needs paxosctl replica "
            + "reinit.",
        RecoveryStatus.Possible or RecoveryStatus.Failed => "Bring the missing disks back if you can: that loses nothing. Or promote a "
            + "replica, if there is one.\nOtherwise make sure that the missing nodes do not run, and start a new cluster on new claims:"
            + $"\n\n    kubectl paxos recover {Target} --from {source ?? "SOURCE"} --yes",
        _ => $"To follow the recovery: kubectl paxos recover {Target} --yes",
    };

    private void Print(PaxosCluster cluster, string text) =>
        context.Printer.Print(StatusJson.Write(cluster.Status)["recovery"]!, output => output.WriteLine(text));

    private async Task<PaxosCluster> ReadAsync(CancellationToken cancellationToken) =>
        ApiReader.Read(await ClusterFinder.FindAsync(api, name, cancellationToken)).Cluster;

    private async Task AnnotateAsync(string? request, CancellationToken cancellationToken)
    {
        var metadata = new JsonObject { ["annotations"] = new JsonObject { [RecoveryRequest.Annotation] = request } };
        try
        {
            await api.MergeAsync(ClusterApi.Clusters, name, new JsonObject { ["metadata"] = metadata }, cancellationToken);
        }
        catch (ApiServerException failure)
        {
            throw api.ToCommandFailure(failure, $"to change the PaxosCluster '{name}' in namespace '{api.Target.Namespace}'");
        }
    }
}
