namespace Paxos.Parsers.Tests.Targets;

/// <summary>
/// A parser with what must hold whatever the bytes: it accepts them or refuses them in the way that it documents, within bounds of time and
/// memory, and what it has accepted can be written and read again.
/// </summary>
internal abstract class ParserTarget : IDisposable
{
    // Enough for a target's own fixtures, and far below what a length that is believed allocates.
    private const long FixedBytes = 4 << 20;
    private const long BytesPerInputByte = 256;

    // CPU time instead of wall-clock time, so that a busy machine fails nothing.
    private static readonly TimeSpan TimeMax = TimeSpan.FromSeconds(2);

    /// <summary>Inputs that the parser accepts, from which others are made.</summary>
    public abstract IReadOnlyList<byte[]> Samples { get; }

    /// <summary>Throws if a property does not hold. The bounds are those of the process, so nothing else may run beside it.</summary>
    /// <returns>Whether the input was accepted.</returns>
    public bool Check(byte[] input)
    {
        var bytesBefore = GC.GetTotalAllocatedBytes();
        var timeBefore = Environment.CpuUsage.TotalTime;
        var isTaken = Read(input);
        var bytes = GC.GetTotalAllocatedBytes() - bytesBefore;
        var time = Environment.CpuUsage.TotalTime - timeBefore;
        Assert.True(bytes <= FixedBytes + (BytesPerInputByte * input.Length), $"Reading {input.Length} bytes has allocated {bytes}.");
        Assert.True(time <= TimeMax, $"Reading {input.Length} bytes has taken {time.TotalSeconds:F1} s of processor time.");
        return isTaken;
    }

    /// <summary>Reads the samples without bounds, which the first input would otherwise spend on compiling.</summary>
    public void WarmUp() => Assert.All(Samples, sample => Assert.True(Read(sample), $"{Convert.ToHexString(sample)} is refused."));

    public virtual void Dispose()
    {
    }

    /// <summary>Runs a parser; null if it refuses by an exception of the given kind, which must say why.</summary>
    protected static TValue? Parse<TValue, TRefusal>(Func<TValue> parse)
        where TValue : class
        where TRefusal : Exception
    {
        try
        {
            return parse();
        }
        catch (TRefusal refusal)
        {
            Assert.EndsWith(".", refusal.Message, StringComparison.Ordinal);
            return null;
        }
    }

    /// <returns>Whether the input was accepted.</returns>
    protected abstract bool Read(byte[] input);
}
