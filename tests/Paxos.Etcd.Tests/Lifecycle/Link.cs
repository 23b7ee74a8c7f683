using System.Net;
using Paxos.Processes.Slowness;

namespace Paxos.Etcd.Tests.Lifecycle;

/// <summary>A way to some ports of loopback that can be cut. Its connections then end, and new ones are refused.</summary>
internal sealed class Link : IDisposable
{
    private readonly IReadOnlyList<int> targets;
    private readonly TimeSpan roundTrip;
    private readonly List<DelayingProxy> proxies = [];

    public Link(IReadOnlyList<int> targets, bool isCut, TimeSpan roundTrip = default)
    {
        this.roundTrip = roundTrip;
        this.targets = targets;
        Ports = [.. targets.Select(_ => FreePorts.Take())];
        SetCut(isCut);
    }

    public IReadOnlyList<int> Ports { get; }

    public string Urls => string.Join(',', Ports.Select(port => $"http://127.0.0.1:{port}"));

    public string TlsUrls => string.Join(',', Ports.Select(port => $"https://127.0.0.1:{port}"));

    public void SetCut(bool isCut)
    {
        if (isCut)
        {
            proxies.ForEach(proxy => proxy.Dispose());
            proxies.Clear();
        }
        else if (proxies.Count == 0)
        {
            proxies.AddRange(Ports.Zip(targets, Open));
        }
    }

    public void Dispose() => SetCut(isCut: true);

    private DelayingProxy Open(int port, int target) =>
        new(new(IPAddress.Loopback, port), new(IPAddress.Loopback, target), _ => () => roundTrip);
}
