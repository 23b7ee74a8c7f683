namespace Paxos.Etcd.Tests.Replicas;

public sealed class ReplicaDurabilityTests : ReplicaOfEtcd
{
    [LongFact]
    public async Task A_replica_resumes_from_its_snapshot_even_without_the_setting()
    {
        Replica.Variables["PAXOS_SNAPSHOT_MEBIBYTES"] = "1";
        await Replica.ReplicateAsync(Source);
        await FillAsync(mebibytes: 4);
        var node = Replica.Cluster.Nodes[0];
        await Replica.Cluster.UntilAsync("there is a snapshot", async () => (await node.LookAsync())?.SnapshotSlot > 0);
        await Replica.KillAsync();
        await Source.RunAsync("del large/ --prefix", "put colour blue");

        Replica.Variables.Remove("PAXOS_REPLICA_OF");
        await Replica.StartAsync();

        await Replica.AssertRefusesAsync("put colour red", "read-only replica");
        await Replica.AssertEqualsAsync(Source);
    }

    [LongFact]
    public async Task The_archive_of_a_replica_restores_an_earlier_state_of_etcd_as_a_writable_cluster()
    {
        var archive = Directory.CreateDirectory($"{Source.Folder}/archive").FullName;
        Replica.Variables["PAXOS_ARCHIVE"] = archive;
        await Replica.ReplicateAsync(Source);
        await Replica.RunAsync("backup now --wait");
        await Source.RunAsync("put colour blue", $"put held 1 --lease {await Source.GrantAsync(600)}");
        var wanted = await Source.DumpAsync();
        await Source.RunAsync("del colour");
        await Replica.AssertEqualsAsync(Source);
        await Replica.RunAsync("backup now --wait", "backup verify");
        Assert.Matches("(?is)put.*del", await Replica.RunAsync("history colour"));

        await using var restored = new PaxosSite();
        restored.Variables["PAXOS_RESTORE_FROM"] = $"{archive}#revision=4";
        restored.Variables["PAXOS_BUMP_REVISION"] = "0";
        await restored.StartAsync();

        Assert.Equal(wanted, await restored.DumpAsync());
        await restored.RunAsync("put colour red");
    }
}
