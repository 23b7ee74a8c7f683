using Microsoft.AspNetCore.Routing.Matching;
using Paxos.Node.Settings;

namespace Paxos.Node.Network.Connections;

/// <summary>
/// Endpoint metadata: the endpoint is served only on ports that offer one of these services; null means all ports. The same path may map to
/// different endpoints on different ports.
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
