using Paxos.Primitives;

namespace Paxos.Consensus.Gossip;

/// <summary>A new member was found.</summary>
public sealed record MemberJoined(string Name, RoleSet Roles, string PeerAddress) : Event;

/// <summary>A member did not respond to a probe.</summary>
/// <param name="Accuser">The member whose probe failed.</param>
public sealed record MemberSuspected(string Name, string Accuser) : Event;

/// <summary>A suspected member refuted the suspicion.</summary>
/// <param name="IncarnationNumber">The raised SWIM incarnation number, which overrides the suspicion.</param>
public sealed record MemberCleared(string Name, ulong IncarnationNumber) : Event;

/// <summary>A suspected member did not refute in time.</summary>
/// <param name="Accuser">The member that declared it dead.</param>
public sealed record MemberDied(string Name, string Accuser) : Event;

/// <summary>A member that was dead or had left is alive.</summary>
/// <param name="IncarnationNumber">The incarnation that it returned with.</param>
public sealed record MemberReturned(string Name, ulong IncarnationNumber) : Event;

/// <summary>A member was restarted between two probes.</summary>
/// <param name="IncarnationId">The random id of the new run of the process.</param>
public sealed record MemberRestarted(string Name, ulong IncarnationId) : Event;

/// <summary>A member announced that it leaves.</summary>
public sealed record MemberLeft(string Name) : Event;

/// <summary>A member that was dead or had left for long was removed from the list.</summary>
public sealed record MemberForgotten(string Name) : Event;

/// <summary>Another member believed this process to be suspect, dead or gone, and this process refuted it.</summary>
/// <param name="Accuser">The member that accused it; may be empty.</param>
/// <param name="ClaimedState">What it was believed to be.</param>
/// <param name="IncarnationNumber">The incarnation that refutes the claim.</param>
public sealed record SelfRefuted(string Accuser, MemberState ClaimedState, ulong IncarnationNumber) : Event;

/// <summary>
/// Two running processes have the same name. Both report it, and so does every member that receives messages from both. An operator must
/// rename one of them.
/// </summary>
/// <param name="Older">The process that has been running for longer.</param>
public sealed record NameConflict(string Name, NameHolder Older, NameHolder Newer) : Event;

/// <summary>A process that uses a name.</summary>
/// <param name="IncarnationId">The random id of this run of the process.</param>
/// <param name="PeerAddress">The address of its peer port.</param>
/// <param name="AgeMilliseconds">How long it had been running at its last message.</param>
public sealed record NameHolder(ulong IncarnationId, string PeerAddress, long AgeMilliseconds);
