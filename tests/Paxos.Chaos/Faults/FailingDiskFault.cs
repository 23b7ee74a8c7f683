namespace Paxos.Chaos.Faults;

/// <summary>
/// A disk that fails an fsync and takes no more writes. Its node must end with the exit code for a failed disk. Then the file system is
/// checked and mounted again, and the node is started.
/// </summary>
/// <param name="target">A node with a disk of its own.</param>
internal sealed class FailingDiskFault(Target target) : Fault(FaultKind.FailingDisk, [target], string.Empty)
{
    // See docs/internals/durability.md.
    private const int DiskFailed = 86;

    /// <inheritdoc/>
    public override Task StrikeAsync() => target.Disk!.BreakAsync();

    /// <inheritdoc/>
    public override async Task<string?> HealAsync()
    {
        // A node notices the failure with its next write.
        var noticed = !target.Node.IsRunning;
        if (!noticed)
        {
            target.Node.Kill();
        }

        var exitCode = await target.Node.UntilEndedAsync();
        await target.Disk!.RepairAsync();
        target.Node.Start();
        return !noticed || exitCode == DiskFailed
            ? null
            : $"{target.Node.Name} ended with exit code {exitCode} when its disk failed, not {DiskFailed}.\n{target.Node.LogTail(20)}";
    }
}
