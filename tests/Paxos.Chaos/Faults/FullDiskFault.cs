namespace Paxos.Chaos.Faults;

/// <summary>Disks without free space. The nodes have reserved some, so large values are written to use that up.</summary>
/// <param name="targets">Nodes with disks of their own.</param>
/// <param name="writeLarge">Makes the workload write large values.</param>
internal sealed class FullDiskFault(IReadOnlyList<Target> targets, Action writeLarge)
    : Fault(FaultKind.FullDisk, targets, string.Empty)
{
    /// <inheritdoc/>
    public override async Task StrikeAsync()
    {
        foreach (var target in Targets)
        {
            await target.Disk!.FillAsync();
        }

        writeLarge();
    }

    /// <inheritdoc/>
    public override Task<string?> HealAsync()
    {
        foreach (var target in Targets)
        {
            target.Disk!.Empty();
        }

        return Task.FromResult<string?>(null);
    }
}
