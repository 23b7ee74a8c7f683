using System.Text.RegularExpressions;
using k8s.Models;
using Paxos.Deployment.Resource;
using Paxos.Deployment.Validation;
using Paxos.Operator.Planning.Actions;
using Paxos.Operator.Planning.Observing;
using Paxos.Operator.Planning.Reporting;
using Paxos.Operator.Planning.Switching;

namespace Paxos.Operator.Tests.Planning;

/// <summary>What holds for every status that a simulated operator writes, in all tests of the planner.</summary>
internal static partial class StatusProperties
{
    private static readonly string[] Fields = [.. PaxosCluster.Schema.Leaves().Select(leaf => $"{leaf.Path}.")];

    public static void Check(SimulatedCluster simulation, Plan plan)
    {
        var cluster = simulation.Cluster;
        var said = plan.Waits.Select(wait => (wait.Reason, wait.Message))
            .Concat(cluster.Status.Conditions.Select(condition => (condition.Reason, condition.Message)));
        foreach (var (reason, message) in said)
        {
            CheckFields(cluster.Spec, $"{message} {NextSteps.For(cluster, reason, message)}");
            CheckObjects(simulation, plan, message);
        }

        // Flux and Helm take a resource without these two conditions for done.
        if (cluster.Status.Find(PromotedCondition.Type) is { } promoted
            && (PromotedCondition.IsOpen(promoted) || promoted.Reason == PromotedCondition.Failed))
        {
            var stalled = cluster.Status.Find(ConditionReport.Stalled);
            Assert.NotNull(promoted.Reason == PromotedCondition.Failed ? stalled : stalled ?? cluster.Status.Find("Reconciling"));
        }

        // A stuck step is Degraded, and a condition quotes it.
        if (plan.Waits.FirstOrDefault(wait => wait.IsOverdue(simulation.Now)) is { } stuck)
        {
            Assert.Equal("True", cluster.Status.Find("Degraded")!.Status);
            Assert.Contains(cluster.Status.Conditions, condition => condition.Reason == stuck.Reason);
        }
    }

    /// <summary>Advice names only fields that exist, and that this layout accepts.</summary>
    public static void CheckFields(ClusterSpec spec, string text)
    {
        foreach (var path in Field().Matches(text).Select(match => $"{match.Value}."))
        {
            Assert.True(Array.Exists(Fields, field => field.StartsWith(path, StringComparison.Ordinal)), $"No field {path} {text}");
            var isUnused = LayoutRules.UnusedFields.Any(unused => path.StartsWith($"spec.{unused.Path}.", StringComparison.Ordinal));
            Assert.False(spec.IsCombined && isUnused, $"The layout refuses {path} {text}");
        }
    }

    // Commands name only objects that exist, or that this plan creates.
    private static void CheckObjects(SimulatedCluster simulation, Plan plan, string text)
    {
        var names = simulation.Objects.Concat(plan.Actions.OfType<ApplyObject>().Select(apply => apply.Target))
            .Select(found => found.Name()).Concat(simulation.Pods.Keys);
        Assert.All(Command().Matches(text), command => Assert.True(names.Contains(command.Groups["name"].Value), text));
    }

    // The path of a drifted field belongs to another kind of object.
    [GeneratedRegex(@"(?<![\w.]|cannot set |waits for )spec(\.[a-z]\w*)+")]
    private static partial Regex Field();

    [GeneratedRegex(@"kubectl (logs|\w+ (pod|pvc|statefulset)) (?<name>\w[-\w]+)")]
    private static partial Regex Command();
}
