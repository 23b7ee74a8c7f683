namespace Paxos.Chaos.Faults;

/// <summary>Disks whose file systems stay frozen, so that no write and no fsync ends.</summary>
internal sealed class HungDiskFault(IReadOnlyList<Target> targets) : Fault(FaultKind.SlowDisk, targets, "hung")
{
    /// <inheritdoc/>
    public override Task StrikeAsync() => Task.WhenAll(Targets.Select(target => target.Disk!.FreezeAsync()));

    /// <inheritdoc/>
    public override async Task<string?> HealAsync()
    {
        await Task.WhenAll(Targets.Select(target => target.Disk!.ThawAsync()));
        return null;
    }
}
