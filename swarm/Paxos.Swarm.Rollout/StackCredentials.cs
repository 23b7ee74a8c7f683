using Grpc.Core;
using Paxos.Administration.Failures;
using Paxos.Administration.Reporting;
using Paxos.Administration.Tls;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout;

/// <summary>
/// Keeps a stack's CA and passwords in its archive, and takes them from there for a new TLS folder. Nodes need certificates to start, and
/// only then can they read the archive. So a new folder is provisional until a learner has responded.
/// </summary>
/// <param name="timeout">The longest time to wait for a learner.</param>
internal sealed class StackCredentials(
    RolloutContext context, DockerCli docker, PaxosCluster cluster, StackAccess access, SwarmHosts hosts, TimeSpan timeout)
{
    /// <summary>The learner makes several requests to a bucket.</summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(30);

    private TlsFolder Folder => access.OpenFolder();

    private FolderCredentials Files => new(Folder, cluster.Spec.Auth);

    /// <summary>Ends a deployment whose services are ready.</summary>
    /// <returns>False if the folder has got the archive's CA, which another deployment must give to all nodes at once.</returns>
    /// <exception cref="CommandFailure">The archive cannot be read or written.</exception>
    public async Task<bool> SettleAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        if (!cluster.Spec.Tls.IsEnabled)
        {
            return true;
        }

        if (File.Exists(Folder.ProvisionalFile))
        {
            if (await RestoreAsync(services, cancellationToken))
            {
                return false;
            }

            await SetUsersAsync(services, cancellationToken);
        }

        if (NodeArchive.SavesCredentials(cluster.Spec))
        {
            await SaveAsync(services, cancellationToken);
        }

        return true;
    }

    private async Task<bool> RestoreAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        var isRestored = await IsRestoredAsync(services, cancellationToken);
        var mustRead = NodeArchive.ReadsCredentials(cluster.Spec) && (PortsOf(services).HasWay || isRestored);
        var archived = !mustRead ? null : (await CallAsync(
            services,
            (client, options) => client.ReadAsync(new(), options),
            cause => $"No password is set until the archive's CA and passwords are read: {cause}. Fix that and run the same command "
                + $"again. To go on with new ones, first remove the file {ShellWord.Quote(Folder.ProvisionalFile)}.",
            cancellationToken)).Credentials;
        if (archived is not null)
        {
            Files.Write(archived, DateTimeOffset.UtcNow);
            context.Reporter.Warn($"restored the clients' CA and the passwords from the archive into '{Folder.Root}'.");
        }

        if ((archived is not null || isRestored) && Files.ListNew(archived).ToList() is [_, ..] fresh)
        {
            context.Reporter.Warn($"the data is restored, but these are new: {string.Join(", ", fresh)}. Give them to the applications, or "
                + "put a saved copy of the folder in its place and deploy with --allow-downtime. An archive holds them only if it has "
                + "spec.backup.encryptionSecret.");
        }

        File.Delete(Folder.ProvisionalFile);
        return archived is not null;
    }

    // A store that has not started may still get another source, so nothing is decided before a learner is ready.
    private async Task<bool> IsRestoredAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        using var members = new StackMembers(context, services, hosts, access);
        var ports = PortsOf(services);
        var isRestored = false;
        await new StepWait(context, timeout).UntilAsync(FindObstacleAsync, cancellationToken);
        return isRestored;

        async Task<string?> FindObstacleAsync()
        {
            foreach (var service in ports.Learners)
            {
                var status = await ports.ReadStatusAsync(service, cancellationToken)
                    ?? await members.ReadStatusAsync(service.Node, cancellationToken);
                if (status is { Ready: true, Learner: { } learner })
                {
                    isRestored = learner.RestoredFrom is not null || learner.Revision >= NodeStart.RevisionBump;
                    return null;
                }
            }

            // A replica that has no copy yet refuses the status, and some hosts have no way to the stack at all.
            var cannotAsk = !ports.HasWay && (await members.ReadHealthAsync(cancellationToken)).CannotAsk;
            isRestored = cannotAsk && cluster.Spec.Bootstrap is { FromBackup.AllowEmpty: not true };
            return cannotAsk || cluster.Spec.ReplicaOf is not null ? null : "no learner says that it is ready";
        }
    }

    private async Task SetUsersAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        if (cluster.Spec.Auth.Enabled)
        {
            var users = new StackUsers(context, cluster, access, new StackCalls(context, access, hosts, timeout));
            users.PreparePasswords();
            await users.ApplyAsync(services, cancellationToken);
        }
    }

    private async Task SaveAsync(IReadOnlyList<StackService> services, CancellationToken cancellationToken)
    {
        if (!PortsOf(services).HasWay)
        {
            context.Reporter.Warn($"the CA and the passwords are not archived: {LearnerPorts.NoWay}. Keep a copy of '{Folder.Root}'.");
            return;
        }

        var credentials = Files.Read();
        await CallAsync(
            services,
            (client, options) => client.SaveAsync(credentials, options),
            cause => $"The stack is deployed, but its CA and passwords are not archived: {cause}. Fix that and run the same command again.",
            cancellationToken);
    }

    private LearnerPorts PortsOf(IReadOnlyList<StackService> services) => new(docker, access, hosts, services);

    private async Task<TResponse> CallAsync<TResponse>(
        IReadOnlyList<StackService> services,
        Func<ArchivedCredentials.ArchivedCredentialsClient, CallOptions, AsyncUnaryCall<TResponse>> call,
        Func<string, string> describeFailure,
        CancellationToken cancellationToken)
    {
        var ports = PortsOf(services);
        var cause = ports.HasWay ? "no learner runs" : LearnerPorts.NoWay;
        foreach (var learner in ports.Learners.Where(_ => ports.HasWay))
        {
            try
            {
                return await ports.CallAsync(learner, (invoker, options) => call(new(invoker), options), CallTimeout, cancellationToken);
            }
            catch (RpcException failure)
            {
                cancellationToken.ThrowIfCancellationRequested();
                cause = $"{learner.Node}: {PrintableText.FromText(failure.Status.Detail).TrimEnd('.')}";
            }
        }

        throw CommandFailure.Unreachable(describeFailure(cause));
    }
}
