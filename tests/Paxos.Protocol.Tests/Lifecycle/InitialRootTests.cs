using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Serving.Lifecycle;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Engine;

namespace Paxos.Protocol.Tests.Lifecycle;

[Trait("Rule", "U4")]
public sealed class InitialRootTests
{
    private static readonly InitialRoot Setting = new("hash"u8.ToArray(), new byte[AccessTable.TokenKeyBytes]);

    private readonly KeyValueStore store = new();

    [Fact]
    public void Repeated_steps_enable_authentication_once()
    {
        for (var step = 0; step < 3; step++)
        {
            var command = Plan()!;
            Run(command);
            Run(command);
        }

        Assert.True(store.Access is { State.IsEnabled: true, LacksRoot: false });
        Assert.Null(Plan());
        store.Apply(Caller.Wrap(new Caller(CallerKind.Name, AccessTable.Root), new DisableAuthOperation()));
        Assert.False(store.Access.State.IsEnabled);
        Assert.Null(Plan());
    }

    [Fact]
    public void A_root_with_another_password_is_left_alone()
    {
        Run(new AddUserOperation(AccessTable.Root, "other"u8.ToArray()));

        Assert.Null(Plan());
    }

    [Fact]
    public void A_replica_of_an_open_source_stays_open_also_after_its_promotion()
    {
        Assert.Null(Setting.Plan(ClusterMode.Waiting, store.Version, store.Replica, store.Access.State, root: null, hasPassword: false));
        BecomeStandby();
        Assert.Null(Plan());

        Run(new ForcePromotion(Revision: 100));

        Assert.Equal(ClusterMode.Primary, store.Replica.Mode);
        Assert.Null(Plan());
    }

    [Fact]
    public void A_locked_standby_gets_a_root_and_keeps_its_users()
    {
        BecomeStandby();
        Run(LoginLock.Create(Setting.TokenKey, new User("\uffff", default, 0, [])) with { Epoch = store.Replica.Epoch });
        Assert.True(store.Access.LacksRoot);

        Run(Plan()!);

        Assert.Equal([AccessTable.Root, "\uffff"], store.Access.Users.Keys);
        Assert.Null(Plan());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_stopped_standby_that_serves_nobody_gets_a_root_once_all_learners_know_that_command(bool wasLocked)
    {
        BecomeStandby();
        var epoch = store.Replica.Epoch;
        Run(wasLocked
            ? LoginLock.Create(Setting.TokenKey) with { Epoch = epoch }
            : new ReportProgress("source", new() { Problem = ReplicaProblem.LoginRequired("source") }) { Epoch = epoch });
        Run(new StopReplication(new(ReplicaCondition.SourceCompacted, 5)) { Epoch = epoch });
        Assert.Null(Plan());

        store.RaiseVersion(ClusterVersion.Newest);
        Run(Plan()!);

        Assert.True(store.Access is { State.IsEnabled: true, LacksRoot: false });
        Assert.Null(Plan());
    }

    [Fact]
    public void A_stopped_standby_of_an_open_source_stays_open()
    {
        store.RaiseVersion(ClusterVersion.Newest);
        BecomeStandby();

        Run(new StopReplication(new(ReplicaCondition.SourceCompacted, 5)) { Epoch = store.Replica.Epoch });

        Assert.Null(Plan());
    }

    [Fact]
    public void The_backup_of_a_locked_standby_restores_to_a_store_that_can_be_used()
    {
        BecomeStandby();
        Run(LoginLock.Create(Setting.TokenKey) with { Epoch = store.Replica.Epoch });

        OriginStep.Prepare(store, nextRevision: 100, keepsTimeLeft: false);

        Assert.IsType<AccessResult>(store.Apply(Plan()!));
    }

    private void BecomeStandby()
    {
        Run(new StartReplica("source"));
        Run(new ChangeStage(ReplicaStage.Copying, 0, ReplicaStage.Streaming, 0, "", new()) { Epoch = store.Replica.Epoch });
    }

    private void Run(Operation command) => store.Apply(OperationCodec.Decode(OperationCodec.Encode(Caller.Wrap(Caller.Node, command))));

    private Operation? Plan()
    {
        var root = store.Access.Users.GetValueOrDefault(AccessTable.Root);
        var hasPassword = root?.PasswordHash.Span.SequenceEqual(Setting.PasswordHash.Span) == true;
        return Setting.Plan(store.Replica.Mode, store.Version, store.Replica, store.Access.State, root, hasPassword);
    }
}
