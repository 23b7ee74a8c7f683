using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Rules;

/// <summary>Says why <see cref="ServiceExposure"/> keeps a Service from the type that the spec asks for.</summary>
internal static class ExposureRule
{
    public static void Apply(ClusterView view, PlanBuilder plan)
    {
        if (!ServiceExposure.IsHeld(view.Cluster, view.Observed))
        {
            return;
        }

        var name = ObjectNames.ClientService(view.Cluster);
        var held = $"Service/{name} does not become a {view.Cluster.Spec.Clients.Service.Type}";
        plan.AddWait(view.Cluster.Spec.IsOpen
            ? new(name, Reasons.ExposureHeld, $"{held}: everybody could read and write all keys. Enable TLS and users, or set "
                + "spec.insecure: true.", view.Now)
            : new(name, Reasons.ExposureHeld, $"{held} until callers must log in.", view.LastDisruptedAt + PlannedWait.ProgressDeadline));
    }
}
