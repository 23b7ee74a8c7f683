namespace Paxos.Node.Settings.Memory;

/// <summary>How much memory clients' connections, streams and watches use on this node, for its status and metrics.</summary>
/// <param name="Bytes">The memory that is accounted to them.</param>
/// <param name="LimitBytes">Their limit, which shrinks as the store grows.</param>
/// <param name="Refusals">How many were refused for lack of memory since the process started.</param>
internal sealed record CallerMemory(long Bytes, long LimitBytes, long Refusals);
