using System.Text.RegularExpressions;
using Paxos.Deployment.Resource;

namespace Paxos.Deployment.Validation;

/// <summary>Rules about TLS, users and roles.</summary>
internal static class SecurityRules
{
    public const string InsecureRule =
        "needs spec.insecure: true, because everybody who reaches the cluster could read and write all keys.";

    private const string Enabled = "spec.auth.enabled";
    private const string Source = "spec.tls.source";
    private const string Roles = "spec.auth.roles";
    private const string Users = "spec.auth.users";

    private static readonly Regex ObjectName = TextPatterns.ToRegex(TextPatterns.ObjectPattern);

    public static void Check(PaxosCluster cluster, FindingList findings)
    {
        var auth = cluster.Spec.Auth;
        CheckTls(cluster, findings);
        CheckAuthHasTls(cluster.Spec.Tls, auth, findings);
        if (auth.EnabledField == false && (auth.Users.Any(user => user.Name != AuthSpec.DefaultUser)
            || auth.Roles.Any(role => role.Name != AuthSpec.AllKeys)))
        {
            findings.AddWarning(
                "auth-off", "spec.auth.enabled",
                    "spec.auth.enabled is false, so every caller has full access and the listed users have no effect.");
        }

        CheckNames(Roles, auth.Roles.Select(role => role.Name), findings);
        CheckNames(Users, auth.Users.Select(user => user.Name), findings);
        foreach (var role in auth.Roles)
        {
            CheckRole(role, findings);
        }

        foreach (var user in auth.PresentUsers)
        {
            CheckUser(user, auth, findings);
        }
    }

    /// <summary>Returns the errors that a file alone does not show, because they depend on what its cluster has.</summary>
    /// <param name="spec">As it was written.</param>
    /// <param name="tls">With what was left out filled in, like <paramref name="auth"/>.</param>
    public static IReadOnlyList<Finding> CheckAgainstRecord(
        ClusterSpec spec, TlsSpec tls, AuthSpec auth, SecurityRecord record, bool mustBeClosed)
    {
        var findings = new FindingList();
        if (mustBeClosed && spec.Insecure != true && (!tls.IsEnabled || !auth.Enabled))
        {
            var (path, value) = tls.IsEnabled ? (Enabled, "false") : (Source, "None");
            findings.AddError("insecure", path, $"{path}: {value} {InsecureRule} Add that, or leave {path} out.");
        }
        else
        {
            CheckAuthHasTls(tls, auth, findings);
        }

        if (record.Incomplete && spec.Auth.IsLeftOut && auth.Enabled)
        {
            findings.AddError("auth-lost", "spec.auth", "spec.auth is left out, and its users were too many to be recorded. Put it back.");
        }

        return findings.All;
    }

    private static void CheckAuthHasTls(TlsSpec tls, AuthSpec auth, FindingList findings)
    {
        if (auth.Enabled && tls.Source == TlsSource.None)
        {
            findings.AddError("auth-tls", Enabled,
                $"{Enabled} needs TLS: without it anybody can read passwords and impersonate a node. {Source} is None; set it to "
                    + $"Operator, or set {Enabled} to false.", Source);
        }
    }

    private static void CheckTls(PaxosCluster cluster, FindingList findings)
    {
        var tls = cluster.Spec.Tls;
        CheckField("spec.tls.issuerRef", tls.IssuerRef?.Name, TlsSource.CertManager);
        CheckField("spec.tls.nodesSecret", tls.NodesSecret, TlsSource.Secrets);
        foreach (var name in tls.ServerNames.Where(name => !CertificateHosts.IsValid(name)))
        {
            findings.AddError("server-names", "spec.tls.serverNames",
                $"spec.tls.serverNames must have DNS names and IP addresses without a port. It has '{name}'.");
        }

        void CheckField(string path, string? value, TlsSource source)
        {
            if ((value is not null) != (tls.Source == source))
            {
                findings.AddError("tls-source", path,
                    $"{path} is required when {Source} is {source}, and not allowed otherwise. It is {value ?? "not given"}, and the "
                        + $"source is {tls.Source?.ToString() ?? "not given"}.", Source);
            }
        }
    }

    private static void CheckNames(string path, IEnumerable<string> names, FindingList findings)
    {
        foreach (var (name, _) in names.CountBy(name => name).Where(count => count.Value > 1 || count.Key == AuthSpec.Root))
        {
            findings.AddError("auth-lists", path, name == AuthSpec.Root
                ? $"{path} must not have the name root, which always exists. Leave it out; any user can have the role root."
                : $"{path} must have each name once. It has '{name}' more than once.");
        }
    }

    private static void CheckRole(AuthRole role, FindingList findings)
    {
        if (role.Permissions.FirstOrDefault(permission => (permission.Key is null) == (permission.Prefix is null)) is { } wrong)
        {
            findings.AddError("auth-lists", Roles,
                $"Each permission of a role in {Roles} must have either prefix or key. One of '{role.Name}' has "
                    + $"{(wrong.Key is null ? "neither. To match every key, set prefix: \"\"" : "both")}.");
        }
        else if (role.Permissions.CountBy(permission => (permission.Key, permission.Prefix)).Any(count => count.Value > 1))
        {
            findings.AddError("auth-lists", Roles,
                $"A role in {Roles} must list each prefix or key only once. The role '{role.Name}' repeats one. "
                    + "To allow both reading and writing, use a single permission with access: ReadWrite.");
        }
    }

    private static void CheckUser(AuthUser user, AuthSpec auth, FindingList findings)
    {
        foreach (var role in user.Roles.Except([AuthSpec.Root, AuthSpec.AllKeys, .. auth.Roles.Select(role => role.Name)]))
        {
            findings.AddError(
                "auth-lists",
                Users,
                $"A role in {Users} must be root or {AuthSpec.AllKeys}, or be listed in {Roles}. User '{user.Name}' has '{role}'.",
                Roles);
        }

        if (user.Certificate && !ObjectName.IsMatch(user.Name))
        {
            findings.AddError("auth-lists", Users,
                $"A user in {Users} with a certificate must have {TextPatterns.ObjectText}, because it becomes part of a Secret's name. It "
                    + $"is '{user.Name}'.");
        }
    }
}
