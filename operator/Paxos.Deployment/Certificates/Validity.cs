namespace Paxos.Deployment.Certificates;

/// <summary>A certificate's validity period. Certificates store whole seconds.</summary>
public readonly record struct Validity(DateTimeOffset NotBefore, DateTimeOffset NotAfter)
{
    /// <summary>A machine whose clock is behind the issuer's by up to this much accepts a new certificate at once.</summary>
    public static readonly TimeSpan ClockSkew = TimeSpan.FromMinutes(5);

    /// <summary>Returns the period from shortly before <paramref name="now"/> until <paramref name="lifetime"/> after it.</summary>
    public static Validity From(DateTimeOffset now, TimeSpan lifetime) => new(now - ClockSkew, now + lifetime);

    public bool Contains(DateTimeOffset time) => NotBefore <= time && time <= NotAfter;

    /// <summary>Returns the time at which the given fraction of the period has passed.</summary>
    public DateTimeOffset At(double fraction) => NotBefore + ((NotAfter - NotBefore) * fraction);
}
