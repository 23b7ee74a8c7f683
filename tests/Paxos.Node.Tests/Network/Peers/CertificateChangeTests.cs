using Paxos.Administration.Tls;
using Paxos.Node.Tests.Processes;
using Paxos.Processes;
using Paxos.Processes.Load;
using Xunit.Abstractions;

namespace Paxos.Node.Tests.Network.Peers;

[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class CertificateChangeTests(ITestOutputHelper output)
{
    [LongFact]
    public async Task All_certificates_are_renewed_and_both_cas_replaced_without_a_restart_or_a_failed_request()
    {
        await using var cluster = Start(new ClusterShape());
        await cluster.UntilReadyAsync();
        var files = cluster.Tls!.Files;
        await using var load = ClientLoad.Start("load", cluster.Clients, writers: 4, readers: 2, TimeSpan.FromMilliseconds(10));
        await load.UntilAcknowledgedAsync(100, TimeSpan.Zero);
        var start = load.Now;
        var ballot = (await cluster.LookAsync(cluster["acceptor1"])).Promised;

        files.Renew(files.Pairs, TlsFolder.DefaultLifetime);
        await UntilTakenAsync(cluster);
        foreach (var authority in files.Authorities)
        {
            foreach (var step in Enum.GetValues<ReplacementStep>())
            {
                files.Replace(authority, step, TlsFolder.DefaultLifetime);
                await UntilTakenAsync(cluster);
                await load.UntilAcknowledgedAsync(100, load.Now);
            }
        }

        // Enough to outlast the five seconds after which a node aborts the connections of a dropped CA.
        await load.UntilAcknowledgedAsync(2_500, load.Now);
        await load.FinishAsync();
        var verdict = await Audit.CheckAsync(load, cluster.Clients[0]);
        output.WriteLine($"{load.Writes.Count} writes, longest pause {Audit.LongestGap(load, start, load.Now)}, "
            + $"ballot {ballot} before and {(await cluster.LookAsync(cluster["acceptor1"])).Promised} after");
        output.WriteLine($"{cluster.Nodes.Sum(node => node.Log.Split(" broke: ").Length - 1)} streams broke");
        Assert.True(verdict.IsLinearizable, verdict.ToString());
        Assert.Empty(load.Recorder.Failures);
        Assert.All(cluster.Of("client"), node => Assert.Contains("Closing an open connection", node.Log, StringComparison.Ordinal));
    }

    [LongFact]
    public async Task A_node_that_keeps_a_certificate_of_the_dropped_ca_is_shut_out_until_it_has_a_new_one()
    {
        await using var cluster = Start(new ClusterShape(Proposers: 1, Learners: 1, Clients: 1));
        await cluster.UntilReadyAsync();
        var files = cluster.Tls!.Files;
        var behind = cluster["acceptor3"];
        var leader = cluster["proposer1"];
        var pair = files.Node(behind.Name);
        var old = pair.Read();
        files.Replace(files.NodesAuthority, ReplacementStep.Trust, TlsFolder.DefaultLifetime);
        await UntilTakenAsync(cluster);
        files.Replace(files.NodesAuthority, ReplacementStep.Issue, TlsFolder.DefaultLifetime);
        await File.WriteAllTextAsync(pair.CertificateFile, old.Certificate);
        await File.WriteAllTextAsync(pair.KeyFile, old.Key);
        await UntilTakenAsync(cluster);
        using var admin = new AcceptorsAdmin(cluster, leader);

        files.Replace(files.NodesAuthority, ReplacementStep.Drop, TlsFolder.DefaultLifetime);

        await cluster.UntilLoggedAsync(leader, "is not accepted as acceptor3");
        await cluster.UntilLoggedAsync(behind, "it may not trust the CA of acceptor3");
        await admin.UntilMissingAsync(behind.Name);
        await cluster.Clients[0].AppendAsync("the others go on");

        files.Renew([pair], TlsFolder.DefaultLifetime);
        await admin.UntilCompleteAsync(0);
    }

    private static async Task UntilTakenAsync(ProcessCluster cluster)
    {
        var files = cluster.Tls!.Files;
        foreach (var node in cluster.Nodes)
        {
            await cluster.UntilAsync($"{node.Name} reports what its files hold", async () =>
                await node.LookAsync() is { } facts && Has(facts, "server", files.Server) && Has(facts, "peer", files.Node(node.Name)));
        }

        static bool Has(NodeFacts facts, string name, PairFiles pair) => facts.FingerprintsOf(name) is var (own, trusted)
            && own == pair.Facts.Fingerprint && trusted.ToHashSet().SetEquals(pair.Authority.Trusted.Select(ca => ca.Fingerprint));
    }

    private static ProcessCluster Start(ClusterShape shape)
    {
        var cluster = new ProcessCluster(NodeUnderTest.Path, shape, hasTls: true, "journalSegmentMebibytes: 4", "clientCertAuth: true");
        cluster.StartMissing();
        return cluster;
    }
}
