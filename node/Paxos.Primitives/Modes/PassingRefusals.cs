namespace Paxos.Primitives.Modes;

/// <summary>How the refusals begin that tell a program of a state that passes.</summary>
public static class PassingRefusals
{
    /// <summary>A switchover is refused while the source awaits its partner, as after each start of all its nodes.</summary>
    public const string SourceAwaits = "the source does not know yet whether it is the primary";

    /// <summary>Every call is refused while the learners wait for their first data, or load it.</summary>
    public const string NotRestored = "the cluster serves nobody until it is restored";
}
