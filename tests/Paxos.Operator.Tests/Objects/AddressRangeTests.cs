using Paxos.ControlPlane;
using Paxos.ControlPlane.Client;
using Paxos.Deployment;
using Paxos.Operator.Planning.Objects;
using Paxos.Operator.Tests.Api;

namespace Paxos.Operator.Tests.Objects;

public sealed class AddressRangeTests
{
    [Theory]
    [InlineData("10.0.0.5/24", "10.0.0.0/24")]
    [InlineData("10.0.255.5/17", "10.0.128.0/17")]
    [InlineData("10.0.0.5/32", "10.0.0.5/32")]
    [InlineData("1.2.3.4/0", "0.0.0.0/0")]
    [InlineData("010.0.0.0/08", "10.0.0.0/8")]
    [InlineData("FD00:0::1/64", "fd00::/64")]
    [InlineData("::ffff:10.0.0.5/120", "10.0.0.0/24")]
    [InlineData("10.1/8", "10.1/8")]
    [InlineData("10.0.0.256/8", "10.0.0.256/8")]
    [InlineData("10.0.0.5/33", "10.0.0.5/33")]
    public void A_range_keeps_its_addresses_and_text_that_is_none_stays(string given, string normal) =>
        Assert.Equal(normal, AddressRanges.Normalize(given));

    [Fact]
    [Trait("Area", "kubernetes")]
    public async Task A_server_that_validates_ranges_strictly_accepts_the_objects_of_a_spec_with_host_bits()
    {
        await using var kubernetes = await LocalKubernetes.StartWithFeatureAsync("StrictIPCIDRValidation");
        var api = await kubernetes.CreateNamespaceAsync();
        var cluster = Samples.Valid("""
            apiVersion: paxos.dev/v1alpha1
            kind: PaxosCluster
            metadata: {name: paxos}
            spec:
              version: "0.9.0"
              image: {repository: paxos-node}
              acceptors: {storage: {size: 10Gi}}
              clients: {service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.5/24]}}
              networkPolicy: {enabled: true, clientsFrom: [{ipBlock: {cidr: 10.0.0.5/24, except: [10.0.0.77/28]}}]}
            """);
        var objects = DesiredObjects.Build(cluster)
            .Select(one => (one, Text: ObjectJson.Serialize(one).ToJsonString()))
            .Where(it => it.Text.Contains("10.0.0.0/24", StringComparison.Ordinal))
            .ToList();

        Assert.Equal(["Service", "NetworkPolicy"], objects.Select(it => it.one.Kind));
        foreach (var (one, text) in objects)
        {
            var kind = one.Kind == "Service" ? Kind.Service : new(one.ApiVersion, "networkpolicies");
            var asGiven = text.Replace("10.0.0.0/24", "10.0.0.5/24", StringComparison.Ordinal);
            var refusal = await Assert.ThrowsAsync<HttpRequestException>(() => api.CreateAsync(kind, asGiven));
            Assert.Contains("must not have bits set beyond the prefix length", refusal.Message, StringComparison.Ordinal);
            await api.CreateAsync(kind, text);
        }
    }
}
