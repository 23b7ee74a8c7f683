using Grpc.Core;
using Paxos.Node.Protos.Etcd;

namespace Paxos.Node.Tests.Cli;

/// <summary>etcd's watches: each fails with the next injected fault, or else reports one change at the requested revision.</summary>
public sealed class FakeWatches(FakeStore store) : Watch.WatchBase
{
    public override async Task Watch(
        IAsyncStreamReader<WatchRequest> requestStream,
        IServerStreamWriter<WatchResponse> responseStream,
        ServerCallContext context)
    {
        await requestStream.MoveNext(context.CancellationToken);
        var asked = requestStream.Current.CreateRequest;
        await responseStream.WriteAsync(new WatchResponse { Created = true, Header = new ResponseHeader { Revision = 6 } });
        await store.EnterAsync(asked, context);
        var pair = new KeyValue { Key = asked.Key, ModRevision = asked.StartRevision };
        await responseStream.WriteAsync(
            new WatchResponse { Header = new ResponseHeader { Revision = asked.StartRevision }, Events = { new Event { Kv = pair } } });
        await requestStream.MoveNext(context.CancellationToken);
    }
}
