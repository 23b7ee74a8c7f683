namespace Paxos.Protocol.Store;

public sealed partial record ValueLimits
{
    [Obsolete("Use SeparationThresholdBytesDefault.")]
    public const long ApartBytesDefault = SeparationThresholdBytesDefault;

    [Obsolete("Use SeparationThresholdBytes.")]
    public long ApartBytes
    {
        get => SeparationThresholdBytes;
        init => SeparationThresholdBytes = value;
    }
}

public sealed partial record StatisticsResult
{
    [Obsolete("Use SeparatedBytes.")]
    public long ApartBytes
    {
        get => SeparatedBytes;
        init => SeparatedBytes = value;
    }
}
