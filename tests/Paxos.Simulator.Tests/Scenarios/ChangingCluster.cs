using Paxos.Consensus.Log;
using Paxos.Consensus.Messages;
using Paxos.Consensus.Roles;
using Paxos.Primitives;
using Paxos.Serving;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>The steps of scenarios in which the acceptors change.</summary>
internal static class ChangingCluster
{
    public const string First = "acceptor1,acceptor2,acceptor3";
    public const string Spares = "spare1,spare2,spare3";

    /// <summary>A cluster that has stored "first", with three blank acceptors that its leader knows.</summary>
    public static ScenarioCluster Start(int acceptors = 3, int replaceAfter = 0)
    {
        var cluster = ScenarioCluster.Running(
            Topology.Apart(2, acceptors, 2, 1).WithSpares(3), options: new ProtocolOptions { ReplaceAfterMilliseconds = replaceAfter });
        cluster.RunUntil(() => cluster.Report()?.Disks.Count == acceptors + 3, "the leader knows the spares");
        return cluster;
    }

    /// <summary>The leader with the highest ballot, or null.</summary>
    public static Proposer? Leader(this ScenarioCluster cluster) =>
        cluster.Leaders().Select(cluster.Node<Proposer>).MaxBy(leader => leader.HighestBallot);

    public static AcceptorsReport? Report(this ScenarioCluster cluster) => cluster.Leader()?.Acceptors;

    /// <summary>Asks the leader for a change; the names are separated by commas.</summary>
    public static ChangeRefusal? Ask(this ScenarioCluster cluster, string names, string replaced = "", bool isDryRun = false) =>
        cluster.Ask(new AcceptorChangeRequest(1, cluster.Report()!.Newest.Epoch, Split(names), Split(replaced), isDryRun));

    public static ChangeRefusal? Ask(this ScenarioCluster cluster, AcceptorsRequest request)
    {
        AcceptorsResponse? response = null;
        void OnSending(Envelope envelope) => response ??= envelope.Message as AcceptorsResponse;
        cluster.World.Sending += OnSending;
        cluster.World.Find(cluster.Leader()!.Id.Name)!.Tell(Role.Proposer, request);
        cluster.RunUntil(() => response is not null, "the leader answers");
        cluster.World.Sending -= OnSending;
        return response!.Refusal;
    }

    /// <summary>Makes a whole change.</summary>
    public static void Change(this ScenarioCluster cluster, string names, string replaced = "")
    {
        var epoch = cluster.Report()!.Newest.Epoch + 1;
        Assert.Null(cluster.Ask(names, replaced));
        cluster.RunTo(epoch, ChangePhase.Complete);
    }

    public static void RunTo(this ScenarioCluster cluster, uint epoch, ChangePhase phase) => cluster.RunUntil(
        () => cluster.Report() is { } report && report.Newest.Epoch == epoch && report.Phase == phase, $"epoch {epoch} is {phase}");

    /// <summary>Cuts the power of processes.</summary>
    public static void Stop(this ScenarioCluster cluster, string names) =>
        Array.ForEach(Split(names), name => cluster.World.Find(name)!.Crash());

    /// <summary>Starts an acceptor with its other disk, which is blank the first time.</summary>
    public static void ExchangeDisk(this ScenarioCluster cluster, string name)
    {
        cluster.Stop(name);
        cluster.World.Find(name)!.DiskOf(Role.Acceptor).Exchange();
        cluster.World.Find(name)!.Start();
    }

    public static void AwaitBlank(this ScenarioCluster cluster, string name) => cluster.RunUntil(
        () => cluster.Report()?.Disks.Any(disk => disk.Name == name && disk.Standing == DiskStanding.Blank) == true, $"{name} is blank");

    public static void Store(this ScenarioCluster cluster, string value)
    {
        var write = cluster.Write(value);
        cluster.RunUntil(() => cluster.IsDone(write), $"'{value}' is stored");
    }

    public static IReadOnlyList<string> Values(this ScenarioCluster cluster)
    {
        var read = cluster.ReadAll();
        cluster.RunUntil(() => cluster.IsDone(read), "a read is answered");
        return cluster.ValuesOf(read);
    }

    public static string Names(this Configuration configuration) => string.Join(',', configuration.Acceptors.Select(it => it.Name));

    private static string[] Split(string names) => names.Split(',', StringSplitOptions.RemoveEmptyEntries);
}
