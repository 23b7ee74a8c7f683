using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;
using Paxos.Store.Engine;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Replicating;

/// <summary>The progress of a copy whose reads of the source fail, or are too large.</summary>
public sealed class InitialCopyTests
{
    private const int Keys = 300;
    private const ulong SourceId = 2;

    private static readonly FeederOptions Options = new("node", "source") { HistoryRevisions = 0 };

    private readonly KeyValueStore source = new();

    public InitialCopyTests()
    {
        for (var key = 0; key < Keys; key++)
        {
            source.Apply(Put($"{key:000}", "value"));
        }
    }

    private SourceProbe Probe => new(SourceId, source.Revision, SourceKind.Paxos, "source");

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public void A_copy_ends_although_every_few_reads_fail(int failsEvery)
    {
        var own = new KeyValueStore();
        var context = new FeederContext(Options with { PageKeys = 4 }) { ClusterId = 1 };
        own.Apply(new StartReplica("source"));
        context.Observe((ReplicaResult)own.Apply(new ClaimFeeder("node", own.Replica.Epoch)));
        context.Tenure = new Tenure(context) { Probe = Probe };
        context.Tenure.Report = new() { Kind = SourceKind.Paxos };
        var stream = new ChangeStream(context);

        for (var reads = 0; own.Replica.Stage == ReplicaStage.Copying && reads < Keys;)
        {
            switch (stream.Next())
            {
                case StoreCall call:
                    call.Outcome = call.Operation is ReplicaQuery ? own.Read(call.Operation) : own.Apply(call.Operation);
                    break;
                case ProbeSource probe:
                    probe.Result = Probe;
                    break;
                case ReadSourceRange read when ++reads % failsEvery == 0:
                    read.Failure = new(ReplicaCondition.SourceUnreachable, "no response in time");
                    break;
                case ReadSourceRange read:
                    read.Result = Read(read);
                    break;
            }
        }

        Assert.Equal((ReplicaStage.Replaying, Keys), (own.Replica.Stage, own.KeyCount));
    }

    [Fact]
    public void After_a_page_that_was_too_large_most_reads_still_succeed()
    {
        var whole = new ReadSourceRange(new(Entries.FirstKey, KeyRange.Unbounded), source.Revision, Limit: 16);
        var pages = new List<SourcePage>();

        for (var pager = new SourcePager(Options, whole, new SourceSizes(Options, source.Revision)); !pager.IsDone;)
        {
            var read = pager.Next();
            pages.Add(read.Result = read.Limit > 7 ? new([], More: false) { IsTooLarge = true } : Read(read));
            pager.TryAdvance(read);
        }

        Assert.Equal(Keys, pages.Sum(page => page.Keys.Count));
        Assert.InRange(pages.Count(page => page.IsTooLarge), 1, pages.Count / 3);
    }

    private SourcePage Read(ReadSourceRange read)
    {
        var page = (RangeResult)source.Read(new RangeOperation(read.Range.From, read.Range.RangeEnd, read.Limit, read.Revision, 0));
        return new(page.KeyValues, page.More);
    }
}
