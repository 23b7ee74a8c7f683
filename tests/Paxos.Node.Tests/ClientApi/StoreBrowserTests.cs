using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;
using Paxos.Node.ClientApi.Browsing;
using Paxos.Node.ClientApi.Users;
using Paxos.Node.Protos;
using Paxos.Node.Tests.ClientApi.Etcd;

namespace Paxos.Node.Tests.ClientApi;

public sealed class StoreBrowserTests
{
    [Fact]
    public async Task Scans_beyond_the_limit_are_refused_at_once_and_the_others_are_served()
    {
        await using var port = await EtcdPort.StartAsync();
        await port.PutAsync("k", "v");
        using var learnerResponds = new ManualResetEventSlim();
        port.Role.Instead = (_, _) =>
        {
            learnerResponds.Wait();
            return null;
        };
        using var browser = ActivatorUtilities.CreateInstance<StoreBrowser>(port.Services);

        var scans = Enumerable.Range(0, 65).Select(_ => browser.MeasureAsync(new GetUsageRequest(), Credentials.Node, default)).ToList();
        learnerResponds.Set();

        Assert.Equal(StatusCode.ResourceExhausted, (await Assert.ThrowsAsync<RpcException>(() => scans[^1])).StatusCode);
        Assert.All(await Task.WhenAll(scans[..^1]), usage => Assert.Equal(1, usage.Total.Keys));
    }
}
