using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Definition;

/// <summary>The API server lets a larger size be reverted while the claim is smaller.</summary>
[Trait("Area", "kubernetes")]
public sealed class StorageChangeTests
{
    private const string Name = "orders";

    [Theory]
    [InlineData("20Gi", null, "10Gi", false)]
    [InlineData("20Gi", "10Gi", "10Gi", true)]
    [InlineData("20Gi", "10Gi", "15Gi", true)]
    [InlineData("20Gi", "10Gi", "9Gi", false)]
    [InlineData("20Gi", "20Gi", "10Gi", false)]
    [InlineData("15Gi", "20Gi", "15Gi", true)]
    public async Task A_growth_that_was_refused_can_be_taken_back_to_what_the_claims_have(
        string before, string? claimed, string now, bool isTaken)
    {
        var api = await (await SharedKubernetes.GetAsync()).CreateNamespaceAsync();
        await ApplyAsync(before);
        if (claimed is not null)
        {
            await api.MergeAsync(Kind.Cluster, $"{Name}/status", $$"""{"status": {"acceptors": {"claimed": "{{claimed}}"} } }""");
        }

        var failure = await Record.ExceptionAsync(() => ApplyAsync(now));

        Assert.True(
            isTaken ? failure is null : failure?.Message.Contains("(rule storage-grows)", StringComparison.Ordinal), failure?.Message);

        Task ApplyAsync(string size) => api.ApplyAsync(Kind.Cluster, Name, Samples.With($"acceptors: {{storage: {{size: {size}}}}}"));
    }
}
