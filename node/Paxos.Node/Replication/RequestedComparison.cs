using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos;
using Paxos.Replication;
using Paxos.Store;
using KeyValue = Paxos.Store.KeyValue;

namespace Paxos.Node.Replication;

/// <summary>Makes the calls of a <see cref="PageComparison"/>. A key goes only into the response, because errors are logged.</summary>
/// <param name="runAsync">Runs an operation on the own store, with the caller's rights.</param>
internal sealed class RequestedComparison(SharedFeeder feeder, SourceInquiry source, Func<Operation, Task<OperationResult>> runAsync)
{
    public async Task<ComparedPage> RunAsync(ReplicaResult known, ByteString from)
    {
        if (FindRefusal(known.State) is { } refusal)
        {
            throw new RpcException(new Status(StatusCode.FailedPrecondition, refusal));
        }

        var comparison = new PageComparison(feeder.Options, from.IsEmpty ? Entries.FirstKey : from.Memory);
        await source.RunAsync(comparison.Run(), runAsync);
        return new ComparedPage
        {
            Next = ByteString.CopyFrom(comparison.Next.Span),
            Keys = comparison.Keys,
            Revision = comparison.Revision,
            SourceRevision = comparison.SourceRevision,
            DifferingKey = comparison.Difference is { } pair ? ByteString.CopyFrom(pair.Key.Span) : ByteString.Empty,
            Difference = comparison.Difference is { } found ? Describe(found) : "",
        };
    }

    private static string Describe(KeyPair pair)
    {
        var own = Describe(pair.Own?.Entry);
        var other = Describe(pair.Source);
        return own == other ? $"both have {own}, but the values differ" : $"the replica has {own}, and the source has {other}";
    }

    private static string Describe(KeyValue? key) => key is null
        ? "no such key"
        : $"version {key.Version} (create revision {key.CreateRevision}, mod revision {key.ModRevision}, lease {key.Lease:x})";

    private static string? FindRefusal(ReplicaState state) => state is { IsReplica: false } or { IsCopying: true }
        ? "only a replica with a complete copy is compared: see 'paxosctl replica status'"
        : null;
}
