using Grpc.Core;
using Paxos.Consensus.Messages;
using Paxos.Node.ClientApi.Reconfiguring;
using Paxos.Node.Protos;

namespace Paxos.Node.Tests.ClientApi;

public sealed class AcceptorsMappingTests
{
    [Theory]
    [InlineData("")]
    [InlineData("Acceptor4")]
    [InlineData("a4=10.0.0.4:7000")]
    [InlineData("a4\n")]
    public void What_cannot_be_a_name_is_quoted(string name)
    {
        AssertInvalid($"One is \"{name}\"", new ChangeAcceptorsRequest { Names = { "a1", name } });
        AssertInvalid($"One is \"{name}\"", new ChangeAcceptorsRequest { Names = { "a1" }, Replace = { name } });
    }

    [Fact]
    public void A_name_too_long_for_a_status_is_only_measured() =>
        AssertInvalid("One has 100000 characters", new ChangeAcceptorsRequest { Names = { new string('a', 100_000) } });

    [Fact]
    public void At_most_64_acceptors_are_named()
    {
        var request = new ChangeAcceptorsRequest { Names = { Enumerable.Range(1, 64).Select(number => $"a{number}") } };
        Assert.Equal(request.Names, AcceptorsMapping.ToRequest(request).Names);

        request.Names.Add("a65");
        AssertInvalid("at most 64 acceptors, and this call names 65", request);
    }

    [Theory]
    [InlineData(0, "http://h:2")]
    [InlineData(1, "http://h:2")]
    [InlineData(2)]
    [InlineData(2, "h:2")]
    [InlineData(2, "http://h")]
    [InlineData(2, "http://h:65536")]
    [InlineData(2, "http://h:2/path")]
    [InlineData(2, "http://h:2", "ftp://h:3")]
    public void An_expected_member_needs_an_id_of_its_own_and_addresses(ulong id, params string[] urls)
    {
        var list = new ExpectedMemberList { Version = 1 };
        list.Members.Add([new() { Id = 1, PeerUrls = { "https://[::1]:1/" } }, new() { Id = id, PeerUrls = { urls } }]);

        AssertInvalid($"Correct the member {id}.", () => AcceptorsMapping.ToRequest(list));
    }

    // They are converted by their numbers.
    [Fact]
    public void Phases_and_standings_keep_their_names_on_the_wire()
    {
        Assert.All(Enum.GetValues<ChangePhase>(), phase => Assert.Equal($"{phase}", $"{(AcceptorsPhase)phase}"));
        Assert.All(Enum.GetValues<DiskStanding>(), standing => Assert.Equal($"{standing}", $"{(AcceptorStanding)standing}"));
    }

    private static void AssertInvalid(string words, ChangeAcceptorsRequest request) =>
        AssertInvalid(words, () => AcceptorsMapping.ToRequest(request));

    private static void AssertInvalid(string words, Func<object> map)
    {
        var failure = Assert.Throws<RpcException>(map);
        Assert.Equal((StatusCode.InvalidArgument, ChangeRule.ValidNames), (failure.StatusCode, AcceptorsMapping.FindRule(failure)));
        Assert.Contains(words, failure.Status.Detail, StringComparison.Ordinal);
    }
}
