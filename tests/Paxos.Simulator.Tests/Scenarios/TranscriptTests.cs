using System.Text;
using Paxos.Consensus.Gossip;
using Paxos.Consensus.Messages;
using Paxos.Primitives;
using Paxos.Serving.Messages;
using Paxos.Serving.Roles;

namespace Paxos.Simulator.Tests.Scenarios;

/// <summary>
/// Whole interactions as text, one file each: who says what to whom, in order. They are documentation that cannot go stale.
/// </summary>
public sealed class TranscriptTests
{
    private static readonly Topology Small = Topology.Apart(proposers: 2, acceptors: 3, learners: 2, clients: 1);

    // The answer comes to the client node from a learner that applied the write, not from the leader.
    [Fact]
    public void A_write()
    {
        using var cluster = ScenarioCluster.Running(Small);
        cluster.Run(500);

        var transcript = Record(cluster, () =>
        {
            var write = cluster.Write("second");
            cluster.RunUntil(() => cluster.IsDone(write), "the write is answered");
        });

        Golden.Check("Paxos.Simulator.Tests/Scenarios/write.txt", transcript);
    }

    [Fact]
    public void A_linearizable_read()
    {
        using var cluster = ScenarioCluster.Running(Small);
        cluster.Run(500);

        var transcript = Record(cluster, () =>
        {
            var read = cluster.ReadAll();
            cluster.RunUntil(() => cluster.IsDone(read), "the read is answered");
        });

        Golden.Check("Paxos.Simulator.Tests/Scenarios/read.txt", transcript);
    }

    [Fact]
    public void The_leader_dies()
    {
        using var cluster = ScenarioCluster.Running(Small);
        cluster.World.Faults = cluster.World.Faults with { LinkLossNoticed = 1 };
        cluster.Run(500);

        var transcript = Record(cluster, () =>
        {
            cluster.World.Find(cluster.Leaders().Single())!.Crash();
            var write = cluster.Write("second");
            cluster.RunUntil(() => cluster.IsDone(write), "the next leader answers");
        });

        Golden.Check("Paxos.Simulator.Tests/Scenarios/leader-dies.txt", transcript);
    }

    [Fact]
    public void A_cluster_forms()
    {
        // While acceptors listen for learners, the first round of requests only repeats.
        using var cluster = new ScenarioCluster(
            Topology.Apart(proposers: 1, acceptors: 3, learners: 1, clients: 1), options: new() { LearnerWaitMilliseconds = 1_000 });

        var transcript = Record(cluster, () =>
        {
            cluster.World.StartAll();
            var write = cluster.Write("first");
            cluster.RunUntil(() => cluster.IsDone(write), "the first write is answered");
        });

        Golden.Check("Paxos.Simulator.Tests/Scenarios/forming.txt", transcript);
    }

    // The emptied learner asks the others' logs and the acceptors first; what was trimmed comes as a snapshot, the rest as log.
    [Fact]
    public void A_learner_catches_up_by_snapshot()
    {
        using var cluster = TrimmingScenarios.Emptied();

        var transcript = Record(cluster, () =>
        {
            cluster.World.Find("learner2")!.Start();
            cluster.RunUntil(
                () => cluster.Node<Learner>("learner2").AppliedTo == cluster.World.Checkers.Log.Prefix, "learner2 has everything");
        });

        Golden.Check("Paxos.Simulator.Tests/Scenarios/catch-up-by-snapshot.txt", transcript);
    }

    // Heartbeats are left out; a run of equal lines is written once with its count.
    private static string Record(ScenarioCluster cluster, Action interaction)
    {
        var lines = new List<(string Text, int Count)>();
        cluster.Lose(envelope =>
        {
            if (Describe(envelope.Message) is { } details)
            {
                var text = $"{envelope.From.Name,-10} -> {envelope.To.Name,-10} {envelope.Message.GetType().Name,-20} {details}".TrimEnd();
                var isRepeated = lines.Count > 0 && lines[^1].Text == text;
                var count = isRepeated ? lines[^1].Count + 1 : 1;
                if (isRepeated)
                {
                    lines.RemoveAt(lines.Count - 1);
                }

                lines.Add((text, count));
            }

            return false;
        });
        interaction();

        var transcript = new StringBuilder();
        foreach (var (text, count) in lines)
        {
            transcript.Append(text).Append(count > 1 ? $"   (x {count})" : string.Empty).Append('\n');
        }

        return transcript.ToString();
    }

    // Null for what repeats all the time and says nothing new.
    private static string? Describe(Message message) => message switch
    {
        GossipMessage or Heartbeat or SubscribeRequest or SubscribeResponse or ProgressReport or ProgressRequest => null,
        SnapshotStatusRequest or SnapshotStatusResponse or StateReport => null,
        FetchRequest fetch => $"slots {fetch.Slots}",
        FetchResponse fetched => $"{fetched.Batches.Count} batches from slot {fetched.First}",
        VotesRequest read => $"slots {read.Slots}",
        VotesResponse read => $"{read.Votes.Count} votes, trimmed to {read.TrimmedTo}",
        OfferRequest ask => $"above slot {ask.Above}",
        ChunkRequest ask => $"snapshot of slot {ask.Snapshot.Slot}, chunk {ask.Index}",
        ChunkResponse reported => $"snapshot of slot {reported.Snapshot.Slot}, chunk {reported.Index}",
        Learn { Batches.Count: 0 } learn => $"chosen to {learn.ChosenTo}",
        Learn { Batches.Count: > 1 } learn => $"slot {learn.First}, {learn.Batches.Count} batches, chosen to {learn.ChosenTo}",
        Learn learn => $"slot {learn.First}, 1 batch, chosen to {learn.ChosenTo}",
        IdentityResponse reported => $"{reported.State}",
        PreElectionResponse reported => $"{(reported.Granted ? "granted" : "refused")}, promised round {reported.Promised.Round}",
        Prepare prepare => $"round {prepare.Ballot.Round} from slot {prepare.From}",
        Promise promise => $"round {promise.Ballot.Round}, {promise.Votes.Count} votes, chosen to {promise.ChosenTo}",
        Accept accept => $"round {accept.Ballot.Round} slot {accept.First}",
        Accepted accepted => $"round {accepted.Ballot.Round} slot {accepted.Slots.First}",
        Submit submit => $"{string.Join(", ", submit.Commands.Select(command => command.GetType().Name))}",
        CommandResponses answered => $"{answered.Responses.Count} of session {answered.Responses[0].Key.Session}",
        ReadIndexResponse reported => $"slot {reported.Slot}",
        _ => string.Empty,
    };
}
