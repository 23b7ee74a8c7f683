using System.Runtime.CompilerServices;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Administration.Connections;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Api.Backups;
using Paxos.Api.Network;
using Paxos.Deployment.Nodes;
using Paxos.Node.Protos;
using Paxos.Swarm.Rollout.Docker;
using Paxos.Swarm.Rollout.Planning;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Starts a new cluster whose learners wait for a snapshot, and sends it to one of them through a client node. The others take the state
/// from that one. Swarm itself carries no file of more than 500 KB, and <c>docker exec</c> reaches only this host.
/// </summary>
/// <param name="timeout">The longest time for each wait. An upload that makes progress has no limit.</param>
internal sealed class SnapshotStart(RolloutContext context, DockerCli docker, StackAccess access, SwarmHosts hosts, TimeSpan timeout)
{
    private const int PartBytes = 64 << 10;
    private const string Advice = "The store serves nothing until it has the snapshot. Fix that, and run the same command again.";

    // Docker may need seconds to open a tunnel while it starts the new nodes.
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);

    private readonly StepWait wait = new(context, timeout);

    /// <summary>Whether the store keeps accepting writes while its learners restart one by one.</summary>
    public static bool CanRollLearners(StackPlan stack) =>
        stack.Services.Where(plan => plan.Roles.Contains(NodeNames.Learner)).ToList() is [var first, _, .. var others]
        && (first.Role != NodeNames.Acceptor || others.Count > 0);

    /// <summary>Returns the services once they are ready.</summary>
    /// <exception cref="CommandFailure">The snapshot is refused, or a step does not end in time.</exception>
    public async Task<IReadOnlyList<StackService>> RunAsync(
        StackPlan stack, string image, FileStream snapshot, CancellationToken cancellationToken)
    {
        var change = new StackChange(docker, new StackDifference(stack, [], hosts, record: null), image);
        await change.DeployAsync(change.Difference.Added, cancellationToken);
        var learner = stack.Services.First(plan => plan.Roles.Contains(NodeNames.Learner)).Name;
        var attempts = 0;
        await wait.UntilAsync(FindObstacleAsync, cancellationToken);
        wait.Report($"{learner} has the snapshot, and loads it.");
        return await new StackReadiness(context, docker, stack.Cluster, access).WaitAsync(hosts, timeout, admit: null, cancellationToken);

        async Task<string?> FindObstacleAsync()
        {
            var services = await change.ReadServicesAsync(cancellationToken);
            if (services.FirstOrDefault(service => !service.Task.Runs) is { } starting)
            {
                return $"{starting.Name} does not run yet {starting.Task.Error}".TrimEnd();
            }

            return StackEndpoints.List(docker, services, hosts, access.SettingsFor) is [_, ..] endpoints
                ? await TryUploadAsync(endpoints[attempts++ % endpoints.Count], learner, snapshot, cancellationToken)
                : throw CommandFailure.Rejected($"The snapshot cannot be sent: {StackEndpoints.NoWay}. {Advice}");
        }
    }

    /// <returns>Null on success, or why another attempt is needed.</returns>
    private async Task<string?> TryUploadAsync(Endpoint endpoint, string learner, FileStream snapshot, CancellationToken cancellationToken)
    {
        // A cluster without data cannot check a password.
        using var channel = new EndpointChannel(endpoint with { Settings = endpoint.Settings with { Credentials = null } }, ConnectTimeout);
        using var stall = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            using var call = channel.Rescue.Upload(cancellationToken: stall.Token);
            await call.SendAllAsync(ReadPartsAsync(learner, snapshot, stall, cancellationToken));
            return null;
        }
        catch (RpcException failure)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var reason = $"the snapshot has not reached {learner}: {PrintableText.FromText(channel.ToCallFailure(failure).Reason)}";
            return failure.StatusCode is StatusCode.FailedPrecondition or StatusCode.DataLoss or StatusCode.Unimplemented
                ? throw CommandFailure.Rejected($"{learner} refuses the snapshot. {PrintableText.FromText(failure.Status.Detail)} {Advice}")
                : reason.TrimEnd('.');
        }
    }

    private async IAsyncEnumerable<UploadRequest> ReadPartsAsync(
        string learner, FileStream snapshot, CancellationTokenSource stall, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        stall.CancelAfter(timeout);
        yield return new() { Learner = learner, File = UploadName.Of(snapshot).ToString() };
        snapshot.Position = 0;
        using var progress = new SlowProgress(
            context.Reporter, () => $"Sending the snapshot: {snapshot.Position >> 20} of {snapshot.Length >> 20} MiB");
        var part = new byte[PartBytes];
        while (await snapshot.ReadAsync(part, cancellationToken) is > 0 and var count)
        {
            stall.CancelAfter(timeout);
            yield return new() { Part = ByteString.CopyFrom(part, 0, count) };
            progress.Update();
        }
    }
}
