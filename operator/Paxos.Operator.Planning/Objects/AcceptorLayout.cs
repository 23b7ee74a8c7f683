using System.Globalization;
using k8s.Models;
using Paxos.Deployment.Nodes;
using Paxos.Deployment.Resource;

namespace Paxos.Operator.Planning.Objects;

/// <summary>
/// The acceptors that currently need Kubernetes objects: members, joiners and leavers. Each list has their numbers in ascending order.
/// </summary>
/// <remarks>An epoch is the version number of the acceptor membership; each membership change increments it.</remarks>
internal sealed record AcceptorLayout
{
    /// <summary>The number of acceptors at bootstrap. It never changes afterwards.</summary>
    public required int Founders { get; init; }

    /// <summary>The newest epoch that is known to be in effect.</summary>
    public long Epoch { get; init; }

    /// <summary>The acceptors of that epoch.</summary>
    public required IReadOnlyList<int> Members { get; init; }

    /// <summary>The acceptors that the cluster should have.</summary>
    public required IReadOnlyList<int> Wanted { get; init; }

    /// <summary>Members, desired acceptors, and former ones whose claims (PVCs) are not retired yet.</summary>
    public required IReadOnlyList<PodIdentity> All { get; init; }

    /// <summary>Whether an acceptor with an empty disk is forbidden to form a cluster.</summary>
    public bool IsJoinOnly { get; init; }

    /// <summary>Whether learners are needed for a pending membership change, which completes only once they have a snapshot.</summary>
    public bool NeedsLearners { get; init; }

    /// <summary>The number of the first learner. It rises when learners need new claims, whose names are tied to their numbers.</summary>
    internal int FirstLearner { get; init; } = 1;

    /// <summary>The member that moves only for another storage class; null if none does.</summary>
    internal ClassMove? ClassMove { get; init; }

    /// <summary>The StatefulSets whose pods are about to get their first hosts. See <see cref="Observing.FirstPlacement"/>.</summary>
    internal IReadOnlyList<string> Unplaced { get; init; } = [];

    /// <summary>The recovery from which the cluster has started; null if there was none.</summary>
    internal RecoveryRecord? Recovery { get; init; }

    /// <summary>Returns the layout of a new cluster.</summary>
    public static AcceptorLayout ForNew(PaxosCluster cluster)
    {
        var count = cluster.Spec.Acceptors.Replicas;
        return new AcceptorLayout
        {
            Founders = count,
            Members = AcceptorNumbers.First(count),
            Wanted = AcceptorNumbers.First(count),
            All = [.. PodIdentity.ForRole(cluster, NodeNames.Acceptor, count)
                .Select(identity => identity with { Host = PodPlacement.HostOf(cluster, identity.Number) })],
        };
    }

    /// <summary>Returns the member that a joining acceptor replaces; null if it replaces none or is not joining.</summary>
    public int? PredecessorOf(int number) => Members.Contains(number) || !Wanted.Contains(number)
        ? null
        : Members.Where(member => AcceptorNumbers.PositionOf(member) == AcceptorNumbers.PositionOf(number)).Cast<int?>().FirstOrDefault();

    /// <summary>
    /// Returns the seed acceptors through which a new pod finds the cluster. Joining acceptors are seeds only for each other, because a
    /// diskless node waits until a majority of its seeds vote.
    /// </summary>
    public IReadOnlyList<int> SeedsOf(PodIdentity identity) =>
        (identity.IsAcceptor && !Members.Contains(identity.Number)) || Members.Count == 0 ? [.. Members.Union(Wanted).Order()] : Members;

    /// <summary>Whether a node that restarts with these seeds finds a member, whichever minority of them is down.</summary>
    public bool AreEnough(IReadOnlyList<int> seeds) => AreEnough(seeds, Members);

    internal static bool AreEnough(IReadOnlyList<int> seeds, IReadOnlyList<int> members) =>
        seeds.Count(members.Contains) >= (members.Count + 1) / 2;

    /// <summary>Returns the seeds of an existing pod. Without the annotation, they are the initial acceptors.</summary>
    internal static IReadOnlyList<int> SeedsOf(V1Pod pod, int founders) =>
        AcceptorNumbers.Parse(pod.GetAnnotation(ObjectMetadata.SeedsAnnotation)) ?? AcceptorNumbers.First(founders);
}

/// <param name="HasOwnHost">Whether no other member runs on the host of the one that moves.</param>
internal sealed record ClassMove(int Number, bool HasOwnHost);

/// <summary>
/// Acceptor numbering. The last digit, 1 to 9, is the acceptor's position in <c>placement.acceptorNodes</c>. A replacement on another host
/// runs alongside the old acceptor, so it needs a new name with the same position: acceptor12 replaces acceptor2.
/// </summary>
internal static class AcceptorNumbers
{
    private const int NumberStride = 10;

    public static int PositionOf(int number) => number % NumberStride;

    public static IEnumerable<int> AtPosition(int position) => Enumerable.InfiniteSequence(position, NumberStride);

    public static IReadOnlyList<int> First(int count) => [.. Enumerable.Range(1, count)];

    public static string NameOf(int number) => NodeNames.NameOf(NodeNames.Acceptor, number);

    /// <summary>Parses the numbers of these acceptor names, skipping names that the operator would not generate.</summary>
    public static IReadOnlyList<int> FromNames(IEnumerable<string?> names) =>
        [.. names.Select(name => ParseAfter(NodeNames.Acceptor, name)).OfType<int>().Where(it => PositionOf(it) > 0).Distinct().Order()];

    public static string Format(IEnumerable<int> numbers) => string.Join(',', numbers.Select(NameOf));

    public static IReadOnlyList<int>? Parse(string? list) => list is null ? null : FromNames(list.Split(','));

    /// <summary>Returns the positive number that follows a prefix; null if the text has another form.</summary>
    public static int? ParseAfter(string prefix, string? text) => text?.StartsWith(prefix, StringComparison.Ordinal) == true
        && int.TryParse(text.AsSpan(prefix.Length), NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0
            ? number
            : null;
}
