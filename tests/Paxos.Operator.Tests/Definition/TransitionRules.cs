using Paxos.Deployment;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Operator.Tests.Definition;

/// <summary>A model of the CEL rules about changes of a spec. In the product only the API server checks them.</summary>
internal static class TransitionRules
{
    /// <summary>
    /// Checks a change between two resources that are each valid by <see cref="ClusterRules"/>. The rules depend on the status of the
    /// first: a larger disk can be taken back while a volume has not grown.
    /// </summary>
    public static IReadOnlyList<Finding> Check(PaxosCluster before, PaxosCluster after)
    {
        var findings = new FindingList();
        var (old, now) = (before.Spec, after.Spec);
        var acceptors = before.Status.Acceptors?.Granted ?? before.Status.Acceptors?.Claimed;
        var learners = before.Status.Learners?.Granted ?? before.Status.Learners?.Claimed;
        CheckSize("spec.acceptors.storage", old.Acceptors.Storage.Size, acceptors, now.Acceptors.Storage.Size, findings);
        CheckSize("spec.learners.storage", old.Learners.Storage.Size, learners, now.Learners.Storage.Size, findings);
        if (old.IsCombined != now.IsCombined)
        {
            findings.AddError("layout-fixed", "spec.layout", LayoutRules.ChangeRule);
        }

        var security = before.Status.Security;
        var hadTls = old.Tls.Source is null ? security is { Tls: not "None" } : old.Tls.IsEnabled;
        if (security is { Users: true } && now.Insecure != true && (now.Tls.Source == TlsSource.None || now.Auth.EnabledField == false))
        {
            findings.AddError("insecure", now.Tls.Source == TlsSource.None ? "spec.tls.source" : "spec.auth.enabled", "It needs the word.");
        }

        if (before.Status.Initialized == true && now.Tls.Source is not null
            && hadTls != now.Tls.IsEnabled && (now.Tls.IsEnabled ? now : old).Tls.Clients != ClientTls.Optional)
        {
            findings.AddError("tls-step", "spec.tls.clients", "spec.tls.clients must be Optional between plaintext and TLS.");
        }

        return findings.All;
    }

    private static void CheckSize(string path, Quantity? old, string? claimed, Quantity? size, FindingList findings)
    {
        var least = claimed is not null && Quantity.TryParse(claimed, out var known) ? known : old;
        if (size is not null && old is not null && size.Value < old.Value && size.Value < least!.Value)
        {
            findings.AddError("storage-grows", $"{path}.size",
                $"{path}.size can grow and never shrinks below what its disks are claimed with, {least}. It was {old}, and is {size}.");
        }
    }
}
