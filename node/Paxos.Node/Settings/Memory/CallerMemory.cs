namespace Paxos.Node.Settings.Memory;

/// <summary>The memory of the connections, streams and watches of applications.</summary>
/// <param name="Bytes">What they are charged.</param>
/// <param name="LimitBytes">Their limit at the store's current size.</param>
/// <param name="Refusals">How many were refused since the start.</param>
internal sealed record CallerMemory(long Bytes, long LimitBytes, long Refusals);
