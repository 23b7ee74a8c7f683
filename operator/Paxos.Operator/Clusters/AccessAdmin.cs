using Grpc.Core;
using Paxos.Deployment.Access;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Issuing;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Runtime;

namespace Paxos.Operator.Clusters;

/// <summary>
/// Reads and changes the store's users and roles through a client node (a node that serves the etcd API). The operator authenticates as
/// root with a certificate, and needs no password.
/// </summary>
internal sealed class AccessAdmin(ClusterHistory history)
{
    /// <exception cref="ActionFailedException">A change fails. Earlier changes stay applied.</exception>
    public async Task ApplyAsync(
        ObjectKey cluster, AuthSpec auth, ObservedState observed, ChangeAccess action, CancellationToken cancellationToken)
    {
        using var connection = new NodeConnection(observed.FindPod(action.Pod)!, NodeImage.ClientPort, observed.Secrets);
        var client = new AccessClient(connection.Channel.CreateCallInvoker(), new UserPasswords(auth, observed.Secrets).ByUser);
        foreach (var change in action.Changes)
        {
            try
            {
                await client.ApplyAsync(change, cancellationToken);
            }
            catch (RpcException failure)
            {
                throw new ActionFailedException($"{action.Pod} failed to {change.Text}: {failure.Status.Detail}", failure);
            }
        }

        // Invalidate the cached read, which ClusterHistory keeps between reconciliations.
        history.Access[cluster] = history.Access[cluster] with
        {
            Version = "",
            JustSet = [.. action.Changes.OfType<SetPassword>().Select(change => change.User)],
        };
    }

    /// <summary>Returns null if the operator manages no users, or no node can be queried yet.</summary>
    public async Task<AccessReport?> ReadAsync(
        ObjectKey cluster, ClusterView view, ObservedSecrets secrets, CancellationToken cancellationToken)
    {
        if (view.AccessNode is not { Pod: { } pod })
        {
            return null;
        }

        var auth = view.Cluster.Spec.Auth;
        var metadata = view.Cluster.Metadata;
        var passwords = new UserPasswords(auth, secrets).ByUser;
        using var connection = new NodeConnection(pod, NodeImage.ClientPort, secrets);
        var cached = history.Access.TryGetValue(cluster, out var entry) && entry.Passwords.SequenceEqual(passwords) ? entry : null;
        var client = new AccessClient(connection.Channel.CreateCallInvoker(), passwords) { JustSet = cached?.JustSet ?? [] };
        try
        {
            // A full read checks passwords by logging in, which costs a bcrypt hash each. Skip it unless the spec or the store's
            // authentication status has changed, or a replica was promoted.
            var status = await client.ReadStatusAsync(cancellationToken);
            var version = $"{metadata.Uid} {metadata.Generation} {status} {view.Replica.MayBeReadOnly}";
            if (cached?.Version != version)
            {
                var state = await client.ReadAsync(TeamUsers.InStore(auth), cancellationToken);
                history.Access[cluster] = cached = new AccessReading(version, passwords, state);
            }

            return new AccessReport(pod.Metadata.Name, cached.State);
        }
        catch (RpcException failure)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var cause = failure.Status.Detail is { Length: > 0 } detail ? detail : failure.StatusCode.ToString();
            return new AccessReport(pod.Metadata.Name, State: null, $"{pod.Metadata.Name}: {cause}");
        }
    }
}

/// <summary>A cached read of a cluster's users and roles, with the inputs that invalidate it.</summary>
internal sealed record AccessReading(string Version, IReadOnlyDictionary<string, string> Passwords, AccessState State)
{
    /// <summary>The users whose passwords were set after this read.</summary>
    public IReadOnlyList<string> JustSet { get; init; } = [];
}
