using Paxos.Replication;

namespace Paxos.Protocol.Tests.Replicating;

public sealed class EtcdMembersTests
{
    [Theory]
    [InlineData("http://a:1/", "http://a:1 http://b:1", "http://a:1,http://b:1")]
    [InlineData("http://a:1,http://b:1", "http://b:1 http://c:1", "http://b:1,http://c:1")]
    [InlineData("http://a:1,http://b:1", "http://b:1 http://a:1", null)]
    [InlineData("http://tunnel:1", "http://a:1 http://b:1", null)]
    [InlineData("https://a:1", "https://a:1 http://b:1", null)]
    public void New_members_are_followed_but_not_past_a_proxy_or_without_tls(string present, string advertised, string? expected) =>
        Assert.Equal(expected, EtcdMembers.Follow(present, [.. advertised.Split(' ').Select(url => new SourceMember(1, [url]))]));
}
