using Microsoft.AspNetCore.Routing.Matching;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// An endpoint is served on the ports that have any of these services; null means on all. The same path may lead to another endpoint on
/// another port.
/// </summary>
internal sealed record ServedPorts(PortServices? Services = null);

/// <summary>Lets requests reach only the endpoints of the port that they came to. Without such an endpoint the response is 404.</summary>
internal sealed class ServedPortsPolicy : MatcherPolicy, IEndpointSelectorPolicy
{
    public override int Order => 0;

    public bool AppliesToEndpoints(IReadOnlyList<Endpoint> endpoints) =>
        endpoints.Any(endpoint => endpoint.Metadata.GetMetadata<ServedPorts>() is not null);

    public Task ApplyAsync(HttpContext httpContext, CandidateSet candidates)
    {
        var listener = httpContext.Features.Get<NodeListener>();
        for (var index = 0; index < candidates.Count; index++)
        {
            if (candidates.IsValidCandidate(index)
                && candidates[index].Endpoint.Metadata.GetMetadata<ServedPorts>() is { Services: { } services }
                && listener?.Serves(services) != true)
            {
                candidates.SetValidity(index, false);
            }
        }

        return Task.CompletedTask;
    }
}
