using System.Text.Json.Nodes;
using Paxos.Administration.Reconfiguring;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Node.Protos;

namespace Paxos.Cli.Reconfiguring;

/// <summary>
/// Prints the acceptors, and the results and warnings of a membership change. An epoch numbers one configuration of the acceptors; 0 is the
/// initial one. An expected member was announced by <c>member add</c>, and has not joined yet.
/// </summary>
/// <remarks>
/// Acceptors are the voting members. A disk is an acceptor's data folder, which has an ID of its own, so a name may appear with an old and
/// a new disk. The phase is the progress of the latest change; once it is complete, the old disks may be deleted.
/// </remarks>
internal static class AcceptorsOutput
{
    public static JsonObject ToJson(AcceptorsState state) => new()
    {
        ["acceptors"] = state.Names.ToJsonArray(),
        ["epoch"] = (long)state.Epoch,
        ["phase"] = state.Phase.ToWord(),
        ["waitsFor"] = state.WaitsFor,
        ["leader"] = state.Leader,
        ["clusterId"] = state.ClusterId,
        ["disks"] = new JsonArray([.. state.Disks.Select(ToJson)]),
        ["expectedMembers"] = new JsonArray([.. PendingMembers(state).Select(ToJson)]),
    };

    public static void Write(TextWriter output, AcceptorsState state)
    {
        (string Name, string Value)[] fields =
        [
            ("ACCEPTORS", string.Join(", ", state.Names)),
            ("EPOCH", $"{state.Epoch}"),
            ("PHASE", state.Phase.ToWord()),
            ("WAITS FOR", state.WaitsFor),
            ("LEADER", state.Leader),
            ("CLUSTER", state.ClusterId),
            .. PendingMembers(state).Select(member => ("EXPECTED", Describe(member))),
        ];
        Table.WriteFacts(output, [.. fields.Where(fact => fact.Value.Length > 0)]);
        output.WriteLine();
        Table.Write(output, ["NAME", "DISK", "STANDING", "ANSWERS", "NEEDED"], state.Disks.Select(Row));
        foreach (var warning in Warnings(state.Names.Count))
        {
            output.WriteLine(warning);
        }
    }

    /// <summary>The warnings for a cluster with this current or planned number of acceptors.</summary>
    public static IEnumerable<string> Warnings(int count) =>
        count % 2 == 0 ? [$"{count} acceptors survive no more failures than {count - 1}. Change to an odd number."] : [];

    public static void WriteChange(TextWriter output, AcceptorsState before, AcceptorsState after)
    {
        output.WriteLine(after.Summarise());
        foreach (var disk in before.Names.Select(before.DiskOf).OfType<AcceptorDiskState>())
        {
            if (after.DiskOf(disk.Name)?.DiskId == disk.DiskId)
            {
                continue;
            }

            output.WriteLine(after.HasReached(before.Epoch + 1, AcceptorsPhase.Complete)
                ? $"The former disk of {disk.Name} ({disk.DiskId}) is no longer needed and may be deleted."
                : $"The former disk of {disk.Name} ({disk.DiskId}) may be deleted when the change is complete: "
                    + "paxosctl acceptors --wait-complete");
        }

        if (before.Names.Except(after.Names).ToArray() is [_, ..] removed)
        {
            output.WriteLine($"Where a node's --acceptors names {string.Join(" or ", removed)}, change that option to the current "
                + "acceptors before the node's next start. Running nodes need no restart.");
        }
    }

    // An entry stays in the list after its acceptor has joined, to keep the member's id.
    private static IEnumerable<ExpectedMemberEntry> PendingMembers(AcceptorsState state) =>
        state.Expected?.Members.Where(member => !state.Names.Contains(member.Name)) ?? [];

    private static string Describe(ExpectedMemberEntry member) =>
        $"{member.Id:x} at {string.Join(',', member.PeerUrls)}: {(member.Name.Length > 0 ? member.Name : "unstarted")}"
        + (member.AwaitsPromotion ? ", awaits promotion" : "");

    // Standing is the membership status. Answers: the acceptor responds to the leader. Needed: its disk must not be deleted yet.
    private static string[] Row(AcceptorDiskState disk) =>
        [disk.Name, disk.DiskId, disk.Standing.ToWord(), disk.Answers ? "yes" : "no", disk.Needed ? "yes" : "no"];

    private static JsonObject ToJson(AcceptorDiskState disk) => new()
    {
        ["name"] = disk.Name,
        ["diskId"] = disk.DiskId,
        ["standing"] = disk.Standing.ToWord(),
        ["answers"] = disk.Answers,
        ["needed"] = disk.Needed,
    };

    private static JsonObject ToJson(ExpectedMemberEntry member) => new()
    {
        ["id"] = $"{member.Id:x}",
        ["peerUrls"] = member.PeerUrls.ToJsonArray(),
        ["name"] = member.Name,
        ["awaitsPromotion"] = member.AwaitsPromotion,
    };
}
