using Paxos.Consensus.Messages;
using Paxos.Protocol.Tests.Store;
using Paxos.Serving.Messages;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Testing.Roles;
using static Paxos.Protocol.Tests.Store.UserSamples;
using static Paxos.Testing.Roles.RoleFixture;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Protocol.Tests.Roles;

/// <summary>Watches and serializable reads while rights change. The user ann may read the key a.</summary>
[Trait("Rule", "U1")]
public sealed class LearnerAccessTests
{
    // The access version once authentication is enabled.
    private const long Enabled = 15;

    private static readonly Operation Revoke = new RevokePermissionOperation("app", Keys("a")).By(Root);
    private static readonly ChangesOperation Watch = Changes("a", "", from: 2) with { KnownAccessVersion = Enabled };

    private readonly LearnerHarness learner = new();
    private ulong lastRequest;

    public LearnerAccessTests() => learner.Do(1, [.. AddUsers, Grant(KeyAccess.Read, "a")]);

    [Fact]
    public void Equal_watches_are_each_answered_by_the_rights_of_their_own_caller()
    {
        learner.Do(2, Enable);
        Ask(RequestKind.Watch, Watch.By(Root), Watch.By(Ann), Watch.By(Root));
        Assert.Empty(Results());

        learner.Do(3, Revoke, Put("a", "1").By(Root));

        const string changed = "changes 2 next=3.0: a=1@2(2,1)";
        Assert.Equal([changed, "failed PermissionDenied", changed], Results().Select(Line));
    }

    [Fact]
    public void Idle_watch_ends_with_its_right()
    {
        learner.Do(2, Enable);
        Ask(RequestKind.Watch, Watch.By(Ann));

        learner.Do(3, Revoke);

        Assert.Equal(["failed PermissionDenied"], Results().Select(Line));
        Assert.Equal(0, learner.Node.WatchCount);
    }

    [Fact]
    public void Watch_without_a_caller_ends_when_authentication_is_enabled()
    {
        Ask(RequestKind.Watch, Changes("a", "", from: 2));
        learner.Do(2, new AddRoleOperation("other"));
        Assert.Empty(Results());

        learner.Do(3, Enable);

        Assert.Equal(["failed NoCaller"], Results().Select(Line));
    }

    [Fact]
    public void Watch_of_a_node_is_answered_when_users_have_changed_and_always_says_their_version()
    {
        learner.Do(2, Enable);
        Ask(RequestKind.Watch, (Watch with { KnownAccessVersion = 0 }).By(Caller.Node), Watch.By(Caller.Node));
        Assert.Equal(Enabled, Version());

        learner.Do(3, Revoke);
        Assert.Equal(Enabled + 2, Version());

        Ask(RequestKind.Watch, (Watch with { KnownAccessVersion = Enabled + 2 }).By(Caller.Node));
        Assert.Empty(Results());
        learner.Pass(500);
        Assert.Equal(Enabled + 2, Version());

        long Version() => Assert.IsType<ChangesResult>(Assert.Single(Results())).AccessVersion;
    }

    [Fact]
    public void Serializable_read_waits_for_a_revocation_that_the_learner_lacks()
    {
        learner.Do(2, Enable);

        AssertDeniedAfter(Revoke, Range("a"), Watch, new AuthorizeOperation(Right.Read, Keys("a")));
    }

    [Fact]
    public void Serializable_read_waits_at_a_learner_that_has_not_seen_authentication_enabled() =>
        AssertDeniedAfter(Enable, Range("b"), new AuthorizeOperation(Right.Root), new ExportAccessOperation(0));

    [Fact]
    public void What_diagnoses_a_cluster_needs_no_quorum()
    {
        learner.Do(2, Enable);

        Ask(RequestKind.SerializableRead, new StatisticsOperation().By(Ann), new AuthorizeOperation(Right.AnyUser).By(Ann));
        Ask(RequestKind.SerializableRead, new AuthorizeOperation(Right.Root).By(Root), new SecretsOperation("").By(Caller.Node));

        Assert.Equal(4, Results().Count(result => result is not FailedResult));
    }

    private void AssertDeniedAfter(Operation missed, params Operation[] reads)
    {
        Ask(RequestKind.SerializableRead, reads.Select(read => read.By(Ann)));
        var request = Assert.Single(learner.Node.Sent<ReadIndexRequest>());
        learner.Node.Receive(Leader, new ReadIndexResponse(request.Nonce, learner.Node.AppliedTo.Next));
        Assert.Empty(Results());

        learner.Do(3, missed);

        Assert.Equal(reads.Select(_ => "failed PermissionDenied"), Results().Select(Line));
    }

    private void Ask(RequestKind kind, params IEnumerable<Operation> operations)
    {
        foreach (var operation in operations)
        {
            learner.Node.Receive(ClientNode, new Query(++lastRequest, kind, Encoded(operation)) { WaitMilliseconds = 500 });
        }
    }

    private IEnumerable<OperationResult> Results() =>
        learner.Node.Sent<QueryResponse>().OrderBy(answer => answer.RequestId).Select(answer => OperationResultCodec.Decode(answer.Result));
}
