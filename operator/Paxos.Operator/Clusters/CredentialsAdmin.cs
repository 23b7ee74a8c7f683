using Grpc.Core;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Node.Protos;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Runtime;

namespace Paxos.Operator.Clusters;

/// <summary>
/// Has a learner read the archive's CA and passwords for a new cluster, and save those of any other. Saving is no action of a plan, because
/// an archive that fails must not delay the passes that repair the cluster.
/// </summary>
internal sealed class CredentialsAdmin(ClusterHistory history, TimeProvider time)
{
    /// <summary>The learner makes several requests to a bucket.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <summary>Unchanged credentials are offered again, because the archive may have got a new key, or lost its object.</summary>
    private static readonly TimeSpan SaveInterval = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    /// <summary>Returns null if no learner was asked.</summary>
    public async Task<CredentialsReport?> ExchangeAsync(
        ObjectKey key, PaxosCluster cluster, ObservedState observed, CancellationToken cancellationToken)
    {
        if (!NodeArchive.ReadsCredentials(cluster.Spec) || cluster.Metadata.DeletionTimestamp is not null)
        {
            return null;
        }

        var view = new ClusterView(cluster, observed, time.GetUtcNow());
        if (ArchivedSecrets.FindLearner(view) is not { } learner)
        {
            return null;
        }

        if (view.HasProvisionalCredentials)
        {
            return await CallAsync(
                learner, observed, async (client, options) => new((await client.ReadAsync(new(), options)).Credentials), cancellationToken);
        }

        return !cluster.Spec.Paused && ArchivedSecrets.Collect(view) is { } credentials
            ? await SaveAsync(key, view, learner, credentials, cancellationToken)
            : null;
    }

    private static async Task<CredentialsReport> CallAsync(
        NodeView learner,
        ObservedState observed,
        Func<ArchivedCredentials.ArchivedCredentialsClient, CallOptions, Task<CredentialsReport>> call,
        CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(learner.Pod!, NodeImage.PeerPort, observed.Secrets);
        try
        {
            return await call(new(connection.Channel), new(deadline: DateTime.UtcNow + Timeout, cancellationToken: cancellationToken));
        }
        catch (RpcException failure)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var cause = failure.Status.Detail is { Length: > 0 } detail ? detail : failure.StatusCode.ToString();
            return new(Failure: $"{learner.Identity.Name}: {cause.TrimEnd('.')}.");
        }
    }

    private async Task<CredentialsReport> SaveAsync(
        ObjectKey key, ClusterView view, NodeView learner, ClusterCredentials credentials, CancellationToken cancellationToken)
    {
        var target = $"{view.ClusterId} {view.Cluster.Metadata.Generation}";
        if (history.Credentials.TryGetValue(key, out var last) && last.Target == target && last.Credentials.Equals(credentials)
            && view.Now < last.At + (last.Report.Failure is null ? SaveInterval : RetryInterval))
        {
            return last.Report;
        }

        var report = await CallAsync(learner, view.Observed, SendAsync, cancellationToken);
        history.Credentials[key] = new(target, credentials, view.Now, report);
        return report;

        async Task<CredentialsReport> SendAsync(ArchivedCredentials.ArchivedCredentialsClient client, CallOptions options)
        {
            await client.SaveAsync(credentials, options);
            return new();
        }
    }
}

/// <summary>The last attempt to save a cluster's credentials.</summary>
/// <param name="Target">Changes with the cluster and with its archive.</param>
internal sealed record CredentialsSave(string Target, ClusterCredentials Credentials, DateTimeOffset At, CredentialsReport Report)
{
    /// <summary>Keeps keys and passwords out of logs.</summary>
    public override string ToString() => Target;
}
