using System.Security.Cryptography;
using System.Text;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Schema;
using Paxos.Deployment.Validation;

namespace Paxos.Deployment.Reading;

/// <summary>
/// Decides whether a cluster has TLS and users. A new one has both unless it says <c>spec.insecure</c>. In an existing one, what the
/// resource leaves out is as recorded, so that no upgrade, revert or lost field opens it or locks its applications out.
/// </summary>
internal static class ClusterSecurity
{
    private const string NothingAdded = "none";

    /// <param name="recorded">Null for a new cluster.</param>
    /// <param name="closesNew">Whether a new cluster is closed by default. Versions before 0.9.0 found an open one.</param>
    public static PaxosCluster Apply(PaxosCluster cluster, SecurityRecord? recorded, bool closesNew)
    {
        var spec = cluster.Spec;
        var before = recorded ?? ForNew(spec, closesNew);
        var (tls, auth) = (TlsOf(spec, before), AuthOf(spec, before));
        var errors = SecurityRules.CheckAgainstRecord(spec, tls, auth, before, mustBeClosed: recorded?.IsClosed ?? closesNew);
        if (errors.Count > 0)
        {
            return With(cluster, before.Tls, before.Auth, new(before, [.. errors.Select(error => (error.Rule, error.Text))]));
        }

        var defaultUser = before.DefaultUser && !auth.AbsentUsers.Any(user => user.Name == AuthSpec.DefaultUser);
        var record = new SecurityRecord
        {
            // Fields beside a source that was never named are taken back by removing them, like any other field.
            Tls = spec.Tls.Source is null && !spec.Tls.IsLeftOut ? SourceOf(tls) : tls,

            // The entries of a cluster with the default user are additions, which end with the section. Otherwise they are all it has.
            Auth = before.DefaultUser ? new() { Enabled = auth.Enabled } : auth,
            AddedAuth = defaultUser ? null : FollowAddition(spec.Auth, auth, before.AddedAuth),
            DefaultUser = defaultUser,
            Insecure = spec.Insecure == true,
        };
        var keepsTls = spec.Tls.IsLeftOut && tls.IsEnabled && !(tls.Source == TlsSource.Operator && (tls with { Source = null }).IsLeftOut);
        var keepsAuth = spec.Auth.IsLeftOut && !(auth with { EnabledField = null }).IsLeftOut;
        return With(cluster, tls, auth, new(record, [])
        {
            IsByDefault = auth.Enabled && spec.Auth.EnabledField is null,
            Kept = [.. keepsTls ? ["spec.tls"] : Array.Empty<string>(), .. keepsAuth ? ["spec.auth"] : Array.Empty<string>()],
        });
    }

    private static SecurityRecord ForNew(ClusterSpec spec, bool closesNew)
    {
        var isClosed = closesNew && spec.Insecure != true;
        var hasUsers = isClosed || (spec.Auth.EnabledField ?? spec.Auth.PresentUsers.Any());
        return SecurityRecord.Of(hasTls: hasUsers, hasUsers) with
        {
            DefaultUser = closesNew && hasUsers && !spec.Auth.PresentUsers.Any(),
            Insecure = spec.Insecure == true,
        };
    }

    private static TlsSpec TlsOf(ClusterSpec spec, SecurityRecord before) => spec.Tls switch
    {
        { Source: not null } given => given,
        { IsLeftOut: true } => before.Tls,
        var given => given with { Source = before.Tls.Source, IssuerRef = before.Tls.IssuerRef, NodesSecret = before.Tls.NodesSecret },
    };

    private static AuthSpec AuthOf(ClusterSpec spec, SecurityRecord before)
    {
        // Only adding the word opens. Where it stood already, a field that is missing now was lost.
        var opens = spec.Insecure == true && !before.Insecure && !spec.Auth.PresentUsers.Any();
        var section = spec.Auth.IsLeftOut && before.AddedAuth is null ? before.Auth : spec.Auth;
        return section with { Enabled = spec.Auth.EnabledField ?? (before.Auth.Enabled && !opens) };
    }

    private static string? FollowAddition(AuthSpec given, AuthSpec effective, string? before)
    {
        if (effective is { Users: [], Roles: [] } && !given.Enabled)
        {
            return NothingAdded;
        }

        var json = ClusterWriter.ToJson(given, ObjectSchema.Of(typeof(AuthSpec))).ToJsonString();
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(json)))[..16];
        return before == NothingAdded || before == hash ? hash : null;
    }

    private static TlsSpec SourceOf(TlsSpec tls) => new() { Source = tls.Source, IssuerRef = tls.IssuerRef, NodesSecret = tls.NodesSecret };

    private static PaxosCluster With(PaxosCluster cluster, TlsSpec tls, AuthSpec auth, SecurityDecision security)
    {
        // Applications mount its Secret for the CA, also while authentication is disabled.
        if (tls.IsEnabled && security.Record.DefaultUser && !auth.Users.Any(user => user.Name == AuthSpec.DefaultUser))
        {
            auth = auth with { Users = [new() { Name = AuthSpec.DefaultUser, Roles = [AuthSpec.AllKeys] }, .. auth.Users] };
        }

        if (auth.PresentUsers.Any(user => user.Roles.Contains(AuthSpec.AllKeys)) && !auth.Roles.Any(role => role.Name == AuthSpec.AllKeys))
        {
            var allKeys = new AuthRole { Name = AuthSpec.AllKeys, Permissions = [new() { Access = KeyAccess.ReadWrite, Prefix = "" }] };
            auth = auth with { Roles = [allKeys, .. auth.Roles] };
        }

        return cluster with { Spec = cluster.Spec with { Tls = tls, Auth = auth }, Security = security };
    }
}
