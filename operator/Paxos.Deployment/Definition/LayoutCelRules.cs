using Paxos.Deployment.Nodes;
using Paxos.Deployment.Schema;
using Paxos.Deployment.Validation;

namespace Paxos.Deployment.Definition;

/// <summary>
/// The CEL validation rules that depend on <c>spec.layout</c>: Separate runs one role per node, and Combined runs all roles on the
/// acceptors.
/// </summary>
internal static class LayoutCelRules
{
    private const string IsCombined = "(has(self.layout) && self.layout == 'Combined')";
    private const string NewLayout = "(has(self.layout) ? self.layout : 'Separate')";
    private const string OldLayout = "(has(oldSelf.layout) ? oldSelf.layout : 'Separate')";

    /// <summary>As <see cref="NodeNames.CountOf"/>.</summary>
    private const string Learners = "(has(self.learners.replicas) ? self.learners.replicas : "
        + "has(self.placement.learnerNodes) && size(self.placement.learnerNodes) > 0 ? size(self.placement.learnerNodes) : "
        + "self.acceptors.replicas < 5 ? 2 : (self.acceptors.replicas + 1) / 2)";

    public static IEnumerable<CelRule> All =>
    [
        // This applies even before the status shows a formed cluster, because existing pods may form it at any time.
        new("layout-fixed", "spec", "spec.layout", $"{NewLayout} == {OldLayout}", LayoutRules.ChangeRule, OldLayout, NewLayout)
        {
            Separator = " before, now ",
        },
        new("layout-replicas", "spec", "spec.acceptors.replicas", $"!{IsCombined} || self.acceptors.replicas in [1, 3, 5]",
            LayoutRules.ReplicasRule, "self.acceptors.replicas"),
        .. LayoutRules.UnusedFields.Select(unused => new CelRule(
            "layout-fields",
            "spec",
            $"spec.{unused.Path}",
            $"!{IsCombined} || ({string.Join(" && ", LayoutRules.LeavesOf(unused.Path).Select(HasDefault))})",
            LayoutRules.DescribeUnused(unused.Path, unused.Instead),
            "self.layout")),

        // substring(8) is the node's number, because "acceptor" and "proposer" both have eight letters. A successor keeps the last digit.
        new("preferred-leaders", "spec", "spec.preferredLeaders",
            $"!has(self.preferredLeaders) || self.preferredLeaders.all(name, name.startsWith({IsCombined} ? 'acceptor' : 'proposer') "
                + $"&& int(name.substring(8)) % 10 > 0 && int(name.substring(8)) % ({IsCombined} ? 10 : 100) <= {CountOf("proposer")})",
            PlacementRules.LeadersRule, "self.preferredLeaders"),
    ];

    /// <summary>The CEL expression for the total number of nodes.</summary>
    public static string NodeCount =>
        $"(self.acceptors.replicas + ({IsCombined} ? 0 : self.proposers.replicas + {Learners} + self.clients.replicas))";

    /// <summary>The CEL expression for the number of nodes that have a role.</summary>
    public static string CountOf(string role) =>
        $"({IsCombined} ? self.acceptors.replicas : {(role == NodeNames.Learner ? Learners : $"self.{role}s.replicas")})";

    /// <summary>
    /// The CEL expression that a field still has its default. The API server fills in defaults, so that is how an omitted field looks.
    /// </summary>
    private static string HasDefault((string Path, FieldSchema Field) leaf) => LayoutRules.StoredDefaultOf(leaf) switch
    {
        null => $"!has(self.{leaf.Path})",
        int number when leaf.Field.Default is null => $"(!has(self.{leaf.Path}) || self.{leaf.Path} == {number})",
        Quantity amount when leaf.Field.Default is null => $"(!has(self.{leaf.Path}) || self.{leaf.Path} == '{amount}')",
        int number => $"self.{leaf.Path} == {number}",
        Quantity or Enum => $"self.{leaf.Path} == '{leaf.Field.Default}'",
        _ => $"(!has(self.{leaf.Path}) || size(self.{leaf.Path}) == 0)",
    };
}
