using Paxos.Processes.Isolation;

namespace Paxos.Chaos.Faults;

/// <summary>A fault of nodes' own networks.</summary>
/// <param name="kind">Its kind.</param>
/// <param name="targets">The nodes.</param>
/// <param name="details">Its parameters, for progress lines.</param>
/// <param name="strike">Injects it into one node's network.</param>
internal sealed class NetworkFault(
    FaultKind kind, IReadOnlyList<Target> targets, string details, Func<NodeNetwork, Task> strike)
    : Fault(kind, targets, details)
{
    /// <inheritdoc/>
    public override async Task StrikeAsync()
    {
        foreach (var target in Targets)
        {
            await strike(target.Network!);
        }
    }

    /// <inheritdoc/>
    public override async Task<string?> HealAsync()
    {
        foreach (var target in Targets)
        {
            await target.Network!.HealAsync();
        }

        return null;
    }
}
