using Xunit.Abstractions;

namespace Paxos.Node.Tests.Processes.SmallRequests;

/// <summary>The kinds of small requests that the seed deals, each from a thousand callers at once. A long run has all kinds.</summary>
[Collection(ProcessCollection.Name)]
[Trait("Area", "node")]
public sealed class DrawnLoadTests(ITestOutputHelper output)
{
    private const int Hands = 6;

    public static TheoryData<Layout, int> FurtherHands
    {
        get
        {
            var rows = new TheoryData<Layout, int>();
            for (var hand = 1; hand < Hands; hand++)
            {
                rows.Add(Layout.Combined, hand);
                rows.Add(Layout.Separate, hand);
            }

            return rows;
        }
    }

    [Theory]
    [InlineData(Layout.Combined, 0)]
    [InlineData(Layout.Separate, 0)]
    public Task Nodes_serve_a_thousand_callers_of_some_kinds(Layout layout, int hand) =>
        new Trial(layout, TestRun.Seeds(Hands + 1)[hand + 1], output).RunAsync(Phase.Deal(TestRun.Seed, hand, Hands));

    [LongTheory]
    [MemberData(nameof(FurtherHands))]
    public Task Nodes_serve_a_thousand_callers_of_the_other_kinds(Layout layout, int hand) =>
        Nodes_serve_a_thousand_callers_of_some_kinds(layout, hand);
}
