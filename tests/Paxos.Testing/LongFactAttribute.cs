namespace Paxos.Testing;

/// <summary>A test that is skipped unless <see cref="TestRun.IsLong"/>.</summary>
public sealed class LongFactAttribute : FactAttribute
{
    public LongFactAttribute() => Skip = TestRun.LongSkipReason;
}
