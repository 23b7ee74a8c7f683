namespace Paxos.Protocol.Scheduling;

public sealed partial class InFlightWindow
{
    [Obsolete("Use HasCapacity.")]
    public bool HasRoom => HasCapacity;
}
