namespace Paxos.Consensus.Gossip.Swim;

/// <summary>
/// Decides which of two gossiped states (claims) of one member wins (SWIM, section 4.2). The higher incarnation wins; within one
/// incarnation Alive &lt; Suspect &lt; Dead &lt; Left.
/// </summary>
/// <remarks>
/// One deviation from the paper: there a confirmed death overrides every incarnation and is final. Here it overrides
/// only its own incarnation and lower ones, so that a member declared dead that answers again returns by raising its
/// incarnation, without a restart. The order is total, so members that received the same claims in any order
/// believe the same.
/// </remarks>
internal static class Precedence
{
    /// <summary>Whether a received state overrides the one that is currently stored ("held").</summary>
    public static bool Overrides(ulong incarnation, MemberState state, ulong heldIncarnation, MemberState heldState) =>
        incarnation > heldIncarnation || (incarnation == heldIncarnation && state > heldState);
}
