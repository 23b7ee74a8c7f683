using Google.Protobuf;
using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Node.Protos;
using Paxos.Primitives;
using Paxos.Serving.Messages;

namespace Paxos.Node.Clustering.Rescuing;

/// <summary>What one node reported about its disks for a rescue; empty if it did not respond.</summary>
internal sealed record Inspection(string Name, bool IsLearner, InspectResponse Response)
{
    public IdentityResponse? AcceptorIdentity { get; } = Decode<IdentityResponse>(Response.Acceptor);

    public IdentityResponse? LearnerIdentity { get; } = Decode<IdentityResponse>(Response.Learner);

    public ProgressReport? Progress { get; } = Decode<ProgressReport>(Response.Progress);

    public VotesResponse? Votes { get; } = Decode<VotesResponse>(Response.Votes);

    private static T? Decode<T>(ByteString bytes)
        where T : Message => bytes.IsEmpty ? null : MessageCodec.Decode(bytes.Memory) as T;
}

/// <summary>
/// Plans a rescue: disaster recovery after a quorum is lost for good, the case for etcd's <c>--force-new-cluster</c>. From the nodes'
/// responses alone, it finds the newest acceptor set, which of its disks are lost, and how far each learner (replica of the store) has
/// applied the log. A rescue can lose writes, so it is allowed only if the surviving acceptors cannot elect a leader.
/// </summary>
internal static class RescuePlanner
{
    /// <summary>The plan for the cluster of the learner that has applied most; null if no node knows a cluster.</summary>
    public static RescuePlan? Plan(IReadOnlyList<Inspection> nodes)
    {
        var learners = nodes.Where(node => node.Progress is not null).OrderByDescending(node => node.Progress!.AppliedTo).ToList();
        var identities = learners.Select(node => node.LearnerIdentity).Concat(nodes.Select(node => node.AcceptorIdentity))
            .Where(identity => identity?.State == DiskState.Active)
            .Select(identity => new Configurations(identity!.Configuration!, identity.Previous))
            .ToList();
        if (identities is not [{ Newest.ClusterId: var clusterId }, ..])
        {
            return null;
        }

        learners.RemoveAll(node => node.LearnerIdentity!.Configuration!.ClusterId != clusterId);
        var configurations = identities.Where(each => each.Newest.ClusterId == clusterId).MaxBy(each => each.Epoch)!;
        var reconfiguration = learners is [var best, ..] ? best.Progress!.Reconfiguration : ReconfigurationState.Initial;

        // The electorate is the acceptors whose quorum a leader needs in this epoch (configuration version).
        var electorate = configurations.FindElectorate(configurations.Epoch, reconfiguration)!;
        var disks = nodes.Where(node => node.AcceptorIdentity is { } disk && configurations.Contains(disk.Disk))
            .DistinctBy(node => node.AcceptorIdentity!.Disk)
            .ToDictionary(node => node.AcceptorIdentity!.Disk);
        return new RescuePlan
        {
            ClusterId = $"{clusterId:x16}",
            Epoch = configurations.Epoch,
            CanElect = electorate.IsQuorum(FindVoters(disks, configurations)),
            Acceptors = { electorate.Acceptors.Select(acceptor => Describe(acceptor, disks.GetValueOrDefault(acceptor.Disk))) },
            Learners = { learners.Select(Describe) },
            AbsentLearners = { nodes.Where(node => node.IsLearner).Except(learners).Select(node => node.Name) },
            ChosenSlot = learners.Concat(disks.Values).Select(node => node.Response.ChosenSlot).DefaultIfEmpty().Max(),
        };
    }

    /// <summary>The reason to refuse this rescue, for users; null if it is allowed.</summary>
    public static string? FindObjection(RescuePlan plan, RescueExportRequest request)
    {
        var lost = plan.Acceptors.Where(acceptor => acceptor.Lost).Select(acceptor => $"{acceptor.Name}={acceptor.DiskId}").ToList();
        var survivors = string.Join(", ", plan.Acceptors.Where(acceptor => !acceptor.Lost).Select(acceptor => acceptor.Name));
        if (!string.Equals(plan.ClusterId, request.ClusterId, StringComparison.OrdinalIgnoreCase))
        {
            return $"These nodes belong to cluster {plan.ClusterId}, and --cluster names another one. Check --endpoints.";
        }

        if (plan.CanElect)
        {
            return $"A rescue is only for a cluster that can elect no leader, and {survivors} can still elect one. "
                + "Start the other nodes, and give lost acceptors empty data folders: the cluster replaces them and loses nothing.";
        }

        if (!lost.ToHashSet(StringComparer.OrdinalIgnoreCase).SetEquals(request.Lost))
        {
            return $"--lost must name exactly the disks that do not respond: {string.Join(", ", lost)}. Make sure that each is gone.";
        }

        return plan.Learners.FirstOrDefault(learner => learner.Name == request.Learner) switch
        {
            null => $"--from must name a learner that responds, and {request.Learner} is not one. Choose one from paxosctl rescue plan.",
            var chosen when plan.Learners[0] is var best && best.AppliedSlot > chosen.AppliedSlot =>
                $"{best.Name} has applied slot {best.AppliedSlot}, and {chosen.Name} only {chosen.AppliedSlot}. "
                + $"A rescue must start from the learner that has applied the most log entries. Use --from {best.Name}.",
            _ => null,
        };
    }

    // A blank disk counts as a voter only if it can still join, which needs a quorum of the previous configuration (rule K3 in
    // protocol.md).
    private static DiskId[] FindVoters(Dictionary<DiskId, Inspection> disks, Configurations configurations)
    {
        DiskId[] joined = [.. disks.Keys.Where(disk => disks[disk].AcceptorIdentity!.State != DiskState.Blank)];
        return configurations.Previous is { } previous && new Electorate(previous).IsQuorum(joined) ? [.. disks.Keys] : joined;
    }

    private static RescueAcceptor Describe(ConfiguredAcceptor acceptor, Inspection? node) =>
        new() { Name = acceptor.Name, DiskId = $"{acceptor.Disk}", Lost = node is null, HighestVote = node?.Response.HighestVote ?? 0 };

    private static RescueLearner Describe(Inspection node) =>
        new() { Name = node.Name, AppliedSlot = node.Progress!.AppliedTo.Number, Revision = node.Response.Revision };
}
