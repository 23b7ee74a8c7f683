namespace Paxos.Testing;

/// <summary>A theory that is skipped unless <see cref="TestRun.IsLong"/>.</summary>
public sealed class LongTheoryAttribute : TheoryAttribute
{
    public LongTheoryAttribute() => Skip = TestRun.LongSkipReason;
}
