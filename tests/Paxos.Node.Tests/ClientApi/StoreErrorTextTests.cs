using Paxos.Node.ClientApi.Requests;
using Paxos.Store;
using Paxos.Store.Engine;

namespace Paxos.Node.Tests.ClientApi;

public sealed class StoreErrorTextTests
{
    [Fact]
    public void Reworded_texts_keep_their_values()
    {
        Assert.StartsWith(
            "The prefix \"app/\" has no capacity for this write within its quota of 7 bytes.",
            StoreErrorText.Of(QuotaCheck.Refuse(new PrefixQuota("app/"u8.ToArray(), 7))),
            StringComparison.Ordinal);
        Assert.Matches(
            @"^The revision to advance to must be from 1 to \d+\. It is 0\.$",
            StoreErrorText.Of(OperationRules.Check(new AdvanceOperation(0))!));
    }
}
