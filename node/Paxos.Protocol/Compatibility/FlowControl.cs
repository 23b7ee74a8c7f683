namespace Paxos.Protocol.FlowControl;

public readonly partial record struct StoreSize
{
    [Obsolete("Use SeparatedBytes.")]
    public long ApartBytes
    {
        get => SeparatedBytes;
        init => SeparatedBytes = value;
    }
}

public sealed partial class FullPrefix
{
    [Obsolete("Use IsTracked.")]
    public bool IsFollowed => IsTracked;
}

public sealed partial class RequestMemory
{
    [Obsolete("Use AlwaysAdmittedBytes.")]
    public const int OwnBytes = AlwaysAdmittedBytes;
}
