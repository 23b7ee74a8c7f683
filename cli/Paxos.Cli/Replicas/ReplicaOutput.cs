using System.Text.Json.Nodes;
using Paxos.Administration.Reporting;
using Paxos.Cli.Commands;
using Paxos.Cli.Output;
using Paxos.Deployment;
using Paxos.Node.Protos;
using Paxos.Primitives.Modes;
using Stage = Paxos.Node.Protos.ReplicaInfo.Types.Stage;

namespace Paxos.Cli.Replicas;

/// <summary>Prints the results of <c>paxosctl replica</c>. In JSON and YAML, each has the whole status.</summary>
internal static class ReplicaOutput
{
    public static void PrintStatus(CommandContext context, ReplicaInfo info) => context.Printer.Print(ToJson(info), output =>
    {
        Table.WriteFacts(output, [.. ToFields(info).Select(field => (field.Name, PrintableText.FromText(field.Value)))]);
        output.WriteLine(ReplicaText.Sentence(info.Sentence));
        if (info.Promotions.Count > 0)
        {
            output.WriteLine();
            var rows = info.Promotions.Select(it => ToRow(it, info));
            Table.Write(output, ["TERM", "BEGAN", "BY", "PRIMARY", "FIRST REVISION", "LINEAGE"], rows);
        }
    });

    public static void PrintPlan(CommandContext context, ReplicaInfo info, string[] steps, params string[] warnings)
    {
        var document = ToJson(info);
        document["plan"] = steps.ToJsonArray();
        var numbered = steps.Select((step, index) => $"  {index + 1}. {step}");
        Print(context, document, [.. SwitchoverText.Rehearsed(info), "The plan:", .. numbered], warnings);
        context.Printer.PrintMessage("Nothing was changed. Add --yes to proceed.");
    }

    public static void PrintResult(CommandContext context, ReplicaInfo info, string[] lines, params string[] warnings) =>
        Print(context, ToJson(info), lines, warnings);

    private static void Print(CommandContext context, JsonObject document, string[] lines, string[] warnings)
    {
        document["warnings"] = warnings.ToJsonArray();
        var text = warnings is [] ? lines : [.. lines, "Warnings:", .. warnings.Select(warning => $"  - {warning}")];
        context.Printer.Print(document, output => Array.ForEach(text, output.WriteLine));
    }

    private static JsonObject ToJson(ReplicaInfo info) => new()
    {
        ["state"] = info.State,
        ["stage"] = info.Stage.ToString(),
        ["healthy"] = info.Healthy,
        ["readOnly"] = info.Stage != Stage.Primary || info.Retired || info.State == nameof(ReplicaCondition.AwaitingPartner),
        ["retired"] = info.Retired,
        ["sentence"] = info.Sentence,
        ["advice"] = info.Advice.ToJsonArray(),
        ["source"] = info.Source,
        ["sourceClusterId"] = info.SourceClusterId == 0 ? null : $"{info.SourceClusterId:x16}",
        ["sourceIsEtcd"] = info.SourceIsEtcd,
        ["partner"] = info.Partner.Length == 0 ? null : info.Partner,
        ["partnerClusterId"] = info.PartnerClusterId == 0 ? null : $"{info.PartnerClusterId:x16}",
        ["revision"] = info.Revision,
        ["sourceRevision"] = info.SourceRevision,
        ["keys"] = info.Keys,
        ["lagMilliseconds"] = info.LagMilliseconds,
        ["currentAt"] = info.CurrentUnixMilliseconds == 0 ? null : TimeText.Of(info.CurrentUnixMilliseconds),
        ["comparedAt"] = info.ComparedUnixMilliseconds == 0 ? null : TimeText.Of(info.ComparedUnixMilliseconds),
        ["comparedRevision"] = info.ComparedRevision,
        ["comparedKeys"] = info.ComparedKeys,
        ["comparingKeys"] = info.ComparingKeys,
        ["resynchronizing"] = info.Resynchronizing,
        ["feeder"] = info.Feeder,
        ["fenceFailure"] = info.FenceFailure,
        ["fenceBlocker"] = info.FenceBlocker,
        ["expectedPauseMilliseconds"] = info.Rehearsal?.PauseMilliseconds,
        ["fenceMillisecondsLeft"] = info.FenceMillisecondsLeft,
        ["supersedes"] = info.Supersedes,
        ["promotionBlocker"] = info.PromotionBlocker,
        ["promotedRevision"] = info.PromotedRevision == 0 ? null : info.PromotedRevision,
        ["ownRevisions"] = info.HasOwnRevisions ? info.OwnRevisions : null,
        ["promotions"] = new JsonArray([.. info.Promotions.Select(ToJson)]),
    };

    private static JsonObject ToJson(PromotionInfo promotion) => new()
    {
        ["term"] = promotion.Term,
        ["date"] = TimeText.Of(promotion.UnixMilliseconds),
        ["kind"] = promotion.Kind,
        ["clusterId"] = $"{promotion.ClusterId:x16}",
        ["previousRevision"] = promotion.PreviousRevision,
        ["firstRevision"] = promotion.FirstRevision,
        ["lineage"] = $"{promotion.Lineage:x16}",
    };

    private static IReadOnlyList<string> ToRow(PromotionInfo promotion, ReplicaInfo info) =>
    [
        $"{promotion.Term}",
        TimeText.Of(promotion.UnixMilliseconds),
        PrintableText.FromText(promotion.Kind),
        $"{promotion.ClusterId:x16}{(promotion.ClusterId == info.ClusterId ? " (this)" : "")}",
        $"{promotion.FirstRevision}",
        $"{promotion.Lineage:x16}",
    ];

    private static IEnumerable<(string Name, string Value)> ToFields(ReplicaInfo info)
    {
        yield return ("STATE", info.State);
        yield return ("KEYS", $"{info.Keys}");
        yield return ("REVISION", $"{info.Revision}");
        if (info is { Stage: Stage.Primary, Partner.Length: > 0 })
        {
            yield return ("PARTNER", info.Partner);
        }

        if (info.Stage == Stage.Primary)
        {
            yield break;
        }

        var identity = $" ({(info.SourceIsEtcd ? "etcd cluster" : "cluster")} {info.SourceClusterId:x16})";
        yield return ("SOURCE", info.SourceClusterId == 0 ? info.Source : info.Source + identity);
        yield return ("SOURCE REVISION", info.SourceRevision == 0 ? "" : $"{info.SourceRevision}");
        yield return ("LAG", ReplicaText.Lag(info));
        if (info.CurrentUnixMilliseconds > 0)
        {
            yield return (info.Stage == Stage.Fenced ? "SEEN FENCED" : "SEEN CURRENT", TimeText.Of(info.CurrentUnixMilliseconds));
        }

        yield return ("LAST COMPARISON", info.ComparedUnixMilliseconds == 0
            ? "none yet"
            : $"{TimeText.Of(info.ComparedUnixMilliseconds)}, equal at revision {info.ComparedRevision}");
        if (info.ComparingKeys > 0)
        {
            yield return ("COMPARING", $"{info.ComparingKeys} of {info.Keys} keys");
        }

        yield return ("FEEDER", info.Feeder);
        if (info.FenceFailure.Length > 0)
        {
            yield return ("LAST FENCE", $"abandoned: {info.FenceFailure}");
        }

        var canFence = info.Rehearsal is null ? "yes" : $"yes ({SwitchoverText.Pause(info)})";
        yield return ("CAN FENCE", DescribeBlocker(info.FenceBlocker, info) ?? canFence);
        yield return ("CAN PROMOTE", DescribeBlocker(info.PromotionBlocker, info) ?? (info.SourceIsEtcd ? "once etcd is stopped" : "yes"));
    }

    // The sentence follows the table, so a blocker does not repeat it.
    private static string? DescribeBlocker(string blocker, ReplicaInfo info) => blocker switch
    {
        "" => null,
        _ when blocker.Contains(info.Sentence, StringComparison.Ordinal) => "no",
        _ => $"no: {blocker}",
    };
}
