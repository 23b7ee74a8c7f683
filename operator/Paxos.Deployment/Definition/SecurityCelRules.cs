using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;

namespace Paxos.Deployment.Definition;

/// <summary>The CRD's rules about TLS and users. A field that is left out has the value of <see cref="ClusterStatus.Security"/>.</summary>
internal static class SecurityCelRules
{
    private const string Spec = "spec";
    private const string HasRecord = "has(self.status) && has(self.status.security)";

    public static IEnumerable<CelRule> All() => [.. Fields(), .. Changes()];

    private static IEnumerable<CelRule> Fields()
    {
        const string Source = "(has(self.tls.source) ? self.tls.source : 'no source')";
        foreach (var (field, source) in new[] { ("issuerRef", TlsSource.CertManager), ("nodesSecret", TlsSource.Secrets) })
        {
            yield return new("tls-source", Spec, $"spec.tls.{field}", $"has(self.tls.{field}) == ({Source} == '{source}')",
                $"spec.tls.{field} is required when spec.tls.source is {source}, and not allowed otherwise.", Source);
        }

        yield return new("auth-tls", Spec, "spec.auth.enabled", $"!has(self.auth.enabled) || !self.auth.enabled || {Source} != 'None'",
            "spec.auth.enabled needs a spec.tls.source such as Operator: without TLS anybody can read passwords and impersonate a node.",
            Source);
    }

    // The server also checks these when the operator writes the status, so an unchanged spec must always be valid.
    private static IEnumerable<CelRule> Changes()
    {
        var (oldSource, newSource) = (SourceOf("oldSelf"), SourceOf("self"));
        yield return new("tls-step", "", "spec.tls.clients",
            "!has(self.status) || !has(self.status.initialized) || !self.status.initialized || "
                + $"({newSource} == 'None') == ({oldSource} == 'None') || "
                + $"({newSource} == 'None' ? oldSelf.spec.tls.clients : self.spec.tls.clients) == 'Optional'"
                + " || !has(self.spec.tls.source)",
            "spec.tls.clients must be Optional when TLS is enabled on a running cluster, and before it is disabled, so that applications "
                + "have time to switch.",
            oldSource, newSource)
        { Separator = CelRules.BeforeNowSeparator };

        foreach (var (field, value) in new[] { ("tls.source", "'None'"), ("auth.enabled", "false") })
        {
            yield return new("insecure", "", $"spec.{field}",
                $"!({HasRecord} && self.status.security.users) || (has(self.spec.insecure) && self.spec.insecure) || "
                    + $"!{Opens("self")} || {Opens("oldSelf")}",
                $"spec.{field}: {value.Trim('\'')} {SecurityRules.InsecureRule}",
                $"self.spec.{field}");

            string Opens(string resource) => $"(has({resource}.spec.{field}) && {resource}.spec.{field} == {value})";
        }
    }

    private static string SourceOf(string resource) =>
        $"(has({resource}.spec.tls.source) ? {resource}.spec.tls.source : {HasRecord} ? self.status.security.tls : 'None')";
}
