namespace Paxos.Swarm.Tests;

public sealed class ImageNameTests
{
    private const string Digest = "@sha256:1111";

    [Theory]
    [InlineData("paxos-node:0.1.0", "paxos-node:0.1.0", true)]
    [InlineData($"paxos-node:0.1.0{Digest}", "paxos-node:0.1.0", true)]
    [InlineData($"paxos-node:0.1.0{Digest}", $"paxos-node:0.1.0{Digest}", true)]
    [InlineData($"docker.io/library/paxos-node:0.1.0{Digest}", "paxos-node:0.1.0", true)]
    [InlineData("docker.io/team/paxos-node:0.1.0", "team/paxos-node:0.1.0", true)]
    [InlineData("paxos-node:latest", "paxos-node", true)]
    [InlineData("localhost:5000/paxos-node", "localhost:5000/paxos-node:latest", true)]
    [InlineData("sha256:1111", "sha256:1111", true)]
    [InlineData("paxos-node:0.1.0", $"paxos-node:0.1.0{Digest}", false)]
    [InlineData("paxos-node:0.1.0@sha256:2222", $"paxos-node:0.1.0{Digest}", false)]
    [InlineData("paxos-node:0.1.0", "paxos-node:0.5.0", false)]
    [InlineData("localhost:5000/paxos-node:0.1.0", "paxos-node:0.1.0", false)]
    [InlineData("sha256:1111", "paxos-node:0.1.0", false)]
    public void What_runs_is_what_is_wanted_with_or_without_the_digest_that_Docker_adds(string running, string wanted, bool expected) =>
        Assert.Equal(expected, ImageName.IsSame(running, wanted));

    [Theory]
    [InlineData("paxos-node:0.1.0", "0.1.0")]
    [InlineData($"localhost:5000/paxos-node:0.1.0{Digest}", "0.1.0")]
    [InlineData("localhost:5000/paxos-node", null)]
    [InlineData("sha256:1111", null)]
    public void A_tag_is_no_port_and_no_id(string image, string? expected) => Assert.Equal(expected, ImageName.Tag(image));
}
