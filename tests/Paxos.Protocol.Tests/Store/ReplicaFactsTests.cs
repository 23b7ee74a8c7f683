using Paxos.Consensus.Log;
using Paxos.Primitives.Encoding;
using Paxos.Primitives.Modes;
using Paxos.Replication;
using Paxos.Store;
using Paxos.Store.Codecs;
using Paxos.Store.Formats;

namespace Paxos.Protocol.Tests.Store;

/// <summary>The facts that the initial cluster version keeps in other fields, and later ones in numbered fields.</summary>
public sealed class ReplicaFactsTests
{
    private const long FailoverTerm = 1 << 20;

    private static readonly FenceOptions Options = new() { TimeoutMilliseconds = 10_000, Promotes = true, AllowsUnreachable = true };

    private static readonly FeederReport Report =
        new() { Members = "http://east:1", FenceDeadline = 77, Problem = ReplicaProblem.LoginRequired("east") };

    private static readonly ReplicaState State = new()
    {
        OwnUrls = "http://west:1",
        FenceOptions = Options,
        Report = Report,
        IsLocked = true,
        IsResynchronized = true,
        DemotedTerm = FailoverTerm,
        IsDemotedByFailover = true,
        Fault = ReplicaFault.ForRequestedResync(40),
    };

    [Theory]
    [InlineData(7)]
    [InlineData(8)]
    public void Every_fact_of_the_state_survives_the_encodings_of_both_versions(byte minor)
    {
        var version = new ClusterVersion(0, minor);

        Assert.Equal((State, version), Transmit(State, version) is var result ? (result.State, result.Version) : default);
    }

    [Fact]
    public void Every_fact_of_a_command_survives_and_is_read_from_the_initial_version()
    {
        var report = Report with { FenceDeadline = null, Members = "http://east:1,#77" };
        var stage = new ChangeStage(ReplicaStage.Checking, 1, ReplicaStage.Fencing, 2, "", Report);
        (ReplicaOperation Command, ReplicaOperation Stored)[] commands =
        [
            (new RequestFence("http://west:1") { Options = Options }, new RequestFence("http://west:1,#10000 1 1")),
            (new ReportProgress("east", Report), new ReportProgress("east", report)),
            (stage, stage with { Report = report }),
            (new DemoteSource(1, "west", FailoverTerm) { IsFailover = true }, new DemoteSource(1, "west", FailoverTerm)),
        ];
        var login = LoginLock.Create(new byte[32]);
        var behind = new string('\uffff', 256);
        var storedLogin = login with { Locks = false, AfterRole = behind, AfterUser = behind, Copied = new(ulong.MaxValue, 0) };

        Assert.All(commands, it => Assert.Equal([it.Command, it.Command], [Transmit(it.Command), InitialReplica.Unpack(it.Stored)]));
        Assert.All(
            [Transmit(login), InitialReplica.Unpack(storedLogin)], it => Assert.True(it is CopyUsers { Locks: true, AfterUser: "" }));
    }

    // A source of 0.8.0 with an absent member would respond with its state instead, which looks like a page without leases.
    [Fact]
    public void Reads_and_fences_of_a_source_ask_for_no_cluster_version() => Assert.All<Operation>(
        [new ReadReplicaState(), new ReadLeaseGrants(1), new DemoteSource(1, "west", 2), new ResumeSource(1, 2)],
        it => Assert.Equal((null, it), (new Execute(default, 1, 1, OperationCodec.Encode(it)).Version, Transmit(it))));

    [Fact]
    public void The_records_of_who_may_write_survive_the_numbered_fields()
    {
        var promotion = new Promotion(PromotionKind.Failover, 1, 2) { Lineage = 3, Term = 4, PreviousRevision = 5, FirstRevision = 6 };
        var supersession = new Supersession(1, 2, ulong.MaxValue, 4, 5);
        var report = Report with { Witness = ulong.MaxValue };
        var state = State with
        {
            Report = report,
            History = default(PromotionHistory).With(promotion).With(promotion with { Term = 9 }),
            Standbys = new([new("", 1), new("http://west:1", 0)]),
            AwaitsPartner = true,
            Supersession = supersession,
            Rewinds = 2,
            Partner = new("west", 2),
            SharedRevision = 0,
            IsRetired = true,
        };
        ReplicaOperation[] commands =
        [
            new ReportProgress("east", report), new RecordStandby(promotion, state.Standbys[1]), new SetPartnerWait(7, Waits: true),
            new PromoteReplica(1) { Promotion = promotion }, new ForcePromotion(9) { Promotion = promotion },
            new CopyHistory(state.History), new SetPartner(7, state.Partner, promotion), new SetPartner(7, Partner: null),
            new RaiseRevision(7, 8, 9), new DemoteSource(1, "west", 2) { IsFailover = true, SharedRevision = 0 },
            new RetireStore(7), new EndRetirement(7, 8, 9),
            new DemoteSource(1, "west", 2) { Supersession = supersession }, new ReinitializeReplica(1) { Rewinds = true },
        ];

        Assert.Equal(state, Transmit(state, ClusterVersion.Newest).State);
        Assert.All(commands, it => Assert.Equal(it, Transmit(it)));
    }

    [Fact]
    public void The_initial_version_has_the_values_that_its_release_wrote()
    {
        var packed = ReadStored(State);

        Assert.Equal(("http://west:1,#10000 1 1", "http://east:1,#77"), (packed.OwnUrls, packed.Report.Members));
        Assert.Equal((-1, -40, new CopiedUsers(ulong.MaxValue, 0)), (packed.CopyRestarts, packed.Fault!.Revision, packed.Users));
    }

    // Learners of both versions must write the same snapshot, whatever was stored.
    [Theory]
    [InlineData("a,#30000 0 0")]
    [InlineData("a,#1 2 3")]
    [InlineData("a,#01")]
    [InlineData("a,#x,#1")]
    [InlineData(",#5")]
    public void The_initial_version_changes_no_stored_text(string text)
    {
        var packed = ReadStored(InitialReplica.Unpack(new ReplicaState { OwnUrls = text, Report = new() { Members = text } }));

        Assert.Equal((text, text), (packed.OwnUrls, packed.Report.Members));
    }

    [Fact]
    public void With_numbered_fields_no_text_sign_or_term_stands_for_a_fact()
    {
        var lookalike = ReadStored(State) with
        {
            FenceOptions = FenceOptions.Default,
            IsLocked = false,
            IsResynchronized = false,
            IsDemotedByFailover = false,
            Fault = new(ReplicaCondition.SourceCompacted, -40),
            Report = new() { Members = "east,#77", Problem = new(ReplicaCondition.SourceDenied, Report.Problem!.Detail) },
        };

        Assert.Equal(lookalike, Transmit(lookalike, ClusterVersion.Newest).State);
    }

    // The fixed fields of the initial version, read as those of a later one whose only numbered field is the default timeout.
    private static ReplicaState ReadStored(ReplicaState state)
    {
        var reader = new ByteReader(new ByteWriter().ReplicaState(state, ClusterVersion.Initial).Facts(ReplicaState.Initial).Finish());
        return reader.ReplicaState(ClusterVersion.NumberedFields);
    }

    private static Operation Transmit(Operation operation) =>
        Caller.Unwrap(OperationCodec.Decode(OperationCodec.Encode(Caller.Wrap(Caller.Node, operation)))).Inner;

    private static ReplicaResult Transmit(ReplicaState state, ClusterVersion version) => (ReplicaResult)OperationResultCodec.Decode(
        OperationResultCodec.Encode(new ReplicaResult(1, 0, state, true, false, false) { Version = version }));
}
