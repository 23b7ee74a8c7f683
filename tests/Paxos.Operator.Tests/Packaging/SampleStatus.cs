using Paxos.Node.Telemetry;
using Paxos.Node.Tests.Observability.Pages;
using Paxos.Primitives.Modes;

namespace Paxos.Operator.Tests.Packaging;

/// <summary>The status of a node with all roles and a mode, from which every metric is made.</summary>
internal static class SampleStatus
{
    public static NodeStatus Read() => StatusSamples.Everything with { KnownMode = ClusterMode.Primary };
}
