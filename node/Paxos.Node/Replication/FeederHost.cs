using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.EventLoop;
using Paxos.Node.FlowControl;
using Paxos.Node.Replication.Source;
using Paxos.Node.Telemetry;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Replication;

/// <summary>Runs the routines of a client node's <see cref="Feeder"/>: makes their calls to the own store and to the source.</summary>
internal sealed class FeederHost(
    SharedFeeder feeder,
    SourceClient source,
    PartnerClients partners,
    ReadBarrier barrier,
    EtcdStore store,
    NodeGate node,
    WriteGate writes,
    INodeStatusSource status,
    NodeFailure failure,
    TimeProvider time) : BackgroundService
{
    // The first write waits until the feeder has read whether the cluster has a partner.
    private static readonly TimeSpan StartPollInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(2);

    // Only one routine watches.
    private SourceWatch? watch;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            while (!node.IsOpen || status.Last.ClusterNumber == 0)
            {
                await Task.Delay(StartPollInterval, time, stoppingToken);
            }

            feeder.ClusterId = status.Last.ClusterNumber;
            UpdateFromGossip();
            var routines = feeder.Use(it => it.Routines).Select(routine => RunAsync(routine, stoppingToken));
            await await Task.WhenAny([.. routines, RefreshAsync(stoppingToken), barrier.RunAsync(stoppingToken)]);
        }
#pragma warning disable CA1031 // Terminates the process.
        catch (Exception bug)
#pragma warning restore CA1031
        {
            if (!stoppingToken.IsCancellationRequested)
            {
                failure.ExitForBug(bug);
            }
        }
    }

    // Only a command in the log can make the cluster a replica, so an idle cluster is not read again.
    private async Task RefreshAsync(CancellationToken cancellationToken)
    {
        for (var slot = 0L; ; await Task.Delay(RefreshInterval, time, cancellationToken))
        {
            if (feeder.Use(it => it.Mode) != ClusterMode.Primary)
            {
                UpdateFromGossip();
            }

            if (slot != status.Last.AppliedSlot || feeder.Use(it => it.Known) is null)
            {
                slot = status.Last.AppliedSlot;
                feeder.Use(it => it.Refresh());
                await RefreshAccessAsync(cancellationToken);
            }
        }
    }

    private void UpdateFromGossip()
    {
        var capacity = writes.Capacity;
        feeder.Use(it => it.Capacity = capacity);
    }

    // A node without callers must know of users before it loses its learners, or it would then show its status and log to anybody.
    private async Task RefreshAccessAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (!store.KnowsUsers)
            {
                await store.ReadSecretsAsync(string.Empty, RequestKind.SerializableRead, RefreshInterval, cancellationToken);
            }
        }
        catch (RpcException)
        {
            // The next caller or the next change of the log causes another read.
        }
    }

    private async Task RunAsync(FeederRoutine routine, CancellationToken cancellationToken)
    {
        for (var hasWatch = false; !cancellationToken.IsCancellationRequested;)
        {
            var call = feeder.Use(_ => routine.Next());
            if (hasWatch && call is not (ReadSourceChanges or StoreCall))
            {
                hasWatch = false;
                await watch!.DisposeAsync();
            }

            await (call switch
            {
                Pause pause => feeder.WaitAsync(pause, cancellationToken),
                StoreCall own => RunAsync(own, cancellationToken),
                CallPartners calls => partners.RunAsync(calls).WaitAsync(cancellationToken),
                OpenSourceWatch or ReadSourceChanges => WatchAsync((SourceCall)call).WaitAsync(cancellationToken),
                _ => source.RunAsync((SourceCall)call).WaitAsync(cancellationToken),
            });
            hasWatch |= call is OpenSourceWatch { Failure: null };
        }
    }

    private async Task RunAsync(StoreCall call, CancellationToken cancellationToken)
    {
        var isQuery = call.Operation is ReplicaQuery;
        try
        {
            var kind = isQuery ? RequestKind.LinearizableRead : RequestKind.Write;
            var deadline = RequestTimeouts.Maximum + store.Timeouts.AllowanceFor(kind);
            call.Outcome = await store.TryRunAsync(Credentials.Node, call.Operation, kind, deadline, cancellationToken);
        }
        catch (RpcException error)
        {
            call.Failure = new(ReplicaCondition.NoFeeder, error.Status.Detail);
        }
    }

    private async Task WatchAsync(SourceCall call)
    {
        call.Failure = await source.RunAsync(call.Target, WorkAsync);

        async Task WorkAsync(SourceConnection connection)
        {
            switch (call)
            {
                case OpenSourceWatch open:
                    watch = new SourceWatch(connection, call.Target, open.From);
                    break;
                case ReadSourceChanges read:
                    read.Result = await watch!.TakeAsync(connection, feeder.Options.CommandBytes);
                    break;
            }
        }
    }
}
