using Grpc.Core;

namespace Paxos.Processes.Load;

/// <summary>A way to the store. Several calls may use it at once.</summary>
internal interface IRoute
{
    /// <summary>Makes a call, with a deadline.</summary>
    /// <exception cref="RpcException">It failed at the route's only endpoint.</exception>
    /// <exception cref="Administration.Failures.CommandFailure">It failed on a route with several.</exception>
    public Task<T> CallAsync<T>(CallKind kind, Func<CallInvoker, CallOptions, Task<T>> call, CancellationToken cancellationToken);
}

/// <summary>Whether a call may be sent again.</summary>
internal enum CallKind
{
    /// <summary>To any endpoint, also to several at once.</summary>
    Query,

    /// <summary>To one endpoint after another.</summary>
    Stream,

    /// <summary>Only when it certainly was not executed.</summary>
    Write,
}
