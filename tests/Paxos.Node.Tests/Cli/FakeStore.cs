using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Paxos.Node.Protos;
using Paxos.Testing.Store;
using Core = Paxos.Store;

namespace Paxos.Node.Tests.Cli;

/// <summary>The key space behind a <see cref="FakeClientNode"/>, and its injected faults.</summary>
public sealed class FakeStore
{
    private readonly ModelStore model = new();
    private readonly ConcurrentQueue<Func<ServerCallContext, Task>> faults = new();

    public FakeAcceptors Acceptors { get; } = new();

    public FakeReplica Replica { get; } = new();

    /// <summary>How many pairs fit on one page of a range.</summary>
    public int PageSize { get; set; } = 1000;

    /// <summary>As etcd has it: an empty store is at revision 1.</summary>
    public long Revision => model.Revision;

    /// <summary>What the node says of the whole cluster; null to leave that out of the output.</summary>
    public ServiceHealth? Service { get; set; }

    /// <summary>Whether reads of etcd's API get no response, as at a node that is cut off from the others.</summary>
    public bool HoldsReads { get; set; }

    /// <summary>Every request that was served, in order.</summary>
    public ConcurrentQueue<IMessage> Requests { get; } = new();

    /// <summary>The next call gets this fault instead of a response.</summary>
    public void FailNext(StatusCode status, string detail = "") =>
        FailNext(_ => throw new RpcException(new Status(status, detail)));

    /// <inheritdoc cref="FailNext(StatusCode, string)"/>
    public void FailNext(Func<ServerCallContext, Task> fault) => faults.Enqueue(fault);

    /// <summary>Meets the fault that waits, if one does, and notes the request.</summary>
    public async Task EnterAsync(IMessage request, ServerCallContext context)
    {
        Requests.Enqueue(request);
        if (faults.TryDequeue(out var fault))
        {
            await fault(context);
        }
    }

    /// <param name="key">One character for each byte.</param>
    public KeyValue? Find(string key) =>
        Range(new RangeRequest { Key = ByteString.CopyFrom(key, System.Text.Encoding.Latin1) }).Kvs.SingleOrDefault();

    public WriteResponse Put(ByteString? key, ByteString value)
    {
        var written = Execute<Core.WrittenResult>(
            key is null ? new Core.AppendOperation(value.Memory) : new Core.PutOperation(key.Memory, value.Memory));
        return new WriteResponse { Revision = written.Revision, Key = ByteString.CopyFrom(written.Key.Span) };
    }

    public DeleteRangeResponse Delete(DeleteRangeRequest request)
    {
        var deleted = Execute<Core.DeletedResult>(new Core.DeleteRangeOperation(request.Key.Memory, request.RangeEnd.Memory));
        return new DeleteRangeResponse { Revision = deleted.Revision, Deleted = deleted.Deleted };
    }

    public RangeResponse Range(RangeRequest request)
    {
        var page = Execute<Core.RangeResult>(new Core.RangeOperation(
            request.Key.Memory, request.RangeEnd.Memory, PageSize, Math.Min(request.Revision, Revision), request.MinModRevision));
        var response = new RangeResponse { Revision = page.Revision, Count = page.Count, More = page.More };
        response.Kvs.AddRange(page.KeyValues.Select(pair => new KeyValue
        {
            Key = ByteString.CopyFrom(pair.Key.Span),
            Value = ByteString.CopyFrom(pair.Value.Span),
            CreateRevision = pair.CreateRevision,
            ModRevision = pair.ModRevision,
            Version = pair.Version,
        }));
        return response;
    }

    private TResult Execute<TResult>(Core.Operation operation)
    {
        lock (model)
        {
            return Assert.IsType<TResult>(model.Execute(operation));
        }
    }
}
