using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Paxos.Chaos.Faults;
using Paxos.Processes;

namespace Paxos.Chaos.Claims;

/// <summary>Compares what real nodes claim with the truth, which it finds by trying.</summary>
/// <param name="running">The nodes that can be asked.</param>
/// <param name="fault">The only fault; null for none.</param>
internal sealed partial class ClaimChecker(IReadOnlyList<ClusterNode> running, Fault? fault)
{
    private const int Rounds = 2;

    private readonly Dictionary<ClusterNode, JsonObject> statuses = [];

    /// <summary>The boldest claim of a node that says the cluster takes writes.</summary>
    public int MayFail => statuses.Values.Where(it => Says(it, "servesWrites")).Max(it => (int?)it["service"]!["mayFail"]) ?? 0;

    public IEnumerable<string> Summaries => statuses.Values.Select(SummaryOf).Distinct();

    /// <returns>The claims that are wrong.</returns>
    public async Task<List<string>> CheckAsync(ProcessCluster cluster)
    {
        // The claims are read first, because the calls are evidence too.
        foreach (var node in running)
        {
            statuses[node] = (await cluster.LookAsync(node)).Document;
        }

        var service = await Task.WhenAll(running.Where(node => node.Holds("client")).Select(CheckServiceAsync));
        return [.. service.SelectMany(wrong => wrong), .. running.SelectMany(CheckBlame)];
    }

    private static bool Says(JsonObject status, string claim) => (bool)status["health"]![claim]!;

    private static string SummaryOf(JsonObject status) => (string)status["service"]!["sentence"]!;

    // Null where only some calls succeed, so that either claim is right.
    private static async Task<bool?> TryAsync(ClientProbes probes, string method)
    {
        var successes = 0;
        for (var round = 0; round < Rounds; round++)
        {
            successes += (await probes.CallAsync(method)).IsOk ? 1 : 0;
        }

        return successes is 0 or Rounds ? successes > 0 : null;
    }

    private async Task<IEnumerable<string>> CheckServiceAsync(ClusterNode node)
    {
        using var probes = new ClientProbes(node);
        var routing = await probes.ReadRoutingAsync();
        var isWritable = await probes.PassesAsync("/readyz/writable");
        var truths = await Task.WhenAll(TryAsync(probes, "range"), TryAsync(probes, "put"));
        var (reads, writes) = (truths[0], truths[1]);

        // A cluster whose disks take no writes keeps its endpoints.
        var isNeeded = fault is HungDiskFault ? reads : reads & writes;
        if (fault is NetworkFault && IsStruck(node.Name) && isNeeded == true)
        {
            // It serves by a detour, but its other roles may not do their part.
            routing.Remove("/readyz");
        }

        (string Name, bool Claim, bool? Truth)[] claims =
        [
            ("servesReads", Says(statuses[node], "servesReads"), reads),
            ("servesWrites", Says(statuses[node], "servesWrites"), writes),
            ("/readyz/writable", isWritable, writes),
            ("/livez", await probes.PassesAsync("/livez"), true),
            .. routing.Select(surface => (surface.Key, surface.Value, isNeeded)),
        ];
        return claims.Where(it => it.Truth == !it.Claim)
            .Select(it => $"{it.Name} of {node.Name} is {it.Claim}, but reads work: {reads}, and writes: {writes}");
    }

    private IEnumerable<string> CheckBlame(ClusterNode observer) => Advice().Matches(SummaryOf(statuses[observer]))
        .Where(advice => !IsRight(advice.Groups["step"].Value, [.. advice.Groups["name"].Captures.Select(name => name.Value)], observer))
        .Select(advice => $"{observer.Name} says \"{advice.Value}\", where there is no such fault");

    private bool IsRight(string step, List<string> names, ClusterNode observer) => step switch
    {
        "link between" => fault is NetworkFault && names.Exists(IsStruck),
        "stalled disk of" => fault is HungDiskFault && names.TrueForAll(IsStruck),

        // A node that is cut off cannot tell that from the death of the others.
        _ => names.TrueForAll(IsStruck) || (fault is NetworkFault && IsStruck(observer.Name)),
    };

    private bool IsStruck(string name) => fault?.Targets.Any(target => target.Node.Name == name) == true;

    [GeneratedRegex(@"(?<step>start|link between|stalled disk of)((,| and| or)? (?<name>[a-z]+\d)( \(.*?\))?)+")]
    private static partial Regex Advice();
}
