namespace Paxos.Node.Telemetry.Metering;

/// <summary>A number that only grows. Thread-safe.</summary>
internal sealed class Counter
{
    private long value;

    public long Value => Interlocked.Read(ref value);

    public void Add(long amount = 1) => Interlocked.Add(ref value, amount);
}
