using Paxos.Serving.Health;
using Paxos.Store;

namespace Paxos.Simulator.Health;

/// <summary>
/// Compares what nodes claim with what an owner's own calls meet, while modes change and archives fail (rules J1 and J3). A claim is
/// wrong if the evidence goes on contradicting it for longer than a node needs to notice a change.
/// </summary>
internal sealed class LastingClaimChecker
{
    private const string Writes = "J1: a put";
    private const string Archive = "J3: the archive";
    private const long NoticeMilliseconds = 8_000;

    // Two looks that are far apart may each have met a change.
    private const int ContradictionsMin = 4;

    private readonly World world;
    private readonly Claims claims;
    private readonly Dictionary<(string Node, int Incarnation, string Subject), (long Since, int Count)> contradictions = [];

    public LastingClaimChecker(World world, Claims claims)
    {
        this.world = world;
        this.claims = claims;
        claims.Assessed += ForgetWithdrawnClaims;
    }

    /// <param name="result">What a put at the node has just returned; null for no response.</param>
    public void CheckWrite(SimulatedProcess node, OperationResult? result)
    {
        var isRefused = result is FailedResult { Error: StoreError.ReadOnlyReplica or StoreError.ReplicaUnavailable };
        if (isRefused || result is null or WrittenResult)
        {
            var isRight = claims.Of(node).ServesWrites == result is WrittenResult;
            world.Counters.ModeRefusalsClaimed += isRight && isRefused ? 1 : 0;
            Check(node, Writes, isRight, () => $"gets {result?.ToString() ?? "no response"}");
        }
    }

    /// <param name="isHealthy">Whether the archivers of all learners that run say so.</param>
    public void CheckArchive(SimulatedProcess node, bool isHealthy)
    {
        var isNamed = NamesArchive(claims.Of(node));
        world.Counters.ArchiveProblemsClaimed += isNamed && !isHealthy ? 1 : 0;
        Check(node, Archive, isNamed != isHealthy, () => isHealthy ? "is healthy" : "is not healthy");
    }

    private static bool NamesArchive(Assessment claim) => claim.Problems.Any(problem => problem.Text == "the archive is not healthy");

    // A claim that was withdrawn between two looks has not lasted.
    private void ForgetWithdrawnClaims(SimulatedProcess node, Assessment next)
    {
        if (claims.Of(node).ServesWrites != next.ServesWrites)
        {
            contradictions.Remove((node.Name, node.Incarnation, Writes));
        }

        if (NamesArchive(claims.Of(node)) != NamesArchive(next))
        {
            contradictions.Remove((node.Name, node.Incarnation, Archive));
        }
    }

    private void Check(SimulatedProcess node, string subject, bool isRight, Func<string> describe)
    {
        var key = (node.Name, node.Incarnation, subject);
        if (isRight || !node.IsUp)
        {
            contradictions.Remove(key);
            return;
        }

        var (since, count) = contradictions.GetValueOrDefault(key, (world.Agenda.Now, 0));
        contradictions[key] = (since, count + 1);
        if (count + 1 >= ContradictionsMin && world.Agenda.Now - since > NoticeMilliseconds)
        {
            var said = claims.Of(node);
            throw new ViolationException(
                ClaimChecker.Name,
                $"{subject} {describe()}, but for {world.Agenda.Now - since} ms {node.Name} has said that it is {said.Condition}, "
                + $"the mode is {said.Mode}, and the cluster {said.Cluster.Sentence}");
        }
    }
}
