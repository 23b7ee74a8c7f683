namespace Paxos.Primitives;

/// <summary>A message between two roles, or between a role and its host (the process that runs it).</summary>
public abstract record Message;

/// <summary>A message with its sender and receiver, and the cluster that the receiver compares with its own.</summary>
/// <param name="ClusterId">The sender's cluster; 0 while it knows none, and between a role and its own process.</param>
/// <param name="Epoch">The newest epoch (version of the acceptor set) that the sender knows.</param>
public sealed record Envelope(NodeId From, NodeId To, ulong ClusterId, uint Epoch, Message Message);

/// <summary>A fact that a role reports to its process, for the log and the metrics. No rule of the protocol depends on it.</summary>
public abstract record Event;
