using Grpc.Core;
using Paxos.Node.ClientApi.Etcd;
using Paxos.Node.ClientApi.Requests;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Replication.Source;
using Paxos.Replication;
using Paxos.Serving.Messages;
using Paxos.Store;

namespace Paxos.Node.Replication;

/// <summary>For a replica's linearizable reads: asks the source for its revision, and waits until the replica has it.</summary>
internal sealed class ReadBarrier(SharedFeeder feeder, SourceClient source, EtcdStore store, ReplicaGate gate, TimeProvider time)
{
    private const int PollMillisecondsMax = 50;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await gate.ServeRoundAsync(() => CatchUpAsync(cancellationToken), cancellationToken);
        }
    }

    private async Task<string?> CatchUpAsync(CancellationToken cancellationToken)
    {
        try
        {
            var own = await ReadAsync(cancellationToken);
            if (!own.State.IsReplica)
            {
                return null;
            }

            var wanted = 0L;
            var target = new SourceIdentity(own.State.Source, own.State.SourceId, feeder.ClusterId);
            var asking = source.ProbeAsync(target, async connection => wanted = await ReadRevisionAsync(connection, target));
            return (await asking.WaitAsync(cancellationToken))?.Detail ?? await WaitAsync(own.Revision, wanted, cancellationToken);
        }
        catch (RpcException failure)
        {
            return failure.Status.Detail;
        }
    }

    // A source that replicates a third cluster may lag behind that one.
    private static async Task<long> ReadRevisionAsync(SourceConnection connection, SourceIdentity target) =>
        await connection.IdentifyAsync(target) switch
        {
            { Replica: { IsReplica: true } it } when it.SourceId != target.OwnId =>
                throw new InvalidDataException("it is itself a replica"),
            { Replica.IsRetired: true } => throw new InvalidDataException("it was retired for etcd"),
            var probe => probe.Revision,
        };

    private async Task<string?> WaitAsync(long revision, long wanted, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        for (var pause = 0; revision < wanted; pause = Math.Min((2 * pause) + 1, PollMillisecondsMax))
        {
            if (time.GetElapsedTime(start) > RequestTimeouts.Maximum + store.Timeouts.Allowance)
            {
                return $"it is at revision {revision} of {wanted}";
            }

            await Task.Delay(TimeSpan.FromMilliseconds(pause), time, cancellationToken);
            revision = (await ReadAsync(cancellationToken)).Revision;
        }

        return null;
    }

    private async Task<ReplicaResult> ReadAsync(CancellationToken cancellationToken)
    {
        var result = await store.RunAsync<ReplicaResult>(
            Credentials.Node, new ReadReplicaState(), RequestKind.LinearizableRead, cancellationToken);
        feeder.Use(it => it.Observe(result));
        return result;
    }
}
