using System.Security.Cryptography;
using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Node.Replication;
using Paxos.Node.Settings;
using Paxos.Primitives.Modes;
using Paxos.Serving.Lifecycle;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Lifecycle;

/// <summary>Carries out the steps of <see cref="InitialRoot"/> once after each start, while callers wait.</summary>
internal sealed partial class InitialRootService(
    InitialRootPassword password,
    NodeOptions options,
    EtcdStore store,
    PasswordHasher hasher,
    SharedFeeder feeder,
    ModeMonitor monitor,
    NodeGate node,
    NodeFailure failure,
    TimeProvider time,
    ILogger<InitialRootService> logger) : BackgroundService
{
    private static readonly TimeSpan StepInterval = TimeSpan.FromMilliseconds(50);

    private InitialRoot? plan;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            while (!node.IsOpen || monitor.AwaitsData || !await TryStepAsync(stoppingToken))
            {
                await Task.Delay(StepInterval, time, stoppingToken);
            }

            monitor.OnRootSettled();
        }
        catch (Exception bug) when (!stoppingToken.IsCancellationRequested)
        {
            failure.ExitForBug(bug);
        }
    }

    /// <returns>Whether nothing is left to do.</returns>
    private async Task<bool> TryStepAsync(CancellationToken cancellationToken)
    {
        try
        {
            var (step, mode) = await PlanAsync(cancellationToken);
            if (step is null)
            {
                // Another node may still restore a waiting cluster, and this one must then stay closed until root exists.
                return mode != ClusterMode.Waiting;
            }

            await store.RunAsync<OperationResult>(Credentials.Node, step, RequestKind.Write, cancellationToken);
            if (step is EnableAuthOperation or CopyUsers)
            {
                LogCreated(password.Source);
            }
        }
        catch (RpcException)
        {
            // The store does not respond, or another node was faster. The next plan starts from what the store has.
        }

        return false;
    }

    private async Task<(Operation? Step, ClusterMode Mode)> PlanAsync(CancellationToken cancellationToken)
    {
        const RequestKind Read = RequestKind.LinearizableRead;
        var known = await store.RunAsync<ReplicaResult>(Credentials.Node, new ReadReplicaState(), Read, cancellationToken);
        feeder.Use(it => it.Observe(known));
        var access = await store.ReadSecretsAsync(AccessTable.Root, Read, RequestTimeouts.Maximum, cancellationToken);
        var root = access.Users is [var found] ? found : null;
        var hasPassword = root is not null && !access.State.IsEnabled && await hasher.VerifyAsync(password.Text, root.PasswordHash);
        plan ??= new(await hasher.HashAsync(password.Text, hashed: ""), RandomNumberGenerator.GetBytes(AccessTable.TokenKeyBytes));
        var mode = feeder.Use(it => it.Mode);
        var step = plan.Plan(mode, known.Version, known.State, access.State, root, hasPassword);
        if (step is null && mode != ClusterMode.Waiting)
        {
            await WarnIfUnusedAsync(access.State, root);
        }

        return (step, mode);
    }

    // Unlike our own setting, Bitnami's variables do not say in their names that they are only the first password.
    private async Task WarnIfUnusedAsync(AccessState access, User? root)
    {
        if (!access.IsEnabled && (root is not null || options.IsEtcd))
        {
            LogOpen(password.Source, root is null ? "takes its users from its source" : "has a user root");
        }
        else if (options.IsEtcd && root is not null && !await hasher.VerifyAsync(password.Text, root.PasswordHash))
        {
            LogOtherPassword(password.Source);
        }
    }

    [LoggerMessage(3810, LogLevel.Information, "Authentication is enabled, and root has the password of {Source}.")]
    private partial void LogCreated(string source);

    [LoggerMessage(
        3811,
        LogLevel.Warning,
        "{Source} does not lock the store, which {Reason}. Authentication is disabled: "
        + "run 'paxosctl auth enable', or remove the setting.")]
    private partial void LogOpen(string source, string reason);

    [LoggerMessage(3819, LogLevel.Warning, "Root keeps its password, which differs from {Source}. To change it: etcdctl user passwd root")]
    private partial void LogOtherPassword(string source);
}
