namespace Paxos.Protocol;

public sealed partial record ProtocolOptions
{
    [Obsolete("Use HasRestoreSource.")]
    public bool HasOrigin
    {
        get => HasRestoreSource;
        init => HasRestoreSource = value;
    }
}
