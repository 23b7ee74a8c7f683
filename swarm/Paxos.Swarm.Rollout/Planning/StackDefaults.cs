using Paxos.Administration.Failures;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Reading;
using Paxos.Deployment.Resource;
using Paxos.Swarm.Rollout.Docker;

namespace Paxos.Swarm.Rollout.Planning;

/// <summary>
/// Finds the defaults, the TLS and the users that a stack has: in its services' labels, or after their removal in its record, or else in
/// the labels of its volumes.
/// </summary>
internal static class StackDefaults
{
    /// <summary>Returns the resource with what it leaves out, and what was recorded before; that is null for a new stack.</summary>
    /// <param name="known">Null if no store is known.</param>
    /// <exception cref="CommandFailure">The resource would open the stack without saying so, or what that has is unknown.</exception>
    public static (PaxosCluster Cluster, SecurityRecord? Former) Apply(PaxosCluster cluster, StackObservation observed, StackRecord? known)
    {
        var isNew = known is null && observed.FindVolume(cluster.Metadata.Name) is null;
        var defaults = known?.Defaults ?? ReadMark(observed, ClusterDefaults.Mark)
            ?? (isNew ? ClusterDefaults.ForNew(cluster.Spec) : ClusterDefaults.Fixed);
        var former = isNew ? null : ReadSecurity(cluster, observed, known);
        var applied = EffectiveSpec.Apply(cluster, defaults, former);
        return applied.Security!.Errors is [_, ..] errors
            ? throw CommandFailure.Usage($"{string.Join(' ', errors.Select(error => error.Text))} Nothing was changed.")
            : (applied, former);
    }

    private static string? ReadMark(StackObservation observed, string name) => observed.Services.Count > 0
        ? observed.Services.Select(service => service.LabelOf(name)).OfType<string>().FirstOrDefault()
        : (string?)observed.VolumeLabels?[name];

    // Services come first, because a generated file changes them without the record.
    private static SecurityRecord ReadSecurity(PaxosCluster cluster, StackObservation observed, StackRecord? known)
    {
        var marked = SecurityRecordText.Parse(ReadMark(observed, SecurityRecord.Mark));
        if (observed.Services.Count > 0)
        {
            return marked ?? Infer(observed.Services);
        }

        return SecurityRecordText.Parse(known?.Security) ?? marked ?? Infer(cluster, hadTls: known?.Credentials is not null);
    }

    private static SecurityRecord Infer(IReadOnlyList<StackService> services)
    {
        var record = StackMarks.Implied(services.Any(it => it.Tls != TlsStage.Off), services.Any(it => it.HasUsers));
        return services.Any(it => it.Tls is TlsStage.Moving or TlsStage.Optional)
            ? record with { Tls = record.Tls with { Clients = ClientTls.Optional } }
            : record;
    }

    // Version 0.8.0 kept the certificates in the record also after TLS was switched off. The store's users stay on whatever is planned.
    private static SecurityRecord Infer(PaxosCluster cluster, bool hadTls) => hadTls && cluster.Spec.Tls.Source is null
        ? throw CommandFailure.Usage($"The stack '{cluster.Metadata.Name}' had certificates, and its record does not say whether it used "
            + "them until it was removed. Nothing was changed. Set spec.tls.source to Operator, or to None.")
        : SecurityRecord.Of(cluster.Spec.Tls.IsEnabled, hasUsers: false);
}
