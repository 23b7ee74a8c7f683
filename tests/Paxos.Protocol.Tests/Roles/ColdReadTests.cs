using Paxos.Consensus.Log;
using Paxos.Primitives;
using Paxos.Protocol.Tests.Store;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Testing.Roles;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>A learner that caches no value, and has memory to load those of one read at a time.</summary>
[Trait("Rule", "M6")]
public sealed class ColdReadTests
{
    private const int Budget = 200;
    private const int ColdKeys = 3;

    private readonly MemoryValueFiles files = new();
    private readonly HashSet<ulong> answered = [];
    private readonly LearnerHarness learner;
    private ulong lastQuery;

    public ColdReadTests()
    {
        var context = RoleFixture.Context("learner1", Role.Learner);
        var options = context.Options with { Values = new() { CacheBytes = 0, QueueBytes = 1_000 } };
        learner = new(context with { ValueFiles = files, Options = options }, Budget);
        learner.Run(0, new KeepValuesApart());
        Apply(Transaction([], [.. Enumerable.Range(0, 50).Select(number => Put($"k{number:D2}", "v"))]));
        for (var number = 0; number < ColdKeys; number++)
        {
            Apply(Put($"cold{number}", new string('v', 2_000)));
        }
    }

    [Fact]
    public void Reads_of_values_on_disk_are_served_while_costly_reads_keep_coming()
    {
        var costly = Transaction([If("k", KeyField.Version, Relation.Greater, 0, "l")], [Range("k00")]);
        var coldReads = Enumerable.Range(0, ColdKeys).Select(number => Ask(Range($"cold{number}"))).ToList();
        Assert.Empty(RunLoop().Intersect(coldReads));

        for (var run = 0; run < 30; run++)
        {
            while (lastQuery - (ulong)answered.Count < 100)
            {
                Ask(costly);
            }

            RunLoop();
            Assert.True(learner.Node.HasPendingWork);
        }

        Assert.Superset(coldReads.ToHashSet(), answered);
    }

    private void Apply(Operation write)
    {
        learner.Do(1, write);
        for (var run = 0; run < 5; run++)
        {
            learner.PassWithLeader(100);
            RunLoop();
        }
    }

    private ulong Ask(Operation read)
    {
        learner.Node.Receive(RoleFixture.ClientNode, new Query(++lastQuery, RequestKind.SerializableRead, RoleFixture.Encoded(read)));
        return lastQuery;
    }

    // The disk's results belong to the next run.
    private List<ulong> RunLoop()
    {
        var effects = learner.Node.TakeEffects();
        foreach (var result in effects.All<ValueWork>().Select(work => work.Run(files)).OfType<Message>())
        {
            learner.Node.ReceiveFromHost(result);
        }

        List<ulong> responses = [.. effects.All<QueryResponse>().Select(response => response.RequestId)];
        answered.UnionWith(responses);
        return responses;
    }
}
