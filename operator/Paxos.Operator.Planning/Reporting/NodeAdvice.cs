using System.Text.RegularExpressions;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;
using Paxos.Operator.Planning.Observing;

namespace Paxos.Operator.Planning.Reporting;

/// <summary>Fits what nodes say to the resource. They advise on their own settings, and miss a node that was removed while down.</summary>
internal static partial class NodeAdvice
{
    public static ClusterStatus Rewrite(ClusterView view, ClusterStatus status)
    {
        return status with
        {
            Service = status.Service is { } service ? Fit(service) : null,
            Replica = status.Replica is { Message: { } message } replica ? replica with { Message = Fit(message) } : status.Replica,
            Members = [.. status.Members.Select(member => member.Reason is { } reason ? member with { Reason = Fit(reason) } : member)],
            Conditions = [.. status.Conditions.Select(condition => condition with { Message = Fit(condition.Message) })],
        };

        string Fit(string text) => SettingFields.Translate(StartAdvice().Replace(text, KeepPresent), view.Cluster.Spec);

        string KeepPresent(Match advice)
        {
            var names = advice.Groups["name"].Captures.Select(name => name.Value)
                .Where(name => view.Nodes.Any(node => node.Identity.Name == name && !node.HasLeft)).ToList();
            var (before, after) = (advice.Groups["before"].Value, advice.Groups["after"].Value);
            return names switch
            {
                [] => after.Length > 0 ? before : "",
                [var only] => $"{before}start {only}{after}",
                [.. var others, var last] => $"{before}start {string.Join(", ", others)}{advice.Groups["joint"]}{last}{after}",
            };
        }
    }

    [GeneratedRegex("(?<before>; |, and |, or )start ((?<joint>, | and | or )?(?<name>[a-z]+[0-9]+))+(?![ 0-9])(?<after>, and |, or )?")]
    private static partial Regex StartAdvice();
}
