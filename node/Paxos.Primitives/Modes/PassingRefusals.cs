namespace Paxos.Primitives.Modes;

/// <summary>How the refusals begin that end by themselves, so that a program can wait and ask again.</summary>
public static class PassingRefusals
{
    /// <summary>A switchover is refused while the source awaits its partner, as after each start of all its nodes.</summary>
    public const string SourceAwaits = "the source does not know yet whether it is the primary";
}
