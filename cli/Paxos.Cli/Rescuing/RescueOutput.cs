using System.Text.Json.Nodes;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Node.Protos;

namespace Paxos.Cli.Rescuing;

/// <summary>
/// Prints the plan and the result of <c>rescue</c>, which saves a learner's state after the acceptor quorum is permanently lost.
/// </summary>
internal static class RescueOutput
{
    public static void PrintPlan(CommandContext context, RescuePlan plan) => context.Printer.Print(ToJson(plan), output =>
    {
        output.WriteLine($"Cluster {plan.ClusterId}, epoch {plan.Epoch}; slots up to {plan.ChosenSlot} are known to be chosen.\n");
        Table.Write(output, ["ACCEPTOR", "DISK", "STATE", "HIGHEST VOTE"], plan.Acceptors.Select(
            it => new[] { it.Name, it.DiskId, it.Lost ? "missing" : "answers", it.HighestVote > 0 ? $"{it.HighestVote}" : "" }));
        output.WriteLine();
        Table.Write(output, ["LEARNER", "STATE", "APPLIED", "REVISION"], plan.Learners
            .Select(it => new[] { it.Name, "answers", $"{it.AppliedSlot}", $"{it.Revision}" })
            .Concat(plan.AbsentLearners.Select(name => new[] { name, "missing", "", "" })));
        output.WriteLine($"\n{Advise(context, plan)}");
    });

    public static void PrintSaved(CommandContext context, RescuePlan plan, SnapshotHead head, string path)
    {
        var document = new JsonObject
        {
            ["file"] = path,
            ["slot"] = head.RescuedSlot,
            ["revision"] = head.Revision,
            ["chosenSlot"] = plan.ChosenSlot,
        };
        context.Printer.Print(document, output =>
        {
            output.WriteLine($"Saved slots up to {head.RescuedSlot}, revision {head.Revision}, at {path}.");
            output.WriteLine(plan.ChosenSlot > head.RescuedSlot
                ? $"Slots {head.RescuedSlot + 1} to {plan.ChosenSlot} of the log were committed, but are not in the snapshot. "
                    + $"Their writes are lost, as is every revision above {head.Revision}."
                : "No surviving node knows of a committed write that the snapshot lacks. "
                    + $"If the lost acceptors committed more, those revisions above {head.Revision} are lost.");
        });
    }

    private static string Advise(CommandContext context, RescuePlan plan)
    {
        if (plan.CanElect)
        {
            return "The acceptors that respond can elect a leader, so no rescue is needed. See 'paxosctl nodes' and 'paxosctl acceptors'.";
        }

        const string RecoverDisksAdvice = "No leader can be elected. Bring the missing disks back if you can: that loses nothing.";
        var settings = context.Endpoints[0].Settings;
        var lostOptions = string.Concat(plan.Acceptors.Where(it => it.Lost).Select(it => $" --lost {it.Name}={it.DiskId}"));
        return plan.Learners.Count == 0
            ? $"{RecoverDisksAdvice} A rescue needs a learner: start one that has its data folder, or restore a backup into a new cluster."
            : $"{RecoverDisksAdvice}\nIf they are permanently lost, this saves what is left for a new cluster:\n\n    paxosctl --endpoints "
                + $"{settings.Origin ?? string.Join(',', context.Endpoints)}{settings.Options} rescue begin --cluster "
                + $"{plan.ClusterId}{lostOptions} --from {plan.Learners[0].Name}";
    }

    private static JsonObject ToJson(RescuePlan plan) => new()
    {
        ["clusterId"] = plan.ClusterId,
        ["epoch"] = plan.Epoch,
        ["canElect"] = plan.CanElect,
        ["chosenSlot"] = plan.ChosenSlot,
        ["acceptors"] = new JsonArray([.. plan.Acceptors.Select(
            it => new JsonObject { ["name"] = it.Name, ["diskId"] = it.DiskId, ["lost"] = it.Lost, ["highestVote"] = it.HighestVote })]),
        ["learners"] = new JsonArray([.. plan.Learners.Select(
            it => new JsonObject { ["name"] = it.Name, ["appliedSlot"] = it.AppliedSlot, ["revision"] = it.Revision })]),
        ["absentLearners"] = new JsonArray([.. plan.AbsentLearners.Select(name => JsonValue.Create(name))]),
    };
}
