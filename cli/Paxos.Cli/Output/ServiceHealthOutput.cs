using System.Text.Json.Nodes;
using Paxos.Administration.Failures;
using Paxos.Node.Protos;

namespace Paxos.Cli.Output;

/// <summary>Prints whether the cluster is available, using the description that the node provides.</summary>
internal static class ServiceHealthOutput
{
    /// <summary>Awaits a call to a client node.</summary>
    /// <exception cref="CommandFailure">No node responds, or the request was rejected.</exception>
    public static async Task<TResponse> AwaitResponseAsync<TResponse>(Task<TResponse> call)
    {
        try
        {
            return await call;
        }
        catch (CommandFailure failure) when (failure.ExitCode == PaxosctlExitCode.Unreachable)
        {
            throw CommandFailure.Unreachable($"No node responds: {failure.Message}");
        }
    }

    /// <summary>
    /// The health as JSON; null if no node has reported it. <c>mayFail</c> is the number of tolerated node failures.
    /// </summary>
    public static JsonObject? ToJson(ServiceHealth? service) => service is null ? null : new JsonObject
    {
        ["state"] = service.State,
        ["mayFail"] = service.MayFail,
        ["sentence"] = service.Sentence,
    };

    public static void Write(TextWriter output, ServiceHealth? service)
    {
        if (service is not null)
        {
            output.WriteLine($"The cluster {service.Sentence}.");
        }
    }
}
