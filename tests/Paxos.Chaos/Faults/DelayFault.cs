using System.Net;
using Paxos.Processes.Slowness;

namespace Paxos.Chaos.Faults;

/// <summary>What one node sends to the others passes through proxies that delay it.</summary>
/// <param name="target">The node.</param>
/// <param name="peers">The peer addresses of the others, host:port.</param>
/// <param name="delay">The delay in each direction.</param>
internal sealed class DelayFault(Target target, IReadOnlyList<string> peers, TimeSpan delay)
    : Fault(FaultKind.Delay, [target], $"{delay.TotalMilliseconds} ms")
{
    // Within this time every open connection sends something, is reset, and is opened again through a proxy.
    private static readonly TimeSpan ResetTime = TimeSpan.FromMilliseconds(300);

    private readonly List<DelayingProxy> proxies = [];

    /// <inheritdoc/>
    public override async Task StrikeAsync()
    {
        var network = target.Network!;
        foreach (var peer in peers.Select(IPEndPoint.Parse))
        {
            var address = new IPEndPoint(IPAddress.Parse(network.Gateway), FreePorts.Take());
            proxies.Add(new DelayingProxy(address, peer, _ => () => 2 * delay));
            await network.RedirectAsync($"{peer.Address}", peer.Port, address.Port);
        }

        await Task.Delay(ResetTime);
        await network.EndResetsAsync();
    }

    /// <inheritdoc/>
    public override async Task<string?> HealAsync()
    {
        await target.Network!.HealAsync();
        await Task.WhenAll(proxies.Select(proxy => Task.Run(proxy.Dispose)));
        return null;
    }
}
