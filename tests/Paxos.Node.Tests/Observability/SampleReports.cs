using Paxos.Node.Observability.Collecting;
using Paxos.Node.Protos;
using Paxos.Node.Tests.Observability.Pages;

namespace Paxos.Node.Tests.Observability;

/// <summary>Members that have run for hours, with their reports.</summary>
internal static class SampleReports
{
    /// <param name="name">Its role and a digit.</param>
    public static MemberActivity Of(string name, NodeActivity? report) =>
        new(StatusSamples.Member(name, name[..^1], number: 1, applied: 0), report);

    public static Overview Build(DateTimeOffset now, params NodeActivity[] ofClients) =>
        new OverviewBuilder().Build([.. ofClients.Select((report, index) => Of($"client{index}", report))], now);
}
