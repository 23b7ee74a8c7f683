using Paxos.Backup.Writing;
using Paxos.Primitives.Encoding;
using Paxos.Store;
using static Paxos.Testing.Store.StoreTexts;

namespace Paxos.Node.Tests.Archiving;

/// <summary>One cluster of a pair, with its archive. Each step logs what a real cluster logs in that situation.</summary>
internal sealed class ScriptedSite : IDisposable
{
    public const ulong OtherId = 7;

    private Archiver archiver;

    public ScriptedSite(ClusterVersion version)
    {
        Learner.Options = Learner.Options with { Interval = TimeSpan.FromSeconds(1), BaseLogBytesMin = 4 << 10 };
        Learner.RaiseVersion(version);
        archiver = Learner.NewArchiver(() => Objects.Open());
    }

    public MemoryObjects Objects { get; } = new();

    public ScriptedLearner Learner { get; } = new();

    /// <summary>While it is false, nothing is uploaded.</summary>
    public bool Uploads { get; set; } = true;

    /// <summary>How far the other cluster's clock is ahead.</summary>
    public TimeSpan OtherClockError { get; init; }

    public DateTimeOffset Now => Learner.Clock.GetUtcNow();

    public ReplicaState State => Learner.Store.Replica;

    public long Revision => Learner.Store.Revision;

    private FeederReport Current => new() { Kind = SourceKind.Paxos, CurrentAt = Now.AddMilliseconds(500).ToUnixTimeMilliseconds() };

    public void Dispose()
    {
        archiver.Dispose();
        Objects.Dispose();
    }

    /// <summary>Makes the archive one of a version before 0.9.0.</summary>
    public void DeleteMarks() =>
        Objects.Objects.Keys.Where(name => name.Contains("/roles/", StringComparison.Ordinal)).ToList().ForEach(Objects.Delete);

    /// <summary>The new process has seen no earlier slot.</summary>
    public void RestartArchiver()
    {
        archiver.Dispose();
        archiver = Learner.NewArchiver(() => Objects.Open());
    }

    public void Write(int seconds) => Repeat(seconds, () => Do(Put($"key{Revision % 7}", $"{Revision}")));

    public void Idle(int seconds) => Repeat(seconds, () => Do(new ReadReplicaState()));

    public void GetStandby()
    {
        var term = Promote(PromotionKind.Start) with { Lineage = Learner.ClusterId, Term = 1 };
        Accept(Learner.Store.Version < ClusterVersion.NamedPartner
            ? new RecordStandby(term, new(Url: "", OtherId))
            : new SetPartner(State.Sequence, new("other", OtherId), State.History.Last is null ? term : null));
    }

    /// <summary>The first entries after an outage still show the state before it.</summary>
    public void GoDown(TimeSpan time)
    {
        Learner.Clock.Advance(time);
        Idle(2);
    }

    public void AwaitPartner()
    {
        Accept(new SetPartnerWait(State.Sequence, Waits: true));
        Idle(2);
    }

    public void HearStandby() => Accept(new SetPartnerWait(State.Sequence, Waits: false));

    public void Forget() => Accept(new SetPartner(State.Sequence, null, State.History.Promote(Promote(PromotionKind.Start), 0, 0).Last));

    public void Force(PromotionKind kind = PromotionKind.Failover) =>
        Accept(new ForcePromotion(Revision + 1_000) { Promotion = Promote(kind) });

    /// <param name="promotedAt">When the standby was promoted, by this cluster's clock.</param>
    /// <param name="shared">The standby's revision then.</param>
    public void Supersede(DateTimeOffset promotedAt, long shared)
    {
        var (term, date) = (State.History.Last!.Term, (promotedAt + OtherClockError).ToUnixTimeMilliseconds());
        Accept(new DemoteSource(OtherId, "other", State.Term + 1)
        {
            IsFailover = true,
            Supersession = new(term, Math.Max(term + 1, date), OtherId, date, (Now + OtherClockError).ToUnixTimeMilliseconds()),
            SharedRevision = Learner.Store.Version < ClusterVersion.NamedPartner ? null : shared,
        });
    }

    public void SwitchOver()
    {
        Accept(new DemoteSource(OtherId, "other", State.Term + 1));
        Feed(new ReportProgress("other", Current));
    }

    /// <summary>Becomes a standby by a copy: of a new cluster, or with <c>replica reinit</c>.</summary>
    public void Copy()
    {
        Accept(Learner.Store.IsBlank ? new StartReplica("other") : new ReinitializeReplica(State.Term));
        Feed(new BeginCopy(OtherId, Revision + 10), new CopyKeys([Entry(Revision + 10)]));
        Feed(new ChangeStage(ReplicaStage.Copying, State.Term, ReplicaStage.Streaming, State.Term, "", Current));
    }

    public void Follow(int seconds) => Repeat(seconds, () =>
        Feed(new ApplyChanges([Entry(Revision + 1)], Continues: false, IsComplete: true), new ReportProgress("other", Current)));

    public void Lag(int seconds) => Repeat(seconds, () => Feed(new ReportProgress("other", State.Report)));

    /// <summary>A second passes first.</summary>
    public void Do(params Operation[] operations)
    {
        Learner.Do(1_000, operations);
        if (Uploads)
        {
            Learner.Drain(archiver);
        }
    }

    public void Feed(params FeederCommand[] commands) => Accept([.. commands.Select(command => command with { Epoch = State.Epoch })]);

    private static KeyValue Entry(long revision) => new(Bytes($"copied{revision}"), Bytes("value"), revision, revision, Version: 1);

    private static void Repeat(int count, Action step) => Enumerable.Range(0, count).ToList().ForEach(_ => step());

    private Promotion Promote(PromotionKind kind) => new(kind, Learner.ClusterId, Now.ToUnixTimeMilliseconds());

    private void Accept(params ReplicaOperation[] operations)
    {
        var expected = State.Sequence + operations.Length;
        Do([.. operations]);
        Assert.Equal(expected, State.Sequence);
    }
}
