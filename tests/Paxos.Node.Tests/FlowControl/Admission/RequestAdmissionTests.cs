using System.Buffers.Binary;
using System.Net;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.FlowControl.Admission;
using Paxos.Node.Network;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.FlowControl.Admission;

/// <summary>Every way into a client port reserves memory from the budget, here the smallest one.</summary>
public sealed class RequestAdmissionTests
{
    private const int Large = 1_500_000;

    [Theory]
    [InlineData("/etcdserverpb.KV/Put", Large)]
    [InlineData("/etcdserverpb.KV/Put", 100_000)]
    [InlineData("/v3electionpb.Election/Proclaim", Large)]
    [InlineData("/etcdserverpb.Watch/Watch", Large)]
    [InlineData("/v3/kv/put", Large)]
    [InlineData("/v3/watch", 100_000)]
    [Trait("Area", "slow")]
    public async Task Caller_that_stalls_holds_memory_until_others_need_it(string path, int bytes)
    {
        await using var port = await EtcdPort.StartAsync(0, "--memory-mebibytes", "128");
        var budget = port.Routes.ServiceProvider.GetRequiredService<RequestBudget>();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var stalled = new StalledContent(path, bytes);
        using var request = new HttpRequestMessage(HttpMethod.Post, port.Address + path)
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Content = stalled,
        };
        var call = http.SendAsync(request);
        await Wait.UntilAsync("the stalled request holds bytes", () => budget.HeldBytes >= StalledContent.SentBytes);

        await Wait.UntilAsync("the stalled request is ended", async () =>
        {
            await port.PutAsync("modest", "is served");
            Assert.Throws<Grpc.Core.RpcException>(() => budget.Resize(new CallReservation(budget, new(), default), 8 << 20));
            return budget.HeldBytes == 0;
        });

        stalled.End();
        using var response = await call;
        var reason = response.Headers.Concat(response.TrailingHeaders).Single(header => header.Key == GrpcHeaders.ServiceTrailer);
        Assert.Contains("while other requests wait for memory", reason.Value.Single(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Large_puts_of_one_connection_wait_until_they_fit()
    {
        await using var port = await EtcdPort.StartAsync(0, "--memory-mebibytes", "128");
        var value = new string('v', 500_000);

        await Task.WhenAll(Enumerable.Range(0, RequestBudget.UnreadMax).Select(index => port.PutAsync($"large/{index}", value)));

        await port.UntilKeysAsync("large/", RequestBudget.UnreadMax);
        await Wait.UntilAsync("no bytes are held", () => port.Routes.ServiceProvider.GetRequiredService<RequestBudget>().HeldBytes == 0);
    }

    // Announces a message, and sends only its beginning.
    private sealed class StalledContent : HttpContent
    {
        public const int SentBytes = 50_000;

        private readonly TaskCompletionSource ended = new();
        private readonly byte[] beginning = new byte[SentBytes];

        public StalledContent(string path, int bytes)
        {
            if (path.StartsWith("/v3/", StringComparison.Ordinal))
            {
                Encoding.ASCII.GetBytes("{\"key\":\"".PadRight(SentBytes, 'A'), beginning);
            }
            else
            {
                Headers.ContentType = new("application/grpc");
                BinaryPrimitives.WriteInt32BigEndian(beginning.AsSpan(1), bytes);
            }
        }

        public void End() => ended.TrySetResult();

        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            await stream.WriteAsync(beginning);
            await stream.FlushAsync();
            await ended.Task;
        }

        protected override bool TryComputeLength(out long length)
        {
            length = 0;
            return false;
        }
    }
}
