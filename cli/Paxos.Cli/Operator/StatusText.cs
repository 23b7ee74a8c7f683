using System.Globalization;
using Paxos.Administration.Reporting;
using Paxos.Api.Text;
using Paxos.Cli.Kubernetes;
using Paxos.Cli.Output;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Reporting;

namespace Paxos.Cli.Operator;

/// <summary>
/// Formats a cluster's status for a terminal. Strings from the server are escaped, so that they cannot control the terminal.
/// </summary>
/// <remarks>A claim is a PersistentVolumeClaim. "Service" is the nodes' own one-sentence summary of the cluster's availability.</remarks>
internal static class StatusText
{
    private static readonly string[] RoleTitles = ["ROLE", "READY", "DESIRED", "PODS", "UPDATED"];
    private static readonly string[] MemberTitles = ["NAME", "ROLE", "POD", "NODE", "STATE", "LAG", "READY", "UPDATED"];
    private static readonly string[] WideTitles = ["VERSION", "CLAIM", "DISK", "WAITS FOR"];
    private static readonly string[] ConditionTitles = ["TYPE", "STATUS", "REASON", "FOR", "MESSAGE"];
    private static readonly string[] EventTitles = ["LAST SEEN", "TYPE", "REASON", "COUNT", "MESSAGE"];

    public static string Format(ClusterFindings findings, bool wide)
    {
        using var output = new StringWriter { NewLine = "\n" };
        output.WriteLine(ToPrintable(Headline(findings)));
        output.WriteLine();
        Table.WriteFacts(output, [.. SummaryFields(findings).Select(fact => (fact.Name, ToPrintable(fact.Value)))]);
        if (findings.HasStatus)
        {
            WriteTable(output, "", RoleTitles, Roles(findings.Status));
            WriteTable(
                output,
                "",
                wide ? [.. MemberTitles, .. WideTitles] : MemberTitles,
                findings.Status.Members.Select(member => Row(member, findings.Cluster.Spec, wide)));
        }

        if (findings.Status.Rollout is { } rollout)
        {
            output.WriteLine();
            output.WriteLine(ToPrintable(Progress(rollout)));
        }

        WriteMembershipChanges(output, findings.Status);
        WriteTable(output, "NOT AS IT SHOULD BE", ConditionTitles, Conditions(findings));
        if (findings.Find(ConditionReport.Advice) is { Status: "True" } advice)
        {
            WriteSection(output, "GOOD TO KNOW", [advice.Message]);
        }

        WriteEvents(output, findings);
        WriteSection(output, "WHAT TO DO NEXT", [.. ClusterAdvice.FromFindings(findings).Select(step => $"{step.Reason}: {step.Text}")]);
        return output.ToString();
    }

    private static string Headline(ClusterFindings findings) => findings switch
    {
        { HasStatus: false } => "The cluster's availability is unknown: no operator has reconciled it yet.",
        _ when findings.Find(ConditionReport.Ready)?.Reason == Reasons.SpecRefused =>
            "The cluster's availability is unknown: the operator does not query the nodes until the spec is corrected.",
        { Operator.Runs: false } => $"No operator is running. Last known state: {DescribeService(findings)}",
        { UnreportedPod: not null } => $"The status is stale. Last known state: {DescribeService(findings)}",
        _ => DescribeService(findings),
    };

    private static string DescribeService(ClusterFindings findings)
    {
        if (findings.Status.Service is { } sentence)
        {
            // The summary is the leader's, which knows of replication only if it is a client node too.
            var role = findings.Status.Replica?.ReadOnly == true && !sentence.Contains("read-only replica", StringComparison.Ordinal)
                ? " It is a read-only replica."
                : "";
            return $"The cluster {sentence.TrimEnd('.')}.{role}";
        }

        if (findings.Status.Members.All(member => member.Version is null))
        {
            return "No node responds to the operator, so the cluster's availability is unknown.";
        }

        return findings.Find(ConditionReport.QuorumAvailable) switch
        {
            { Status: "True" } => "The cluster accepts writes.",
            { Status: "False" } => "The cluster does not accept writes.",
            _ => "The cluster's availability is unknown: too few nodes respond to the operator.",
        };
    }

    private static string Progress(RolloutStatus rollout)
    {
        var waitingText = rollout.Waiting is { } waiting ? $" Waiting: {waiting}" : "";
        var reasons = string.Join(", ", rollout.Reasons);
        return $"ROLL-OUT   {rollout.Updated} of {rollout.Total} nodes are up to date ({reasons}).{waitingText}";
    }

    private static (string Name, string Value)[] SummaryFields(ClusterFindings findings)
    {
        var metadata = findings.Cluster.Metadata;
        var status = findings.Status;
        return
        [
            ("NAME", metadata.Name),
            ("NAMESPACE", metadata.Namespace ?? ""),
            ("PHASE", findings.HasStatus ? status.Phase ?? "" : "no status yet"),
            ("READY", Ready(findings)),
            ("LEADER", status.Leader is { } leader ? $"{leader.Name} at ballot {leader.Ballot}" : ""),
            ("VERSION", Version(findings)),
            ("QUORUM", Quorum(findings)),
            ("ENDPOINT", status.Endpoints?.Client ?? ""),
            .. Security(findings),
            .. Backups(findings),
            .. Replication(findings.Status.Replica),
            ("OPERATOR", Operator(findings.Operator)),
            ("KEPT BY", status.KeptBy ?? ""),
            ("AGE", metadata.CreationTimestamp is { } created ? DurationText.FormatAge(findings.Now - created) : ""),
        ];
    }

    private static (string Name, string Value)[] Security(ClusterFindings findings) =>
        findings.Cluster.Spec is not { Tls: { IsEnabled: true } tls, Auth: var auth } ? [] :
        [
            ("TLS", $"source {tls.Source}, clients {tls.Clients}"),
            ("CERTIFICATES", findings.Certificates ?? ""),
            ("USERS", auth.Enabled
                ? string.Join(", ", auth.PresentUsers.Select(user => user.Name).Prepend(AuthSpec.Root))
                : "not configured"),
        ];

    private static IEnumerable<(string Name, string Value)> Backups(ClusterFindings findings)
    {
        if (findings.Status.Backup is { } backup)
        {
            yield return ("ARCHIVE", findings.Find(ArchiveConditions.Healthy)?.Message ?? "");
            yield return ("RESTORABLE", backup.RestorableFrom is { } from ? $"{from:u} to {backup.RestorableTo:u}" : "no recovery window "
                + "is known");
            yield return ("LAST BACKUP", backup.LastBackup is { } last ? $"{last:u}" : "none");
            yield return ("VERIFIED", backup.LastVerification is { } verified ? $"{verified:u}" : "never");
        }

        if (findings.Status.Restore is { } restore)
        {
            var state = restore.Revision is { } revision ? $", revision {revision} of cluster {restore.ClusterId}" : "";
            yield return ("RESTORE", $"{restore.Phase}: {restore.Source}{state}");
        }
    }

    private static IEnumerable<(string Name, string Value)> Replication(ReplicationStatus? replica)
    {
        if (replica is not null)
        {
            yield return ("REPLICA", $"{replica.State}: {replica.Message}");
        }

        if (replica is { ReadOnly: true })
        {
            yield return ("SOURCE", replica.Source);
            yield return ("LAG",
                $"{replica.LagMilliseconds} ms, at revision {replica.Revision} of {replica.SourceRevision}, as of {replica.ObservedAt:u}");
            yield return ("COMPARED", replica.LastComparison is { } compared ? $"{compared:u}" : "never");
        }
    }

    private static string Ready(ClusterFindings findings) => findings.Find(ConditionReport.Ready) switch
    {
        null => "",
        _ when findings.IsOutdated =>
            $"unknown: the operator has seen generation {findings.Status.ObservedGeneration} of {findings.Cluster.Metadata.Generation}",
        var condition => ToYesOrNo(condition),
    };

    private static string ToYesOrNo(StatusCondition condition) =>
        condition.Status switch { "True" => "yes", "Unknown" => "unknown", _ => "no" };

    private static string Version(ClusterFindings findings)
    {
        var desired = findings.Status.Version?.Target ?? findings.Cluster.Spec.Version;
        if (findings.Status.Version?.Current is { } current && current == desired)
        {
            return current;
        }

        if (findings.Status.Version?.Current is { } running)
        {
            return $"{running}, desired {desired}";
        }

        return $"desired {desired}";
    }

    private static string Quorum(ClusterFindings findings)
    {
        if (findings.Find(ConditionReport.QuorumAvailable) is not { } condition)
        {
            return "";
        }

        var faultTolerance = condition.Status == "True" && findings.Status.Acceptors is { } acceptors
            ? $" {acceptors.FaultTolerance} of their hosts may fail."
            : "";
        return $"{ToYesOrNo(condition)}: {condition.Message}{faultTolerance}";
    }

    // Deployments is null if the operator's Deployments could not be read, and Obstacle is the reason.
    private static string Operator(OperatorPresence presence) => presence.Deployments switch
    {
        null => $"unknown: {presence.Obstacle}",
        [] => "none is installed",
        var deployments => string.Join(", ", deployments.Select(item =>
            $"{OperatorPresence.NameOf(item)}, {OperatorPresence.ReadyOf(item)} of {OperatorPresence.WantedOf(item)} ready")),
    };

    private static IEnumerable<string[]> Roles(ClusterStatus status) =>
        new (string Name, RoleStatus? Status)[]
        {
            (NodeNames.Acceptor, status.Acceptors),
            (NodeNames.Proposer, status.Proposers),
            (NodeNames.Learner, status.Learners),
            (NodeNames.Client, status.Clients),
        }
        .Where(role => role.Status is not null)
        .Select(role => new[]
        {
            role.Name, Number(role.Status!.Ready), Number(role.Status.Desired), Number(role.Status.Current), Number(role.Status.Updated),
        });

    private static string[] Row(MemberStatus member, ClusterSpec spec, bool wide) =>
    [
        member.Id,
        spec.IsCombined ? "all" : member.Role,
        member.Pod,
        member.Node ?? "",
        member.State,
        member.Lag is { } lag ? Number(lag) : "",
        member.Ready ? "yes" : "no",
        member.Updated ? "yes" : "no",
        .. wide ? WideRow(member) : [],
    ];

    private static string[] WideRow(MemberStatus member) =>
        [member.Version ?? "", member.Claim ?? "", member.DiskId ?? "", member.Reason ?? ""];

    // Several conditions often have the same cause and message.
    private static IEnumerable<string[]> Conditions(ClusterFindings findings)
    {
        var messages = new HashSet<string>(StringComparer.Ordinal);
        return findings.Problems.Select(condition => new[]
        {
            condition.Type,
            condition.Status,
            condition.Reason,
            DurationText.FormatAge(findings.Now - condition.LastTransitionTime),
            messages.Add(condition.Message) ? condition.Message : "(as above)",
        });
    }

    private static void WriteMembershipChanges(TextWriter output, ClusterStatus status)
    {
        if (status.Acceptors?.Change is { } change)
        {
            WriteSection(output, "CHANGE OF ACCEPTORS", [$"{change.Phase}: {string.Join(", ", change.Target ?? [])}. {change.Waiting}"]);
        }

        string[] retired = [.. status.Acceptors?.RetiredClaims ?? [], .. status.Learners?.RetiredClaims ?? []];
        WriteSection(output, "CLAIMS THAT MAY BE DELETED", retired);
    }

    private static void WriteEvents(TextWriter output, ClusterFindings findings)
    {
        if (findings.Events is { } events)
        {
            WriteTable(output, "EVENTS", EventTitles, events.Select(item => new[]
            {
                DurationText.FormatAge(findings.Now - item.LastSeen), item.Type, item.Reason, Number(item.Count), item.Message,
            }));
        }
        else
        {
            output.WriteLine("\nEVENTS could not be read.");
        }
    }

    private static void WriteSection(TextWriter output, string title, string[] lines)
    {
        if (lines.Length > 0)
        {
            output.WriteLine($"\n{title}\n{string.Join('\n', lines.Select(ToPrintable))}");
        }
    }

    private static void WriteTable(TextWriter output, string title, string[] titles, IEnumerable<string[]> rows)
    {
        var lines = rows.Select(row => row.Select(ToPrintable).ToArray()).ToList();
        if (lines.Count == 0)
        {
            return;
        }

        output.WriteLine(title.Length > 0 ? $"\n{title}" : "");
        Table.Write(output, titles, lines);
    }

    private static string ToPrintable(string text) => PrintableText.FromText(text);

    private static string Number(long number) => number.ToString(CultureInfo.InvariantCulture);
}
