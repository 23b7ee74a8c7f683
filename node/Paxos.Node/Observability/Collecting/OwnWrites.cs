using Grpc.Core;
using Paxos.Node.EventLoop;
using Paxos.Node.Protos;
using Paxos.Node.Telemetry.Writes;

namespace Paxos.Node.Observability.Collecting;

/// <summary>Reads this node's last writes on the event loop, which owns them. Thread-safe.</summary>
internal sealed class OwnWrites(WriteRecorder recorder, RoleReader loop)
{
    // The node's own work reads the roles through the same queue, and pages must leave room in it.
    private const int ReadsMax = 8;

    private int reads;

    /// <exception cref="RpcException">The id is malformed, or too many callers wait.</exception>
    public async Task<NodeWrites> ReadAsync(GetWritesRequest request, CancellationToken cancellationToken)
    {
        var followed = WriteReport.ParseId(request.Followed);
        if (followed is null && request.Followed.Length > 0)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, "The id of a write is two numbers, such as 4097-12."));
        }

        try
        {
            return Interlocked.Increment(ref reads) <= ReadsMax
                ? await loop.ReadAsync(_ => WriteReport.Of(recorder, followed), cancellationToken)
                : throw new RpcException(new Status(StatusCode.Unavailable, $"A node lists its writes for {ReadsMax} callers at a time."));
        }
        finally
        {
            Interlocked.Decrement(ref reads);
        }
    }
}
