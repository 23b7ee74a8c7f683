namespace Paxos.Primitives;

/// <summary>A reading of a monotonic clock with an arbitrary zero, so that only differences have a meaning.</summary>
/// <param name="Milliseconds">Milliseconds since the clock's zero.</param>
public readonly record struct Instant(long Milliseconds) : IComparable<Instant>
{
    /// <summary>Milliseconds from <paramref name="earlier"/> to this instant.</summary>
    public long Since(Instant earlier) => Milliseconds - earlier.Milliseconds;

    /// <summary>The instant <paramref name="milliseconds"/> later.</summary>
    public Instant Plus(long milliseconds) => new(Milliseconds + milliseconds);

    /// <inheritdoc/>
    public int CompareTo(Instant other) => Milliseconds.CompareTo(other.Milliseconds);

    /// <summary>Whether this instant is <paramref name="other"/> or later.</summary>
    public bool HasReached(Instant other) => Milliseconds >= other.Milliseconds;
}
